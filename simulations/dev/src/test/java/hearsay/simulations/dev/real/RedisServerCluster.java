package hearsay.simulations.dev.real;

import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A cluster of `redis-server` processes, each with its own directory. If redis-server is not
/// installed, the test is skipped with a message.
final class RedisServerCluster implements AutoCloseable {

    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final List<Path> directories = new ArrayList<>();

    private RedisServerCluster() {}

    /// Starts a cluster of masters that share the slots.
    static RedisServerCluster startClustered(int masterCount) throws Exception {
        RedisTools.run("redis-server", "--version").assertSuccess();
        var servers = new RedisServerCluster();
        try {
            for (int i = 0; i < masterCount; i++) servers.startServer();
            servers.formCluster();
        } catch (Exception | AssertionError e) {
            servers.close();
            throw e;
        }
        return servers;
    }

    private void startServer() throws IOException {
        int port = FreePorts.reserveWithBuses();
        var directory = RealNode.createTempDirectory();
        ports.add(port);
        directories.add(directory);
        var commandLine =
                "redis-server --bind 127.0.0.1 --cluster-enabled yes --appendonly no --port "
                        + port
                        + " --dir "
                        + directory;
        var command = new ArrayList<>(List.of(commandLine.split(" ")));
        command.addAll(List.of("--save", ""));
        processes.add(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start());
    }

    /// Forms the cluster with the commands that redis-cli would send.
    private void formCluster() throws Exception {
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i);
            Eventually.holds(() -> BlockingClient.to("127.0.0.1", port).close());
            try (var client = BlockingClient.to("127.0.0.1", port)) {
                client.callForText(
                        "CLUSTER ADDSLOTSRANGE %d %d"
                                .formatted(
                                        16384 * i / ports.size(),
                                        16384 * (i + 1) / ports.size() - 1));
                client.callForText("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
                for (int peerPort : ports.subList(0, i))
                    client.callForText("CLUSTER MEET 127.0.0.1 " + peerPort);
            }
        }
        Eventually.holds(() -> {
            for (int port : ports)
                try (var client = BlockingClient.to("127.0.0.1", port)) {
                    var info = client.callForFields("CLUSTER INFO");
                    if (!"ok".equals(info.get("cluster_state"))
                            || !"16384".equals(info.get("cluster_slots_assigned"))
                            || !("" + ports.size()).equals(info.get("cluster_known_nodes")))
                        throw new AssertionError("not yet: " + info);
                }
        });
    }

    List<Integer> ports() {
        return ports;
    }

    @Override
    public void close() {
        for (var process : processes) process.destroyForcibly();
        for (var process : processes) process.onExit().join();
        for (var directory : directories) RealNode.deleteRecursively(directory);
    }
}
