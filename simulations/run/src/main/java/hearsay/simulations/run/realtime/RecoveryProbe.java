package hearsay.simulations.run.realtime;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures the recovery from the first crash of a master, by polling the processes directly.
///
/// ```
///   SIGKILL      first write    all agree          restart    first reply    in sync
///      |--------------|-------------|-----------------|-----------|-------------|
/// ```
///
/// A workload's clients cannot measure this, because they retry, back off and hide errors. The
/// probe's write deletes a key that does not exist, so nodes accept or reject it like any other
/// write, but it changes no data and is not replicated.
final class RecoveryProbe implements AutoCloseable {

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(5);

    /// The interval of INFO and CLUSTER NODES, which cost a node more than a write.
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(20);

    private static final Duration SYNC_GRACE = Duration.ofSeconds(2);

    private final ProcessGroup group;
    private final WorldPlan plan;
    private final LongSupplier clock;
    private final Supplier<ClusterOverview> overview;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<ProbedShard> shards = new ArrayList<>();

    /// The first accepted write of each replica of the crashed master, by port.
    private final Map<Integer, CompletableFuture<Long>> writes = new ConcurrentSkipListMap<>();

    /// The first report of the new master by each other node, or by each Sentinel.
    private final List<CompletableFuture<Long>> agreementNanos = new CopyOnWriteArrayList<>();

    private CompletableFuture<Long> firstReply = new CompletableFuture<>();
    private CompletableFuture<Long> inSync = new CompletableFuture<>();
    private @Nullable EventLogEntry crash;
    private @Nullable EventLogEntry restart;

    /// True once the crashed master has restarted without having been replaced.
    private volatile boolean isFailoverAverted;

    private volatile boolean closed;

    private record ProbedShard(Row master, boolean hasCrashed, Queue<Recovery.ProbeError> errors) {}

    private interface Query {
        boolean succeeds(RespConnection node) throws IOException;
    }

    /// @param overview supplies the latest known roles
    RecoveryProbe(
            ProcessGroup group,
            WorldPlan plan,
            LongSupplier clock,
            Supplier<ClusterOverview> overview) {
        this.group = group;
        this.plan = plan;
        this.clock = clock;
        this.overview = overview;
    }

    /// Handles a fault that has just been injected.
    void onFault(EventLogEntry entry) {
        if (crash == null) {
            if (entry.is(WorldEvent.CRASH)) onCrash(entry);
        } else if (restart == null
                && entry.is(WorldEvent.RESTART)
                && entry.isFrom(crash.source())) {
            onRestart(entry);
        }
    }

    private void onCrash(EventLogEntry entry) {
        ClusterOverview roles = overview.get();
        int crashed = Integer.parseInt(entry.source());
        List<Row> masters =
                roles.rows().stream()
                        .filter(row -> row.isMaster() && (!isCluster() || !row.slots().isEmpty()))
                        .toList();
        if (masters.stream().noneMatch(master -> port(master) == crashed)) return;
        crash = entry;
        for (Row master : masters) {
            var shard =
                    new ProbedShard(master, port(master) == crashed, new ConcurrentLinkedQueue<>());
            shards.add(shard);
            if (shard.hasCrashed()) probeFailover(shard, roles);
            else if (isCluster()) probeAvailability(shard);
        }
    }

    /// Writes to the replicas until one accepts, and asks the others who the master is. The crashed
    /// master is never contacted, because a write that it acknowledged while dying must not count.
    private void probeFailover(ProbedShard shard, ClusterOverview roles) {
        Row crashed = shard.master();
        String key = probeKeyFor(crashed);
        BooleanSupplier isDecided = () -> isFailoverAverted || promotedPort().isPresent();
        Query write = node -> !node.call("DEL", key).isEmpty();
        for (Row replica : roles.replicasOf(crashed))
            writes.put(
                    port(replica),
                    poll(port(replica), WRITE_INTERVAL, write, isDecided, shard.errors()::add));
        for (Row row : isCluster() ? roles.rows() : roles.sentinels()) {
            if (row.equals(crashed) || !group.isAlive(port(row))) continue;
            agreementNanos.add(
                    isCluster()
                            ? poll(port(row), STATUS_INTERVAL, node -> knowsNewOwner(node, key))
                            : poll(port(row), WRITE_INTERVAL, node -> hasSwitched(node, crashed)));
        }
    }

