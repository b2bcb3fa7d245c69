package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Incremental data about a live cluster for one open page: first everything known, then only
/// updates. The rows have the same format as in [RunData].
public final class LiveData {

    private final NodeNumbers nodes;
    private final BeliefRows beliefRows;
    private final EventLogRows eventLogRows;
    private final TrafficRows trafficRows;
    private int entriesRead;
    private int inferredCount;

    /// @param isSentinel tests whether a node name belongs to a Sentinel
    public LiveData(Predicate<String> isSentinel) {
        nodes = new NodeNumbers(isSentinel);
        beliefRows = new BeliefRows(nodes, ScenarioClock.ZERO);
        eventLogRows = new EventLogRows(nodes, ScenarioClock.ZERO);
        trafficRows = new TrafficRows(nodes, ScenarioClock.ZERO);
    }

    /// Returns everything not yet sent.
    ///
    /// @param seen the messages that nodes have received since the last call
    /// @param isSeen tests whether such a list has or had a message, which the logs need then not
    ///   report
    public JsonObject nextUpdate(
            BeliefLog beliefs,
            EventLog eventLog,
            Traffic seen,
            Predicate<RecordedMessage> isSeen,
            long nowNanos) {
        JsonObject update = beliefRows.nextRows(beliefs);
        List<RecordedMessage> notable = new ArrayList<>(seen.notable());
        if (eventLog.entries().size() > entriesRead) {
            entriesRead = eventLog.entries().size();
            List<RecordedMessage> inferred = Traffic.unseen().orInferredFrom(eventLog).notable();
            inferred.stream().skip(inferredCount).filter(isSeen.negate()).forEach(notable::add);
            inferredCount = inferred.size();
            update.put(
                    "periods", PeriodRows.of(Timeline.of(eventLog), 0, nodes, ScenarioClock.ZERO));
        }
        return update.put("events", eventLogRows.nextRows(eventLog.entries(), eventLog.names()))
                .putAll(trafficRows.nextRows(notable, seen.routine()))
                .put("nodes", nodes.takeNewNodes())
                .put("end", time(ScenarioClock.ZERO, nowNanos));
    }
}
