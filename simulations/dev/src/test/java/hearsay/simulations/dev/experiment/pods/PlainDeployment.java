package hearsay.simulations.dev.experiment.pods;

import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.dev.experiment.pods.OutageSetting.Fault;
import hearsay.simulations.dev.experiment.pods.OutageSetting.Topology;
import hearsay.simulations.launcher.process.Signal;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The plain servers of an [OutageSetting]. They use neither our launcher nor our nemesis.
final class PlainDeployment implements AutoCloseable {

    static final String HOST = "127.0.0.1";
    static final String GROUP = "group";

    private static final int MAX_SERVERS = 6;
    private static final int SENTINELS = 3;
    private static final int SLOTS = 16384;

    private final OutageSetting setting;
    private final Path directory;
    private final String program;
    private final int firstPort = FreePorts.reserveRangeWithBuses(MAX_SERVERS);
    private final Map<Integer, ServerProcess> servers = new TreeMap<>();

    PlainDeployment(OutageSetting setting, Path directory) {
        this.setting = setting;
        this.directory = directory;
        program = ExternalTools.requireServer(setting.version()).toString();
    }

    /// Returns the port at which a client starts: the only master, a Sentinel, or a cluster node
    /// that no fault hits.
    int entryPort() {
        return setting.topology() == Topology.STANDALONE ? firstPort : firstPort + 2;
    }

    void start() throws IOException, InterruptedException {
        for (int index = 0; index < 2 * setting.masters(); index++) startNode(index);
        if (setting.topology() == Topology.CLUSTER)
            formCluster(servers, setting.masters(), firstPort);
        for (int index = 0; index < setting.masters(); index++) {
            var replica = servers.get(setting.masters() + index);
            replica.await("sync", () -> replica.info("master_link_status").equals("up"));
        }
        if (setting.topology() == Topology.SENTINELS) startSentinels();
    }

    void injectFault() throws InterruptedException, IOException {
        boolean isPause = setting.fault() == Fault.PAUSE_MASTER;
        var master =
                ProcessHandle.of(Long.parseLong(servers.get(0).info("process_id"))).orElseThrow();
        if (isPause) Signal.STOP.to(master);
        else for (int index : setting.victims()) servers.remove(index).close();
        Thread.sleep(setting.faultSeconds() * 1000L);
        if (isPause) Signal.CONT.to(master);
        else for (int index : setting.victims()) startNode(index);
    }

    private void startNode(int index) throws IOException, InterruptedException {
        var directives = new ArrayList<>(List.of("save \"\"", setting.directive()));
        if (setting.topology() == Topology.CLUSTER)
            directives.addAll(
                    List.of(
                            "cluster-enabled yes",
                            "cluster-node-timeout " + setting.detectionSeconds() * 1000));
        else if (index > 0) directives.add("replicaof " + HOST + " " + firstPort);
        launch(program, index, directives).awaitLoaded();
    }

    private ServerProcess launch(String executable, int index, List<String> directives)
            throws IOException {
        var lines = new ArrayList<>(List.of("bind " + HOST, "port " + (firstPort + index)));
        lines.addAll(directives);
        var server = new ServerProcess(executable, directory.resolve("" + index), lines);
        servers.put(index, server);
        return server;
    }

    static void formCluster(Map<Integer, ServerProcess> servers, int masters, int firstPort)
            throws InterruptedException {
        for (int index = 0; index < masters; index++)
            servers.get(index)
                    .call(
                            "CLUSTER",
                            "ADDSLOTSRANGE",
                            "" + SLOTS * index / masters,
                            "" + (SLOTS * (index + 1) / masters - 1));
        for (int index = 1; index < 2 * masters; index++)
            servers.get(index).call("CLUSTER", "MEET", HOST, "" + firstPort);
        for (var server : servers.values())
            server.await("join", () -> server.call("CLUSTER", "INFO").contains("cluster_state:ok"));
        for (int index = 0; index < masters; index++)
            servers.get(masters + index)
                    .call("CLUSTER", "REPLICATE", servers.get(index).call("CLUSTER", "MYID"));
    }

    private void startSentinels() throws IOException, InterruptedException {
        var directives =
                List.of(
                        "sentinel monitor %s %s %s 2".formatted(GROUP, HOST, firstPort),
                        "sentinel down-after-milliseconds "
                                + GROUP
                                + " "
                                + setting.detectionSeconds() * 1000);
        var sentinels = new ArrayList<ServerProcess>();
        for (int i = 0; i < SENTINELS; i++)
            sentinels.add(launch(program.replaceFirst("server$", "sentinel"), 2 + i, directives));
        for (var sentinel : sentinels)
            sentinel.await(
                    "find its group",
                    () -> sentinel.info("master0").endsWith("slaves=1,sentinels=" + SENTINELS));
    }

    @Override
    public void close() {
        servers.values().forEach(ServerProcess::close);
        for (int index = 0; index < MAX_SERVERS; index++)
            FreePorts.releaseWithBuses(firstPort + index);
    }
}
