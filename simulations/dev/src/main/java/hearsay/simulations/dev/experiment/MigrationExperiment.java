package hearsay.simulations.dev.experiment;

import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.dev.experiment.load.DataSetLoader;
import hearsay.simulations.dev.experiment.load.HearsayClient;
import hearsay.simulations.dev.experiment.load.KeyspaceDigest;
import hearsay.simulations.dev.experiment.load.LoadGenerator;
import hearsay.simulations.dev.experiment.load.MixedTypeDataSet;
import hearsay.simulations.launcher.command.LaunchProgress;
import hearsay.simulations.launcher.live.MoveProgress;
import hearsay.simulations.launcher.process.reshard.AtomicSlotMover;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.process.reshard.SlotMover;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.Diagnosis;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.ReshardPlanner;
import hearsay.simulations.launcher.reshard.SlotMove;
import hearsay.simulations.run.realtime.ProcessGroup;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Runs `hearsay dev migration` on one cluster: moves slots between two masters under load, with
/// one method after the other.
final class MigrationExperiment {

    private static final long REPLY_TIMEOUT_MILLIS = 60_000;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(120);

    /// The measurements of one method.
    ///
    /// @param seconds the median duration of a move
    /// @param movedKeys the keys that one move carries
    /// @param movedRedirects the MOVED replies during all moves, per move; likewise ASK
    /// @param badKeys keys that were lost, duplicated or changed
    /// @param badIncrements acknowledged increments that were lost, and duplicated ones
    record Measurement(
            double seconds,
            long movedKeys,
            double p99Millis,
            double maxMillis,
            long movedRedirects,
            long askRedirects,
            long failedRequests,
            long badKeys,
            long badIncrements) {}

    /// The state of the cluster after a crash during a move and the failover.
    ///
    /// @param openSlots slots that are migrating or importing, and need `fix`
    /// @param badKeys keys that were lost, duplicated or changed, after `fix`
    record Aftermath(int movedSlots, int openSlots, long badKeys) {}

    private final ProcessGroup cluster;
    private final MixedTypeDataSet dataSet;
    private final int slotCount;
    private final int rate;
    private final LaunchProgress progress;
    private final SplittableRandom rng = new SplittableRandom(1);
    private int loadCount;

    MigrationExperiment(
            ProcessGroup cluster,
            MixedTypeDataSet dataSet,
            int slotCount,
            int rate,
            PrintWriter out) {
        this.cluster = cluster;
        this.dataSet = dataSet;
        this.slotCount = slotCount;
        this.rate = rate;
        progress = new LaunchProgress(out);
    }

    void loadDataSet() throws InterruptedException {
        progress.step(
                String.format(Locale.ROOT, "Creating %,d keys of all types", dataSet.keyCount()),
                () -> {
                    try (var client = HearsayClient.to(cluster.seeds())) {
                        DataSetLoader.load(client, dataSet);
                    }
                    awaitReplicas();
                });
    }

    /// Moves the slots back and forth: `warmUps` times without measuring, then `times` times.
    Measurement measure(MigrationMethod method, int warmUps, int times)
            throws InterruptedException, NodeRequestException {
        try (var connections = connect();
                var warmUpLoad = newLoad();
                var load = newLoad()) {
            var before = digest(connections);
            warmUpLoad.start();
            for (int i = 0; i < warmUps; i++) moveOnce(connections, method, new ArrayList<>());
            warmUpLoad.stop();
            for (var seed : cluster.seeds()) cluster.call(seed.port(), "CONFIG", "RESETSTAT");
            List<Double> seconds = new ArrayList<>();
            long movedKeys = 0;
            load.start();
            for (int i = 0; i < times; i++) movedKeys = moveOnce(connections, method, seconds);
            load.stop();
            long moved = countErrors("MOVED");
            long ask = countErrors("ASK");
            LoadGenerator.CounterCheck counters;
            try (var reader = HearsayClient.to(cluster.seeds())) {
                counters = load.checkCounters(reader);
            }
            return new Measurement(
                    Sample.of(seconds).median(),
                    movedKeys,
                    load.latencyMillis(99),
                    load.latencyMillis(100),
                    moved / times,
                    ask / times,
                    load.failureCount() + load.wrongReplyCount(),
                    countBad(digest(connections).diff(before)),
                    counters.lost() + counters.duplicated());
        }
    }

