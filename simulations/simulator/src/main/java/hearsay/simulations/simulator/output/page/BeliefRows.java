package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.belief.Belief;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Writes node states and each node's view of the others as JSON rows. Many nodes hold the same
/// view, so each distinct view is written once and rows refer to it by index.
final class BeliefRows {

    /// The index used when the observed node is unknown to the observer.
    private static final int UNKNOWN_NODE = -1;

    private final NodeNumbers nodes;
    private final ScenarioClock clock;
    private final Map<Belief, Integer> indexByBelief = new LinkedHashMap<>();
    private int statesWritten;
    private int beliefsWritten;
    private int lagsWritten;
    private int holdingsWritten;

    BeliefRows(NodeNumbers nodes, ScenarioClock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /// Returns the entries added to the log since the last call.
    JsonObject nextRows(BeliefLog log) {
        var states = log.stateChanges().stream().skip(statesWritten).map(this::toRow).toList();
        statesWritten += states.size();
        int knownBeliefCount = indexByBelief.size();
        var beliefs = log.beliefChanges().stream().skip(beliefsWritten).map(this::toRow).toList();
        beliefsWritten += beliefs.size();
        var views =
                indexByBelief.keySet().stream().skip(knownBeliefCount).map(this::toJson).toList();
        var lags = log.lag().stream().skip(lagsWritten).map(this::toRow).toList();
        lagsWritten += lags.size();
        var holdings =
                log.holdingsChanges().stream().skip(holdingsWritten).map(this::toRow).toList();
        holdingsWritten += holdings.size();
        return new JsonObject()
                .put("selves", states)
                .put("holdings", holdings)
                .put("states", views)
                .put("beliefs", beliefs)
                .put("behind", lags);
    }

    private List<?> toRow(BeliefLog.NodeStateChange change) {
        var state = change.state();
        return List.of(
                time(clock, change.nanos()),
                nodes.of(change.node()),
                state.condition().name().toLowerCase(Locale.ROOT),
                role(state.isMaster()),
                nodes.of(state.master()),
                state.configEpoch(),
                state.currentEpoch(),
                state.isClusterOk() ? 1 : 0);
    }

    private List<?> toRow(BeliefLog.BeliefChange change) {
        Belief belief = change.belief();
        return List.of(
                time(clock, change.nanos()),
                nodes.of(change.observer()),
                nodes.of(change.subject()),
                belief == null
                        ? UNKNOWN_NODE
                        : indexByBelief.computeIfAbsent(belief, _ -> indexByBelief.size()));
    }

    private List<?> toRow(BeliefLog.LagChange change) {
        return List.of(time(clock, change.nanos()), nodes.of(change.replica()), change.bytes());
    }

    private List<?> toRow(BeliefLog.HoldingsChange change) {
        var openSlots =
                change.holdings().openSlots().stream()
                        .map(open ->
                                List.of(
                                        SlotText.of(open.slots()),
                                        nodes.lookup(open.peer()),
                                        open.isImport() ? 1 : 0));
        return List.of(
                time(clock, change.nanos()),
                nodes.of(change.node()),
                change.holdings().keyCount(),
                openSlots.toList(),
                time(clock, change.sinceNanos()));
    }

    private JsonObject toJson(Belief belief) {
        return new JsonObject()
                .put("role", role(belief.isMaster()))
                .put("master", nodes.of(belief.master()))
                .put("health", belief.health().name().toLowerCase(Locale.ROOT))
                .put("epoch", belief.configEpoch())
                .put("slots", SlotText.of(belief.slots()))
                .put("link", belief.isLinked() ? 1 : 0);
    }

    private static String role(boolean isMaster) {
        return isMaster ? "master" : "replica";
    }
}
