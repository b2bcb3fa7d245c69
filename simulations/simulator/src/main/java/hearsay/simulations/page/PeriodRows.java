package hearsay.simulations.page;

import static hearsay.simulations.page.PageData.time;

import hearsay.simulations.eventlog.ScenarioClock;
import hearsay.simulations.timeline.Change;
import hearsay.simulations.timeline.State;
import hearsay.simulations.timeline.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Writes the states of a timeline that a node's role does not show: start, end or null, node,
/// state, text.
final class PeriodRows {
    private static final Set<State> DRAWN =
            Set.of(
                    State.LOADING,
                    State.LINK_DOWN,
                    State.WAITING,
                    State.SYNCING,
                    State.STALLED,
                    State.TILT,
                    State.SAVE_FAILING,
                    State.SLOT_OPEN,
                    State.FAULT);

    private PeriodRows() {}

    static List<List<?>> of(Timeline timeline, NodeNumbers nodes, ScenarioClock clock) {
        List<List<?>> rows = new ArrayList<>();
        for (Change change : timeline.changes())
            if (DRAWN.contains(change.state()) && change.untilNanos() > timeline.startNanos())
                rows.add(
                        Arrays.asList(
                                time(clock, change.nanos()),
                                change.untilNanos() == Change.OPEN
                                        ? null
                                        : time(clock, change.untilNanos()),
                                nodes.lookup(change.subject()),
                                change.state().keyword(),
                                nodes.pods().replacePorts(change.describe())));
        return rows;
    }
}
