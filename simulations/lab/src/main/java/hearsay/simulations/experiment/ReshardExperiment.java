package hearsay.simulations.experiment;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.experiment.load.DataSetLoader;
import hearsay.simulations.experiment.load.HearsayClient;
import hearsay.simulations.experiment.load.JedisClient;
import hearsay.simulations.experiment.load.KeyspaceDigest;
import hearsay.simulations.experiment.load.LettuceClient;
import hearsay.simulations.experiment.load.LoadGenerator;
import hearsay.simulations.experiment.load.MixedTypeDataSet;
import hearsay.simulations.launch.LaunchProgress;
import hearsay.simulations.process.ClusterOverview.Row;
import hearsay.simulations.process.reshard.ClusterConnections;
import hearsay.simulations.process.reshard.NodeRequestException;
import hearsay.simulations.realtime.ProcessGroup;
import hearsay.simulations.reshard.SlotMove;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Runs `hearsay dev reshard` on one cluster: migrates slots under load.
final class ReshardExperiment {

    private static final int CLIENT_COUNT = 3;
    private static final long LOAD_BEFORE_MILLIS = 2_000;
    private static final long LOAD_AFTER_MILLIS = 1_000;
    private static final long REPLY_TIMEOUT_MILLIS = 60_000;
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(120);

    private final ProcessGroup cluster;
    private final String nodeKind;
    private final MixedTypeDataSet dataSet;
    private final int slotCount;
    private final int rate;
    private final ReshardTimer reshard;
    private final Optional<ReshardWithFailover> failoverReshard;
    private final PrintWriter out;
    private final LaunchProgress progress;
    private final RandomGenerator.SplittableGenerator rng =
            RandomGenerator.SplittableGenerator.of("L64X128MixRandom");

    private boolean isWarm;

    ReshardExperiment(
            ProcessGroup cluster,
            String nodeKind,
            MixedTypeDataSet dataSet,
            int slotCount,
            int rate,
            int repetitions,
            Optional<String> failover,
            String repairTool,
            PrintWriter out) {
        this.cluster = cluster;
        this.nodeKind = nodeKind;
        this.dataSet = dataSet;
        this.slotCount = slotCount;
        this.rate = rate;
        this.out = out;
        Path logFile = cluster.directory().resolve("redis-cli.log");
        reshard = new ReshardTimer(nodeKind, slotCount, repetitions, logFile, out);
        failoverReshard =
                failover.map(victim ->
                        new ReshardWithFailover(cluster, nodeKind, reshard, victim, repairTool));
        progress = new LaunchProgress(out);
    }

    void loadDataSet() throws InterruptedException {
        progress.step(
                String.format(
                        Locale.ROOT,
                        "%s: creating %,d keys of all types",
                        nodeKind,
                        dataSet.keyCount()),
                () -> {
                    try (var client = HearsayClient.to(cluster.seeds())) {
                        DataSetLoader.load(client, dataSet);
                    }
                    awaitReplicas();
                });
    }

    /// Moves the slots back and forth under the same load as the measurement, until it stops
    /// getting faster.
    void warmUp(int maxRounds) throws InterruptedException {
        if (maxRounds == 0) return;
        isWarm = true;
        List<LoadGenerator> loads = createLoads("warm-up");
        var warmUp = new WarmUpTracker();
        try (ClusterConnections connections = connect()) {
            takeDigest(connections, "Taking the digest of every key to warm up");
            loads.forEach(LoadGenerator::start);
            progress.step(
                    String.format(
                            Locale.ROOT,
                            "Warming up by moving %,d slots back and forth",
                            slotCount),
                    () -> {
                        while (warmUp.roundCount() < maxRounds && !warmUp.isFinished()) {
                            long startNanos = System.nanoTime();
                            reshard.moveAndRestore(connections);
                            warmUp.addRound((System.nanoTime() - startNanos) / 1e9);
                        }
                    });
            for (LoadGenerator load : loads) load.stop();
        } finally {
            loads.forEach(LoadGenerator::close);
        }
        out.printf(
                Locale.ROOT,
                "  %s rounds: the first took %.1f s, the last %.1f s%n",
                warmUp.roundCount(),
                warmUp.firstRoundSeconds(),
                warmUp.lastRoundSeconds());
        awaitReplicas();
    }

