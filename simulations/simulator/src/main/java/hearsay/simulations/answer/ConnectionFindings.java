package hearsay.simulations.answer;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.check.Invariant;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.workload.ConnectionOptions;
import hearsay.simulations.workload.ConnectionOptions.OnReadOnly;
import hearsay.simulations.workload.Workload;
import hearsay.simulations.world.ManagedPlan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Explains what client faults, migrations, buffer limits and the failovers of a managed primary
/// did to the connections of clients and replicas.
final class ConnectionFindings {

    private final RunResult result;
    private final List<ConnectionOptions> clients;

    ConnectionFindings(RunResult result) {
        this.result = result;
        clients =
                Stream.concat(
                                result.scenario().workloads().stream().map(Workload::connection),
                                result.scenario().programs().stream()
                                        .map(program -> program.connection()))
                        .toList();
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        long hits = (long) MetricId.CLIENT_FAULT_HITS.find(result.metrics()).orElse(0);
        if (hits > 0) sentences.add("Client faults hit " + count(hits, "command") + ".");
        for (var mode : oldConnections()) sentences.add(describe(mode));

        MetricId.REPEATED_EXECUTIONS
                .find(result.metrics())
                .ifPresent(repeated -> sentences.add(describeRepetitions((long) repeated)));
        new SyncLoopDetector(result).describeSingleDrop().ifPresent(sentences::add);
        sentences.add(describeResentWrites());
        sentences.add(describeRedirects());
        sentences.removeIf(String::isEmpty);
        return sentences;
    }

    /// Returns the client settings that might have helped.
    List<String> settingsToTry(List<Outage> outages) {
        List<String> settings = new ArrayList<>();
        boolean ranTwice = isViolated(Invariants.RUNS_ONCE) || isViolated(Invariants.NOTHING_TWICE);
        if (ranTwice && clients.stream().anyMatch(ConnectionOptions::resend))
            settings.add("workloads.connection.resend=no");
        if (outages.isEmpty()) return settings;
        if (outages.getFirst().isOngoing() && mayStayWithReplacedMaster())
            settings.add("workloads.connection.refresh=5s");
        var modes = oldConnections();
        if (modes.contains(OldConnections.READONLY)
                && outages.getFirst().isOngoing()
                && clients.stream().anyMatch(client -> client.onReadOnly() == OnReadOnly.RETRY))
            settings.add("workloads.connection.on-readonly=reconnect");
        if (modes.contains(OldConnections.SILENT)
                && clients.stream().anyMatch(client -> client.socketTimeout().isEmpty()))
            settings.add("workloads.connection.socket-timeout=1s");
        return settings;
    }

    private boolean mayStayWithReplacedMaster() {
        return result.scenario().world().managed().isEmpty()
                && MetricId.FAILOVERS.find(result.metrics()).orElse(0) > 0
                && result.load().filter(load -> load.summary().backlog().remains()).isEmpty()
                && clients.stream()
                        .filter(ConnectionOptions::isShared)
                        .flatMap(client -> client.library().stream())
                        .anyMatch(library -> library.refresh().isEmpty());
    }

    private String describeResentWrites() {
        var history = result.history();
        long resent = IntStream.range(0, history.size()).filter(history::isResentWrite).count();
        if (resent == 0) return "";
        return "The clients retried %s after an attempt without a reply. Such a write may be applied twice, or after a later one."
                .formatted(count(resent * result.scale(), "write"));
    }

    /// A few MOVED replies follow every failover, so only those of a migration get a sentence.
    private String describeRedirects() {
        double asks = MetricId.ASK_REPLIES.find(result.metrics()).orElse(0);
        double retries = MetricId.TRYAGAIN_REPLIES.find(result.metrics()).orElse(0);
        double moved = MetricId.MOVED_REPLIES.find(result.metrics()).orElse(0);
        if (asks + retries == 0
                && (moved == 0
                        || result.shards().tenures().stream()
                                .anyMatch(each -> each.endedBy().isPresent()))) return "";
        return String.format(
                Locale.ROOT,
                "The clients got %,.0f MOVED, %,.0f ASK and %,.0f TRYAGAIN replies.",
                moved,
                asks,
                retries);
    }

    private String describeRepetitions(long repeated) {
        if (repeated > 0)
            return "The command log shows " + count(repeated, "repeated execution") + ".";
        return result.verdicts().stream()
                        .anyMatch(each ->
                                each instanceof InvariantResult.Satisfied
                                        && each.invariant().equals(Invariants.RUNS_ONCE))
                ? "The command log shows that none of the checked commands ran twice."
                : "";
    }

    private boolean isViolated(Invariant invariant) {
        return result.verdicts().stream()
                .anyMatch(verdict ->
                        verdict instanceof InvariantResult.Violated
                                && verdict.invariant().equals(invariant));
    }

    /// Returns the modes of the managed failovers that took place.
    private Set<OldConnections> oldConnections() {
        Set<OldConnections> modes = new LinkedHashSet<>();
        // Without a relay, the service has no hold on connections.
        if (result.scenario().world().managed().map(ManagedPlan::usesDns).orElse(true))
            return modes;
        for (var entry : result.eventLog().entries())
            if (entry.is(WorldEvent.PROMOTED))
                for (var detail : entry.details())
                    if (detail.value() instanceof OldConnections mode) modes.add(mode);
        return modes;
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

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