    /// Writes to another shard's master, which rejects writes while the cluster is down.
    private void probeAvailability(ProbedShard shard) {
        String key = probeKeyFor(shard.master());
        Query write =
                node -> {
                    node.call("DEL", key);
                    return false;
                };
        BooleanSupplier shouldStop = () -> isFailoverAverted || failedOverNanos().isPresent();
        var _ = poll(port(shard.master()), WRITE_INTERVAL, write, shouldStop, shard.errors()::add);
    }

    private boolean knowsNewOwner(RespConnection node, String key) throws IOException {
        OptionalInt promoted = promotedPort();
        return promoted.isPresent()
                && "ok".equals(node.callForFields("CLUSTER", "INFO").get("cluster_state"))
                && ClusterNodesLine.parseAll(node.call("CLUSTER", "NODES")).stream()
                        .filter(line -> line.port() == promoted.getAsInt())
                        .anyMatch(line -> line.slots().contains(HashSlot.of(key)));
    }

    private boolean hasSwitched(RespConnection sentinel, Row crashed) throws IOException {
        String name = SentinelPlan.masterName(groupOf(crashed));
        List<String> address = sentinel.callForList("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
        return !isFailoverAverted
                && address.size() == 2
                && Integer.parseInt(address.getLast()) != port(crashed);
    }

    private void onRestart(EventLogEntry entry) {
        restart = entry;
        isFailoverAverted = promotedPort().isEmpty();
        int port = Integer.parseInt(entry.source());
        Query ping = node -> node.call("PING").equals("PONG");
        firstReply = poll(port, WRITE_INTERVAL, ping, () -> false, _ -> {});
        inSync = poll(port, STATUS_INTERVAL, RecoveryProbe::isLinkedReplica);
    }

    private static boolean isLinkedReplica(RespConnection node) throws IOException {
        return "up".equals(node.callForFields("INFO", "replication").get("master_link_status"));
    }

    /// Polls for a condition that can arise only after a failover.
    private CompletableFuture<Long> poll(int port, Duration interval, Query query) {
        return poll(port, interval, query, () -> isFailoverAverted, _ -> {});
    }

    /// Repeats a query on a thread of its own, so that a slow node delays no other measurement.
    ///
    /// @return the time of the first success; never completed if polling ends without one
    private CompletableFuture<Long> poll(
            int port,
            Duration interval,
            Query query,
            BooleanSupplier shouldStop,
            Consumer<Recovery.ProbeError> onError) {
        var success = new CompletableFuture<Long>();
        BooleanSupplier isActive = () -> !closed && !success.isDone() && !shouldStop.getAsBoolean();
        Consumer<IOException> report =
                e -> onError.accept(new Recovery.ProbeError(clock.getAsLong(), kindOf(e)));
        executor.execute(() -> {
            for (; isActive.getAsBoolean(); LockSupport.parkNanos(interval.toNanos())) {
                try (var node = group.connect(port)) {
                    for (; isActive.getAsBoolean(); LockSupport.parkNanos(interval.toNanos())) {
                        try {
                            if (query.succeeds(node)) success.complete(clock.getAsLong());
                        } catch (ErrorReplyException e) {
                            report.accept(e);
                        }
                    }
                } catch (IOException e) {
                    report.accept(e);
                }
            }
        });
        return success;
    }

    private static String kindOf(IOException error) {
        return switch (error) {
            case ErrorReplyException reply -> String.valueOf(reply.getMessage()).split(" ", 2)[0];
            case ConnectException _ -> "refused";
            case SocketTimeoutException _ -> "timeout";
            default -> "broken";
        };
    }

    /// Returns a key that no workload uses, in a slot of the given master.
    private String probeKeyFor(Row master) {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> "hearsay-probe:" + number)
                .filter(key -> !isCluster() || master.slots().contains(HashSlot.of(key)))
                .findFirst()
                .orElseThrow();
    }

    boolean hasCrashed() {
        return crash != null;
    }

    private OptionalInt promotedPort() {
        return writes.entrySet().stream()
                .filter(write -> write.getValue().isDone())
                .mapToInt(Map.Entry::getKey)
                .findFirst();
    }

    /// Returns the time at which all other nodes, or all Sentinels, had learned of the new master;
    /// empty until then.
    OptionalLong failedOverNanos() {
        boolean isComplete =
                promotedPort().isPresent()
                        && agreementNanos.stream().allMatch(CompletableFuture::isDone);
        return isComplete ? completedNanos(agreementNanos).max() : OptionalLong.empty();
    }