    /// Runs and measures one reshard.
    ///
    /// @param tool `hearsay` moves slots from all other masters to the last one; `redis-cli` moves
    ///   them from the last master to the first
    ReshardRun run(String tool) throws IOException, InterruptedException {
        List<LoadGenerator> loads = createLoads(tool);
        try (ClusterConnections connections = connect()) {
            KeyspaceDigest before = takeDigest(connections, "Taking the digest of every key");
            loads.forEach(LoadGenerator::start);
            TimeUnit.MILLISECONDS.sleep(LOAD_BEFORE_MILLIS);
            // redis-cli takes so long that this extra warm-up would make no difference.
            if (isWarm && tool.equals("hearsay"))
                progress.step(
                        "Warming up again after the digests",
                        () -> reshard.moveAndRestore(connections));
            List<String> notes = new ArrayList<>();
            ReshardResult moved =
                    failoverReshard.isPresent()
                            ? failoverReshard.get().run(connections, notes)
                            : reshard.measureMedian(tool, connections);
            TimeUnit.MILLISECONDS.sleep(LOAD_AFTER_MILLIS);
            for (LoadGenerator load : loads) load.stop();
            KeyspaceDigest after = takeDigest(connections, "Taking the digests again");
            List<ReshardRun.ClientResult> clients = collectClientResults(loads);
            KeyspaceDigest.Difference difference = after.diff(before);
            describeLostKeys(difference, moved, notes);
            for (String repair : reshard.repairs())
                notes.add("repaired between reshards: " + repair);
            for (String note : notes) out.println("  " + note);
            return new ReshardRun(
                    nodeKind,
                    tool,
                    moved.slotCount(),
                    moved.keyCount(),
                    moved.seconds(),
                    clients,
                    difference,
                    notes,
                    failoverReshard.filter(ReshardWithFailover::wasRepaired).isPresent());
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(failure.text());
        } finally {
            loads.forEach(LoadGenerator::close);
        }
    }

    private ClusterConnections connect() {
        return new ClusterConnections(cluster.seeds(), cluster.access(), REPLY_TIMEOUT_MILLIS);
    }

    private void awaitReplicas() throws InterruptedException {
        cluster.await(
                SYNC_TIMEOUT,
                overview ->
                        overview.rows().stream()
                                .filter(Row::isReplica)
                                .allMatch(row -> row.isHealthy() && row.lagBytes() == 0),
                "The replicas did not catch up in time");
    }

    private List<LoadGenerator> createLoads(String tool) throws InterruptedException {
        double ratePerClient = rate / (double) CLIENT_COUNT;
        var seeds = cluster.seeds();
        return List.of(
                new LoadGenerator(
                        HearsayClient.to(seeds), dataSet, ratePerClient, tool, rng.split()),
                new LoadGenerator(
                        new JedisClient(seeds), dataSet, ratePerClient, tool, rng.split()),
                new LoadGenerator(
                        new LettuceClient(seeds), dataSet, ratePerClient, tool, rng.split()));
    }

    private KeyspaceDigest takeDigest(ClusterConnections connections, String stepName)
            throws InterruptedException {
        var digests = new ArrayList<KeyspaceDigest>();
        progress.step(
                stepName,
                () -> {
                    try {
                        digests.add(
                                KeyspaceDigest.of(
                                        connections, connections.awaitConvergence(), dataSet));
                    } catch (NodeRequestException failure) {
                        throw new CommandFailedException(failure.text());
                    }
                });
        return digests.getFirst();
    }

    private List<ReshardRun.ClientResult> collectClientResults(List<LoadGenerator> loads)
            throws InterruptedException {
        List<ReshardRun.ClientResult> clients = new ArrayList<>();
        try (var reader = HearsayClient.to(cluster.seeds())) {
            for (LoadGenerator load : loads)
                clients.add(
                        new ReshardRun.ClientResult(
                                load.name(),
                                load.operationCount(),
                                load.failureCount(),
                                load.wrongReplyCount(),
                                load.examples(),
                                load.checkCounters(reader),
                                load.latencyMillis(99),
                                load.latencyMillis(100)));
        }
        return clients;
    }

    /// Adds a note on which slots the lost keys belonged to, and how many of the keys were in open
    /// slots.
    private static void describeLostKeys(
            KeyspaceDigest.Difference difference, ReshardResult moved, List<String> notes) {
        if (difference.lost().isEmpty()) return;
        var openSlotsBuilder = new SlotSet.Builder();
        for (SlotMove move : moved.openMoves()) openSlotsBuilder.add(move.slot());
        SlotSet openSlots = openSlotsBuilder.build();
        int lostInOpenSlots = 0;
        var lostSlots = new SlotSet.Builder();
        for (Map.Entry<Integer, Integer> lost : difference.lost().entrySet()) {
            lostSlots.add(lost.getKey());
            if (openSlots.contains(lost.getKey())) lostInOpenSlots += lost.getValue();
        }
        List<SlotRange> ranges = lostSlots.build().ranges();
        notes.add(
                "%s keys are lost, %s of them of slots that were half open: acknowledged by a target that died before its replica had them; slots %s"
                        .formatted(
                                difference.totalLost(),
                                lostInOpenSlots,
                                ranges.subList(0, Math.min(10, ranges.size()))));
    }
}
