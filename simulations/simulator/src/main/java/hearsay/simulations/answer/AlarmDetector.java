package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.Durations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Detects outcomes that no invariant forbids but that a summary must report first: a shard that
/// does not recover, and the known [Mechanisms].
final class AlarmDetector {

    private AlarmDetector() {}

    /// @return one sentence per alarm, including the cause if the event log shows one
    static List<String> of(RunResult result, List<Outage> outages, List<Mechanism> mechanisms) {
        List<String> alarms = new ArrayList<>();
        for (Mechanism mechanism : mechanisms) alarms.add(mechanism.sentence());
        outages.stream()
                .filter(outage -> outage.isOngoing() && !endsOverloaded(result))
                .findFirst()
                .ifPresent(outage ->
                        alarms.add(describe(outage, result) + describeNewIdentity(result)));
        int emptied = (int) MetricId.EMPTIED_SHARDS.find(result.metrics()).orElse(0);
        if (emptied > 0)
            alarms.add(
                    emptied == 1
                            ? "One shard has lost all its declared data."
                            : emptied + " shards have lost all their declared data.");
        return alarms;
    }

    /// Without a cause at the master, only the clients' failure is known. They may be waiting on
    /// dead connections.
    private static String describe(Outage outage, RunResult result) {
        String time = Durations.formatNanos(outage.nanos());
        String shard = "T" + outage.shard().substring(1);
        if (!outage.causes().isEmpty())
            return "%s has not recovered: it still refuses writes after %s%s."
                    .formatted(shard, time, outage.describeCause());
        long endNanos = result.shards().endNanos();
        boolean lacksMaster =
                result.shards().vacancies().stream()
                        .anyMatch(each ->
                                each.fromNanos() < endNanos && each.untilNanos() >= endNanos);
        return "%s has not recovered for its clients: they still cannot write after %s%s."
                .formatted(shard, time, lacksMaster ? "" : ", although it has a running master");
    }

    /// [RecoveryFindings] describes such a run, and tells a collapse from a backlog that drains.
    private static boolean endsOverloaded(RunResult result) {
        return result.load()
                .filter(load -> load.summary().required() && load.summary().backlog().remains())
                .isPresent();
    }

    private static String describeNewIdentity(RunResult result) {
        Set<String> crashed = new HashSet<>();
        String recreatedNode = "";
        for (EventLogEntry entry : result.eventLog().entries()) {
            if (NodeStatuses.isExit(entry)) crashed.add(entry.source());
            if (entry.is(EventNames.BORN)
                    && crashed.contains(entry.source())
                    && result.shards().isMasterAt(entry.source(), result.shards().endNanos()))
                recreatedNode = entry.source();
            if (entry.is(EventNames.FAILED)) return "";
        }
        return recreatedNode.isEmpty()
                ? ""
                : " %s restarted without its nodes.conf, as a new node. The old node was never marked as failed, so no replica replaced it."
                        .formatted(recreatedNode);
    }
}