    private static LongStream completedNanos(Collection<CompletableFuture<Long>> polls) {
        return polls.stream().filter(CompletableFuture::isDone).mapToLong(CompletableFuture::join);
    }

    /// Stops polling and returns the measurements, or empty if no master crashed.
    ///
    /// @param isReadBack true if all keys were read at the end, without which no losses are known
    Optional<Recovery> finish(History history, boolean isReadBack) throws InterruptedException {
        // The run may have seen the replica in sync a moment before the probe does.
        if (restart != null && !isFailoverAverted) Polling.await(SYNC_GRACE, inSync::isDone);
        close();
        if (crash == null) return Optional.empty();
        List<Operation> lostWrites = LostWrites.of(history);
        List<Recovery.Shard> results =
                shards.stream().map(shard -> summarize(shard, history, lostWrites)).toList();
        List<Metric> metrics = timeMetrics(crash.nanos());
        metrics.addAll(shardMetrics(results, isReadBack && history.size() > 0));
        return Optional.of(
                new Recovery(
                        Integer.parseInt(crash.source()),
                        crash.nanos(),
                        promotedPort(),
                        results,
                        metrics));
    }

    private List<Metric> timeMetrics(long crashNanos) {
        List<Metric> metrics = new ArrayList<>();
        add(metrics, Recovery.FIRST_WRITE, crashNanos, completedNanos(writes.values()).min());
        if (isCluster()) {
            add(metrics, Recovery.AGREEMENT, crashNanos, failedOverNanos());
        } else {
            add(metrics, Recovery.FIRST_SENTINEL, crashNanos, completedNanos(agreementNanos).min());
            add(metrics, Recovery.LAST_SENTINEL, crashNanos, failedOverNanos());
        }
        if (restart != null) {
            add(
                    metrics,
                    Recovery.FIRST_REPLY,
                    restart.nanos(),
                    completedNanos(List.of(firstReply)).min());
            add(metrics, Recovery.IN_SYNC, restart.nanos(), completedNanos(List.of(inSync)).min());
        }
        return metrics;
    }

    private static void add(
            List<Metric> metrics, MetricId id, long fromNanos, OptionalLong untilNanos) {
        untilNanos.ifPresent(nanos -> metrics.add(id.of((nanos - fromNanos) / 1e6)));
    }

    private List<Metric> shardMetrics(List<Recovery.Shard> results, boolean areLossesKnown) {
        List<Metric> metrics = new ArrayList<>();
        for (Recovery.Shard shard : results)
            if (shard.hasCrashed() && areLossesKnown)
                metrics.add(Recovery.LOST_BY_CRASHED.of(shard.lostWrites().size()));
        var otherShards = results.stream().filter(shard -> !shard.hasCrashed()).toList();
        if (!isCluster() || otherShards.isEmpty()) return metrics;
        if (areLossesKnown)
            metrics.add(
                    Recovery.LOST_BY_OTHERS.of(
                            Sample.of(otherShards, shard -> shard.lostWrites().size()).sum()));
        metrics.add(
                MetricId.OTHER_SHARDS_OUTAGE.of(
                        Sample.of(otherShards, Recovery.Shard::outageMillis).max()));
        metrics.add(
                Recovery.OTHERS_ERRORS.of(
                        Sample.of(otherShards, shard -> shard.errors().size()).sum()));
        return metrics;
    }

    private Recovery.Shard summarize(
            ProbedShard shard, History history, List<Operation> lostWrites) {
        Row master = shard.master();
        // With Sentinels, workloads use the first master only.
        Predicate<Operation> isOnShard =
                operation ->
                        isCluster()
                                ? master.slots().contains(HashSlot.of(operation.key()))
                                : groupOf(master) == 0;
        return new Recovery.Shard(
                port(master),
                shard.hasCrashed(),
                shard.errors().stream()
                        .sorted(Comparator.comparingLong(Recovery.ProbeError::nanos))
                        .toList(),
                IntStream.range(0, history.size())
                        .filter(i -> history.call(i).writes())
                        .mapToObj(history::get)
                        .filter(isOnShard)
                        .toList(),
                lostWrites.stream().filter(isOnShard).toList());
    }

    private boolean isCluster() {
        return plan.sentinelPlan().isNone();
    }

    /// Returns the index of the monitored master that a node belongs to.
    private int groupOf(Row node) {
        return (port(node) - plan.firstPort()) % plan.masters();
    }

    private static int port(Row row) {
        return row.member().port();
    }

    @Override
    public void close() {
        closed = true;
        executor.close();
    }
}
