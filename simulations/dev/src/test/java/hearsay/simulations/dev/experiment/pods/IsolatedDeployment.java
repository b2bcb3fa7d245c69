package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.PlainDeployment.GROUP;
import static hearsay.simulations.dev.experiment.pods.PlainDeployment.HOST;

import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.dev.experiment.pods.OutageSetting.Topology;
import hearsay.simulations.launcher.process.Signal;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The plain servers of an [OverloadSetting], on the loopback device of their own network
/// namespace. A partition there drops packets, so that TCP's retransmissions are real. Needs root.
final class IsolatedDeployment implements AutoCloseable {

    /// The address of the first master. Everything else has [PlainDeployment#HOST].
    static final String VICTIM = "127.0.0.2";

    private static final int FIRST_PORT = 7000;

    /// The time by which a sleep overruns, and which a command itself takes.
    private static final int OVERHEAD_MICROS = 150;

    private static final String PARTITION =
            "table ip cut { chain input { type filter hook input priority 0; ip saddr %1$s drop; ip daddr %1$s drop; }; }"
                    .formatted(VICTIM);

    private final OverloadSetting setting;
    private final Path module;
    private final Path directory;
    private final String program;
    private final Process namespace;
    private final Map<Integer, ServerProcess> servers = new TreeMap<>();

    /// @param module the compiled `slow.c`
    IsolatedDeployment(OverloadSetting setting, Path module, Path directory) throws IOException {
        this.setting = setting;
        this.module = module;
        this.directory = directory;
        program = ExternalTools.requireServer(setting.version()).toString();
        namespace =
                new ProcessBuilder(
                                "unshare",
                                "--net",
                                "sh",
                                "-c",
                                "ip link set lo up && echo && exec cat")
                        .start();
        if (namespace.getInputStream().read() < 0)
            throw new IOException("cannot create a network namespace; run this test as root");
    }

    /// Returns a command line that runs the command in the namespace.
    List<String> inside(String... command) {
        return Stream.concat(
                        Stream.of("nsenter", "--net", "--target", "" + namespace.pid()),
                        Stream.of(command))
                .toList();
    }

    void start() throws IOException, InterruptedException {
        for (int index = 0; index < setting.nodes(); index++) startNode(index);
        for (var server : servers.values()) server.awaitLoaded();
        if (setting.topology() == Topology.CLUSTER) formCluster();
        for (int index = setting.masters(); index < setting.nodes(); index++) {
            var replica = servers.get(index);
            replica.await("sync", () -> replica.info("master_link_status").equals("up"));
        }
        if (setting.topology() == Topology.SENTINELS) startSentinels();
    }

    void beginFault() throws IOException, InterruptedException {
        switch (setting.fault()) {
            case CRASH -> servers.remove(0).close();
            case PAUSE -> Signal.STOP.to(servers.get(0).handle());
            case PARTITION -> PlainOverload.execute(inside("nft", PARTITION));
        }
    }

    void endFault() throws IOException, InterruptedException {
        switch (setting.fault()) {
            case CRASH -> startNode(0);
            case PAUSE -> Signal.CONT.to(servers.get(0).handle());
            case PARTITION -> PlainOverload.execute(inside("nft", "delete table ip cut"));
        }
    }

    private void startNode(int index) throws IOException {
        int commandMicros = 1_000_000 / OverloadSetting.CAPACITY - OVERHEAD_MICROS;
        var directives =
                new ArrayList<>(
                        List.of(
                                "save \"\"",
                                "repl-diskless-sync-delay 0",
                                "loadmodule %s %s %s"
                                        .formatted(
                                                module,
                                                commandMicros,
                                                1000 * setting.connectionMillis())));
        if (setting.topology() == Topology.CLUSTER)
            directives.addAll(
                    List.of(
                            "cluster-enabled yes",
                            "cluster-node-timeout " + setting.detectionSeconds() * 1000));
        else if (index > 0) directives.add("replicaof " + VICTIM + " " + FIRST_PORT);
        launch(program, index, directives);
    }

    /// The nodes meet at the second master, because the first has another address.
    private void formCluster() throws InterruptedException {
        servers.get(0).call("CLUSTER", "MEET", HOST, "" + (FIRST_PORT + 1));
        PlainDeployment.formCluster(servers, setting.masters(), FIRST_PORT + 1);
        for (var server : servers.values())
            server.await(
                    "see all replicas",
                    () ->
                            server.call("CLUSTER", "NODES")
                                            .lines()
                                            .filter(line -> line.contains("slave"))
                                            .count()
                                    == setting.masters());
    }

    private void startSentinels() throws IOException, InterruptedException {
        var directives =
                List.of(
                        "sentinel monitor %s %s %s 2".formatted(GROUP, VICTIM, FIRST_PORT),
                        "sentinel down-after-milliseconds %s %s"
                                .formatted(GROUP, setting.detectionSeconds() * 1000));
        for (int index = setting.nodes(); index < setting.servers(); index++)
            launch(program.replaceFirst("server$", "sentinel"), index, directives);
        for (int index = setting.nodes(); index < setting.servers(); index++) {
            var sentinel = servers.get(index);
            sentinel.await(
                    "find its group",
                    () -> sentinel.info("master0").endsWith("slaves=1,sentinels=3"));
        }
    }

    private void launch(String executable, int index, List<String> directives) throws IOException {
        String host = index == 0 ? VICTIM : HOST;
        var lines =
                new ArrayList<>(
                        List.of(
                                "bind " + host,
                                "bind-source-addr " + host,
                                "protected-mode no",
                                "port " + (FIRST_PORT + index)));
        lines.addAll(directives);
        servers.put(
                index, new ServerProcess(inside(executable), directory.resolve("" + index), lines));
    }

    @Override
    public void close() {
        servers.values().forEach(ServerProcess::close);
        namespace.destroyForcibly();
    }
}
