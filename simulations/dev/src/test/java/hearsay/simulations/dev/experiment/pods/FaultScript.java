package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.launcher.process.Signal;
import hearsay.tiers.Eventually;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Injects the faults of a study into plain servers with signals, and measures their harm. It
/// shares nothing with the study's scenario.
record FaultScript(AdviceSetting setting, AdvisedDeployment deployment, SteadyClient client) {

    static final String PEAK_MEGABYTES = "peak megabytes";

    /// Present if the servers did not recover.
    static final String STUCK = "stuck";

    private static final long WAIT_NANOS = 60_000_000_000L;

    /// @param value that of the swept parameter
    Map<String, Double> run(String value) throws Exception {
        Map<String, Double> figures = new TreeMap<>();
        boolean hasRecovered =
                switch (setting.study()) {
                    case NODE_TIMEOUT, DOWN_AFTER -> stallRestartAndKill(figures);
                    case MIN_REPLICAS -> isolate(figures);
                    case MEMORY -> resync(figures);
                    case UPGRADE -> upgrade(value.equals("yes"), figures);
                    case RETRIES -> stallCrashAndHang(Integer.parseInt(value));
                };
        figures.put(AdviceSetting.OUTAGE, client.outageMillis());
        if (!hasRecovered) figures.put(STUCK, 1.0);
        return figures;
    }

    private boolean stallRestartAndKill(Map<String, Double> figures) throws Exception {
        ProcessHandle first = processOf(0);
        boolean wasReplaced = false;
        // A stall near the timeout causes a failover only sometimes, so it is tried as often as in
        // the study.
        for (int i = 0; i < AdviceSetting.SEEDS && !wasReplaced; i++) {
            Signal.STOP.to(first);
            Thread.sleep(1000L * setting.seconds("longest-pause"));
            Signal.CONT.to(first);
            Thread.sleep(5000 + 200L * i);
            wasReplaced = Eventually.get(deployment::master) != 0;
        }
        figures.put(AdviceSetting.NEEDLESS, wasReplaced ? 1.0 : 0);
        if (wasReplaced) return true;

        deployment.server(0).close();
        Thread.sleep(1000L * setting.seconds("restart"));
        deployment.startNode(0, setting.version());
        if (!await(this::isInSync) || !awaitService()) return false;
        // Sentinels read a replica's state every 10 s.
        Thread.sleep(11_000);
        deployment.server(Eventually.get(deployment::master)).close();
        if (!awaitService()) return false;
        figures.put(AdviceSetting.LOST_BY_CRASH, countLost());
        return true;
    }

    private boolean stallCrashAndHang(int attempts) throws Exception {
        int shardRate = Integer.parseInt(setting.given().getOrDefault("rate", "")) / 3;
        int port = Integer.parseInt(deployment.server(2).info("tcp_port"));
        ProcessHandle first = processOf(0);
        ProcessHandle successor = processOf(3);
        LettuceLoad.prepare(deployment.server(0));
        LettuceLoad.prepare(deployment.server(3));
        try (var application = new LettuceLoad(port, shardRate, attempts)) {
            if (!awaitRecovery(application))
                throw new AssertionError("The servers fail without a fault");
            Signal.STOP.to(first);
            Thread.sleep(1000L * setting.seconds("stall"));
            Signal.CONT.to(first);
            // The stall is shorter than the node timeout, so only a collapse can cause a failover.
            if (!awaitRecovery(application) || Eventually.get(deployment::master) != 0)
                return false;

            deployment.server(0).close();
            if (!awaitRecovery(application)) return false;
            deployment.startNode(0, setting.version()).awaitLoaded();
            LettuceLoad.prepare(deployment.server(0));
            if (!await(this::isInSync)) return false;
            Signal.STOP.to(successor);
            return awaitRecovery(application);
        }
    }

    private static boolean awaitRecovery(LettuceLoad application) throws Exception {
        Thread.sleep(2000);
        return await(application::isHealthy);
    }

    private boolean isolate(Map<String, Double> figures) throws Exception {
        deployment.isolateFirstMaster();
        Thread.sleep(30_000);
        if (!await(() -> deployment.master() != 0)) return false;
        figures.put(AdviceSetting.LOST, countLost());
        return true;
    }

    private boolean resync(Map<String, Double> figures) throws Exception {
        ServerProcess successor = deployment.server(3);
        deployment.server(0).close();
        if (!awaitService()) return false;
        // The old master stays away until the backlog has moved on.
        Thread.sleep(15_000);
        deployment.startNode(0, setting.version()).awaitLoaded();
        List<ProcessHandle> shard = List.of(processOf(0), processOf(3));
        long earliestEnd = System.nanoTime() + WAIT_NANOS / 3;
        boolean hasSynced =
                await(() -> {
                    for (ProcessHandle node : shard)
                        figures.merge(
                                PEAK_MEGABYTES,
                                PlainSync.memoryOf("" + node.pid()) / 1048576.0,
                                Math::max);
                    return System.nanoTime() - earliestEnd > 0 && isInSync();
                });
        figures.put(
                AdviceSetting.UNFINISHED_SYNCS,
                Double.parseDouble(successor.info("sync_full")) - (hasSynced ? 1 : 0));
        return hasSynced;
    }

    private boolean upgrade(boolean handsOver, Map<String, Double> figures) throws Exception {
        long startNanos = System.nanoTime();
        for (int index : List.of(3, 4, 5, 0, 1, 2)) {
            if (handsOver && index < 3) {
                deployment.server(index + 3).call("CLUSTER", "FAILOVER");
                if (!await(() -> deployment.server(index).info("role").equals("slave")))
                    return false;
                Thread.sleep(500);
            }
            ProcessHandle old = processOf(index);
            old.destroy();
            if (!await(() -> !old.isAlive())) return false;
            deployment.server(index).close();
            Thread.sleep(1000);
            deployment.startNode(index, setting.given().getOrDefault("to", ""));
            Thread.sleep(2000);
            if (!await(this::isInSync)) return false;
        }
        figures.put("upgrade seconds", (System.nanoTime() - startNanos) / 1e9);
        figures.put(AdviceSetting.LOST, countLost());
        return true;
    }

    private double countLost() {
        return Eventually.get(client::countLost).doubleValue();
    }

    private boolean isInSync() {
        long linked =
                IntStream.range(0, deployment.nodeCount())
                        .filter(index ->
                                deployment.server(index).info("master_link_status").equals("up"))
                        .count();
        return linked == (setting.isCluster() ? 3 : setting.replicas());
    }

    private boolean awaitService() throws Exception {
        // A reply may still be on its way from a master that was just killed.
        long nanos = System.nanoTime() + 500_000_000;
        return await(() -> client.wasServedSince(nanos));
    }

    private ProcessHandle processOf(int index) {
        return ProcessHandle.of(Long.parseLong(deployment.server(index).info("process_id")))
                .orElseThrow();
    }

    private static boolean await(Callable<Boolean> condition) throws Exception {
        for (long start = System.nanoTime();
                System.nanoTime() - start < WAIT_NANOS;
                Thread.sleep(100)) if (condition.call()) return true;
        return false;
    }
}
