package hearsay.simulations.simulator.answer;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Failover;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.ConnectionOptions.OnReadOnly;
import hearsay.simulations.simulator.load.workload.RetryOptions;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Derives from a run the settings that are worth a second run, the most promising first. A wrong
/// guess costs only that run.
final class Suggestions {
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    private static final String PODS = "world.kubernetes.";

    private final RunResult result;
    private final WorldPlan world;
    private final Set<Suggestion> found = new LinkedHashSet<>();

    private Suggestions(RunResult result) {
        this.result = result;
        world = result.scenario().world();
    }

    static List<Suggestion> of(
            RunResult result,
            List<Alarm> alarms,
            List<Outage> outages,
            ConnectionFindings connections) {
        var all = new Suggestions(result);

        alarms.forEach(all::suggestAgainst);
        all.suggestAgainstBacklog();
        if (MetricId.LOST_WRITES.find(result.metrics()).orElse(0) > 0) all.suggestAgainstLoss();
        all.suggestForClients(outages, connections.oldConnections());
        all.suggestFasterFailover(alarms);
        return List.copyOf(all.found);
    }

    private void suggestAgainst(Alarm alarm) {
        switch (alarm) {
            case Alarm.NoRecovery _, Alarm.EmptiedShards _ -> {}
            case Alarm.ProbeKills _ -> {
                add(PODS + "liveness.check=responds");
                add(PODS + "liveness.failures=30");
            }
            case Alarm.ReadyTooEarly _ -> add(PODS + "readiness.check=synced");
            case Alarm.GracePeriodKills _ ->
                    world.platform()
                            .kubernetes()
                            .map(pods -> Quantities.of(pods.gracePeriod().multipliedBy(4)))
                            .ifPresent(period -> add(PODS + "grace-period=" + period));
            case Alarm.ShardEvicted _, Alarm.MajorityEvicted _, Alarm.UnfinishedRollout _ ->
                    add(PODS + "budget.max-unavailable=1", PODS + "budget.scope=all");
            case Alarm.StaleAddresses _, Alarm.StrandedClients _, Alarm.AddressReused _ -> {
                add(PODS + (world.isCluster() ? "post-start=meet" : "announce=hostname"));
                add(PODS + "address=kept");
            }
            case Alarm.StaleName _ -> add("world.dns.ttl=2s", "world.dns.client-ttl=0s");
            case Alarm.ReturnedEmpty _ -> add(PODS + "volume=kept");
            case Alarm.SyncLoop _ -> {
                add("client-output-buffer-limit=replica 0 0 0");
                add("repl-timeout=" + 5 * world.longestSeconds("repl-timeout", 60).toSeconds());
            }
            case Alarm.StallFailover _ -> suggestTimeout(world.detectionTimeout().multipliedBy(8));
            case Alarm.OutOfMemory _ ->
                    world.memoryLimitOf(world.firstPort())
                            .ifPresent(limit -> add("world.memory=%smb".formatted(limit >> 19)));
        }
    }

    private void suggestAgainstBacklog() {
        if (result.load()
                .map(LoadReport::summary)
                .filter(recovery -> recovery.downCount() > 0 && recovery.backlog().remains())
                .isEmpty()) return;
        List<Workload> workloads = result.scenario().workloads();
        if (workloads.stream()
                .flatMap(each -> each.retry().stream())
                .anyMatch(retry -> retry.attempts() > 1)) add("workloads.retry.attempts=1");
        if (workloads.stream()
                .flatMap(each -> each.connection().library().stream())
                .anyMatch(library -> library.attempts() > 1))
            add("workloads.connection.attempts=1");
        if (workloads.stream().anyMatch(each -> !each.connection().isShared()))
            add("workloads.connection.mode=shared");
        if (workloads.stream()
                .flatMap(each -> each.retry().stream())
                .anyMatch(RetryOptions::reconnect)) add("workloads.retry.reconnect=no");
        world.platform()
                .capacity()
                .commands()
                .ifPresent(rate -> add("world.capacity.commands=" + Math.round(2 * rate)));
    }

