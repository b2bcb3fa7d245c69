package hearsay.simulations.simulator.answer;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// What client faults, migrations, buffer limits and the failovers of a managed primary did to the
/// connections of clients and replicas.
///
/// @param oldConnections the modes of the managed failovers that took place
/// @param repeatedCount the repeated executions in the command log; empty if it shows neither one
///   nor their absence
/// @param drop the drop of a replica that caused a full sync
/// @param redirects empty unless a migration has caused them
public record ConnectionFindings(
        long hitCount,
        List<OldConnections> oldConnections,
        OptionalLong repeatedCount,
        Optional<State.Dropped> drop,
        long resentCount,
        Optional<Redirects> redirects) {

    public record Redirects(long moved, long ask, long tryAgain) {}

    static ConnectionFindings of(RunResult result) {
        var history = result.history();
        // Without a relay, the service has no hold on connections.
        boolean hasRelay =
                result.scenario()
                        .world()
                        .managed()
                        .filter(service -> !service.usesDns())
                        .isPresent();
        long repeated = count(MetricId.REPEATED_EXECUTIONS, result);
        boolean ranOnce =
                result.verdicts().stream()
                        .anyMatch(each ->
                                each instanceof InvariantResult.Satisfied
                                        && each.invariant().equals(Invariants.RUNS_ONCE));
        return new ConnectionFindings(
                count(MetricId.CLIENT_FAULT_HITS, result),
                result.service().whole().all(State.GotAddress.class).stream()
                        .filter(_ -> hasRelay)
                        .map(span -> span.state().oldConnections())
                        .distinct()
                        .toList(),
                repeated > 0 || ranOnce ? OptionalLong.of(repeated) : OptionalLong.empty(),
                new SyncLoopDetector(result).findSingleDrop(),
                IntStream.range(0, history.size()).filter(history::isResentWrite).count()
                        * result.scale(),
                findRedirects(result));
    }

    /// A few MOVED replies follow every failover.
    private static Optional<Redirects> findRedirects(RunResult result) {
        var all =
                new Redirects(
                        count(MetricId.MOVED_REPLIES, result),
                        count(MetricId.ASK_REPLIES, result),
                        count(MetricId.TRYAGAIN_REPLIES, result));
        boolean hadFailover =
                result.shards().tenures().stream().anyMatch(each -> each.endedBy().isPresent());
        return all.ask + all.tryAgain > 0 || (all.moved > 0 && !hadFailover)
                ? Optional.of(all)
                : Optional.empty();
    }

    private static long count(MetricId metric, RunResult result) {
        return Math.round(metric.find(result.metrics()).orElse(0));
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (hitCount > 0)
            sentences.add("Client faults hit " + Words.counted(hitCount, "command") + ".");
        for (var mode : oldConnections) sentences.add(describe(mode));
        repeatedCount.ifPresent(count ->
                sentences.add(
                        count > 0
                                ? "The command log shows "
                                        + Words.counted(count, "repeated execution")
                                        + "."
                                : "The command log shows that none of the checked commands ran twice."));
        drop.ifPresent(each ->
                sentences.add(
                        "Replica %s needed a full sync: its master dropped it, because %s."
                                .formatted(each.replica(), AlarmText.describe(each.reason()))));
        if (resentCount > 0)
            sentences.add(
                    "The clients retried %s after an attempt without a reply. Such a write may be applied twice, or after a later one."
                            .formatted(Words.counted(resentCount, "write")));
        redirects.ifPresent(all ->
                sentences.add(
                        String.format(
                                Locale.ROOT,
                                "The clients got %,d MOVED, %,d ASK and %,d TRYAGAIN replies.",
                                all.moved,
                                all.ask,
                                all.tryAgain)));
        return sentences;
    }

    private static String describe(OldConnections mode) {
        return switch (mode) {
            case CLOSE -> "The failover closes the connections to the old master.";
            case READONLY ->
                    "After the failover, open connections stay with the old master, which answers writes with READONLY.";
            case SILENT -> "After the failover, open connections get no more replies.";
            case DROPPED -> "After the failover, the packets of open connections are dropped.";
        };
    }
}
