package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Checks that, after a promotion, the leader points only a few replicas at a time to the new
/// master, because a replica may be unable to serve clients while it resynchronizes.
///
/// ```
///   +slave-reconf-sent   +slave-reconf-inprog   +slave-reconf-done      one replica's events
///        |------------ counts towards the limit -------|
/// ```
///
/// Source: "High availability with Redis Sentinel", "parallel-syncs".
final class ParallelSyncsLimit extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "parallel-syncs-kept",
                    "At most parallel-syncs replicas resynchronize with the new master at once.");

    private final int limit;

    /// The replicas being reconfigured, by leader and master name.
    private final Map<String, Map<String, Set<String>>> inProgress =
            new HashMap<>(); // never iterated

    private int maxConcurrent;

    ParallelSyncsLimit(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        limit = context.sentinels().parallelSyncs();
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        switch (entry.content()) {
            case LogLine(String text) ->
                    SentinelLine.read(text, line -> line).ifPresent(line -> onLogLine(entry, line));
            case WorldEvent _ -> inProgress.remove(entry.source()); // The node crashed or started.
            default -> {}
        }
    }

    private void onLogLine(EventLogEntry entry, SentinelLine line) {
        switch (line.type()) {
            case "+slave-reconf-sent" ->
                    onReconfSent(entry, line.instanceName(), line.masterName());
            case "+slave-reconf-done", "-slave-reconf-sent-timeout" ->
                    of(entry.source(), line.masterName()).remove(line.instanceName());
            case "+failover-end", "+failover-end-for-timeout", "+try-failover", "+switch-master" ->
                    of(entry.source(), line.masterName()).clear();
            default -> {}
        }
    }

    private Set<String> of(String leader, String master) {
        return inProgress
                .computeIfAbsent(leader, _ -> new HashMap<>())
                .computeIfAbsent(master, _ -> new LinkedHashSet<>());
    }

    private void onReconfSent(EventLogEntry entry, String replica, String master) {
        var replicas = of(entry.source(), master);
        examined();
        replicas.add(replica);
        maxConcurrent = Math.max(maxConcurrent, replicas.size());
        if (replicas.size() <= limit) return;
        reportViolation(
                entry,
                "%s has %s replicas resynchronise at once, %s: parallel-syncs is %s"
                        .formatted(entry.source(), replicas.size(), replicas, limit));
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        addMetric(MetricId.CONCURRENT_RESYNCS.of(maxConcurrent));
    }
}