    private void suggestAgainstLoss() {
        boolean hasFiles = !world.durabilityOf(world.firstPort()).equals(Durability.NONE);
        if (EmptyRestartDetector.lackedAof(result)
                || (hasFiles && result.shards().failovers().isEmpty()))
            add("appendonly=yes", "appendfsync=always");
        if (StaleMaster.of(result).filter(StaleMaster::wasPartitioned).isEmpty()) return;
        for (int count = 1; count <= Math.min(2, world.replicas()); count++)
            found.add(
                    Suggestion.of("min-replicas-to-write=" + count, "min-replicas-max-lag=1")
                            .pricedBy("choose-min-replicas"));
    }

    private void suggestForClients(List<Outage> outages, List<OldConnections> modes) {
        List<ConnectionOptions> clients =
                Stream.concat(
                                result.scenario().workloads().stream().map(Workload::connection),
                                result.scenario().programs().stream()
                                        .map(program -> program.connection()))
                        .toList();
        boolean ranTwice =
                result.verdicts().stream()
                        .anyMatch(verdict ->
                                verdict instanceof InvariantResult.Violated
                                        && List.of(Invariants.RUNS_ONCE, Invariants.NOTHING_TWICE)
                                                .contains(verdict.invariant()));
        if (ranTwice && clients.stream().anyMatch(ConnectionOptions::resend))
            add("workloads.connection.resend=no");
        if (outages.isEmpty()) return;
        boolean isOngoing = outages.getFirst().isOngoing();
        if (isOngoing && mayStayWithReplacedMaster(clients)) add("workloads.connection.refresh=5s");
        if (isOngoing
                && modes.contains(OldConnections.READONLY)
                && clients.stream().anyMatch(client -> client.onReadOnly() == OnReadOnly.RETRY))
            add("workloads.connection.on-readonly=reconnect");
        if (modes.contains(OldConnections.SILENT)
                && clients.stream().anyMatch(client -> client.socketTimeout().isEmpty()))
            add("workloads.connection.socket-timeout=1s");
    }

    private boolean mayStayWithReplacedMaster(List<ConnectionOptions> clients) {
        return world.managed().isEmpty()
                && !result.shards().failovers().isEmpty()
                && result.load().filter(load -> load.summary().backlog().remains()).isEmpty()
                && clients.stream()
                        .filter(ConnectionOptions::isShared)
                        .flatMap(client -> client.library().stream())
                        .anyMatch(library -> library.refresh().isEmpty());
    }

    private void suggestFasterFailover(List<Alarm> alarms) {
        if (world.isStandalone() || world.managed().isPresent()) return;
        List<Failover> failovers = result.shards().failovers();
        if (result.shards().findMissedFailover().isPresent()) {
            if (world.replicas() == 0) add("world.replicas=1");
            if (world.isCluster() && world.masters() < 3) add("world.masters=3");
        }
        Duration timeout = world.detectionTimeout();
        // A master that stalls has its own remedy, and a shorter timeout would replace it sooner.
        boolean hasStalled = alarms.stream().anyMatch(Alarm.StallFailover.class::isInstance);
        if (!hasStalled && failovers.stream().anyMatch(Failover::isNeedless))
            suggestTimeout(timeout.multipliedBy(4));
        if ((!hasStalled || !result.scenario().criteria().limits().isEmpty())
                && failovers.stream().anyMatch(each -> each.cause().callsForFailover())
                && timeout.compareTo(MIN_TIMEOUT) > 0)
            suggestTimeout(
                    Collections.max(List.of(timeout.dividedBy(3).withNanos(0), MIN_TIMEOUT)));
        // This changes only what the other shards do, which a headline has only through a limit.
        if (world.isCluster()
                && !failovers.isEmpty()
                && !result.scenario().criteria().limits().isEmpty())
            add("cluster-require-full-coverage=no");
    }

    private void suggestTimeout(Duration timeout) {
        String key = world.isCluster() ? "world.node-timeout" : "world.sentinels.down-after";
        found.add(
                Suggestion.of(key + "=" + Quantities.of(timeout))
                        .pricedBy(world.isCluster() ? "choose-node-timeout" : "choose-down-after"));
    }

    private void add(String... settings) {
        found.add(Suggestion.of(settings));
    }
}
