package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.answer.StateText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Writes the states of a timeline that a node's role does not show: start, end or null, node,
/// state, text.
final class PeriodRows {
    private static final Set<StateKind> DRAWN =
            Set.of(
                    StateKind.LOADING,
                    StateKind.LINK_DOWN,
                    StateKind.WAITING,
                    StateKind.SYNCING,
                    StateKind.STALLED,
                    StateKind.TILT,
                    StateKind.SAVE_FAILING,
                    StateKind.SLOT_OPEN,
                    StateKind.FAULT);

    private PeriodRows() {}

    static List<List<?>> of(
            Timeline timeline, long startNanos, NodeNumbers nodes, ScenarioClock clock) {
        List<List<?>> rows = new ArrayList<>();
        for (Span<?> span : timeline.spans())
            if (DRAWN.contains(span.kind()) && span.untilNanos() > startNanos)
                rows.add(
                        Arrays.asList(
                                time(clock, span.fromNanos()),
                                span.untilNanos() == Span.OPEN
                                        ? null
                                        : time(clock, span.untilNanos()),
                                nodes.lookup(span.subject()),
                                span.kind().keyword(),
                                nodes.pods().replacePorts(StateText.of(span.state()))));
        return rows;
    }
}