    /// Kills the source or the target during a move, lets its replica take over, and restarts it.
    Aftermath crash(MigrationMethod method, boolean killsSource, double afterSeconds)
            throws InterruptedException, NodeRequestException {
        awaitReplicas();
        try (var connections = connect()) {
            var before = digest(connections);
            var topology = connections.awaitConvergence();
            var moves = plan(topology);
            var source = topology.byId(moves.getFirst().from()).orElseThrow();
            var victim = killsSource ? source : topology.byId(moves.getFirst().to()).orElseThrow();
            var dialect = dialect(connections, topology, method);
            var delay =
                    CompletableFuture.delayedExecutor(
                            (long) (afterSeconds * 1e6), TimeUnit.MICROSECONDS);
            var killed =
                    CompletableFuture.runAsync(() -> cluster.control().kill(victim.port()), delay);
            move(connections, topology, moves, dialect);
            killed.join();
            var after = awaitFailover(connections, victim);
            var open = new TreeSet<Integer>();
            for (var master : after.masters()) {
                var own =
                        ClusterNodesLine.parseAll(
                                connections.link(master).call("CLUSTER", "NODES").text());
                for (var line : own) {
                    open.addAll(line.migrating().keySet());
                    open.addAll(line.importing().keySet());
                }
            }
            int movedSlots = countMoved(after, source, moves);
            var diagnosis = Diagnosis.of(after, connections.countKeys(after));
            if (!diagnosis.isHealthy()) SilentSlotMover.repair(connections, after, diagnosis);
            long badKeys = countBad(digest(connections).diff(before));
            cluster.control().start(victim.port());
            awaitReplicas();
            return new Aftermath(movedSlots, open.size(), badKeys);
        }
    }

    /// Counts the slots that have left the source's shard, which still has the source's last slot.
    private static int countMoved(
            MergedTopology after, ClusterNodesLine source, List<SlotMove> moves) {
        var shardMaster =
                after.owner(source.slots().ranges().getLast().last()).map(ClusterNodesLine::id);
        return (int)
                moves.stream()
                        .filter(move ->
                                !after.owner(move.slot())
                                        .map(ClusterNodesLine::id)
                                        .equals(shardMaster))
                        .count();
    }

    /// @return the number of keys moved
    private long moveOnce(
            ClusterConnections connections, MigrationMethod method, List<Double> seconds)
            throws InterruptedException {
        var topology = connections.awaitConvergence();
        var dialect = dialect(connections, topology, method);
        var moves = plan(topology);
        long startNanos = System.nanoTime();
        var outcome = move(connections, topology, moves, dialect);
        seconds.add((System.nanoTime() - startNanos) / 1e9);
        if (!outcome.isComplete())
            throw new CommandFailedException("The reshard failed: " + outcome.errors());
        return outcome.keys();
    }

    /// Plans a move from the master with the most slots to the one with the fewest.
    private List<SlotMove> plan(MergedTopology topology) {
        var bySize =
                topology.masters().stream()
                        .filter(master -> !master.slots().isEmpty())
                        .sorted(Comparator.comparingInt(master -> master.slots().size()))
                        .toList();
        return ReshardPlanner.byCount(
                topology, List.of(bySize.getLast()), bySize.getFirst(), slotCount);
    }

    private static Optional<MigrationDialect> dialect(
            ClusterConnections connections, MergedTopology topology, MigrationMethod method)
            throws InterruptedException {
        if (method == MigrationMethod.KEY_BY_KEY) return Optional.empty();
        return Optional.of(
                AtomicSlotMover.detect(connections, topology)
                        .orElseThrow(() ->
                                new CommandFailedException(
                                        "The nodes have no atomic slot migration.")));
    }

    private static SlotMover.Outcome move(
            ClusterConnections connections,
            MergedTopology topology,
            List<SlotMove> moves,
            Optional<MigrationDialect> dialect)
            throws InterruptedException {
        return dialect.isPresent()
                ? new AtomicSlotMover(connections, topology, dialect.get(), MoveProgress.NONE)
                        .move(moves)
                : new SlotMover(
                                connections,
                                topology,
                                SlotMover.Settings.DEFAULT,
                                MoveProgress.NONE)
                        .move(moves);
    }

    private MergedTopology awaitFailover(ClusterConnections connections, ClusterNodesLine victim)
            throws InterruptedException {
        cluster.await(
                RECOVERY_TIMEOUT,
                overview ->
                        overview.rows().stream()
                                .noneMatch(row ->
                                        row.isReplica() && row.masterPort() == victim.port()),
                "No replica took over in time");
        return connections.awaitConvergence();
    }

    private void awaitReplicas() throws InterruptedException {
        cluster.await(
                RECOVERY_TIMEOUT,
                overview ->
                        overview.rows().stream()
                                .allMatch(row ->
                                        row.isHealthy()
                                                && (!row.isReplica() || row.lagBytes() == 0)),
                "The replicas did not catch up in time");
    }

    private long countErrors(String code) {
        long count = 0;
        for (var seed : cluster.seeds()) {
            var field =
                    cluster.fields(seed.port(), "INFO", "errorstats")
                            .getOrDefault("errorstat_" + code, "count=0");
            count += Long.parseLong(field.strip().substring("count=".length()));
        }
        return count;
    }

    private static long countBad(KeyspaceDigest.Difference difference) {
        return (long) difference.totalLost() + difference.duplicated() + difference.changed();
    }

    private KeyspaceDigest digest(ClusterConnections connections)
            throws InterruptedException, NodeRequestException {
        return KeyspaceDigest.of(connections, connections.awaitConvergence(), dataSet);
    }

    private LoadGenerator newLoad() throws InterruptedException {
        return new LoadGenerator(
                HearsayClient.to(cluster.seeds()),
                dataSet,
                rate,
                "load" + ++loadCount,
                rng.split());
    }

    private ClusterConnections connect() {
        return new ClusterConnections(cluster.seeds(), cluster.access(), REPLY_TIMEOUT_MILLIS);
    }
}
