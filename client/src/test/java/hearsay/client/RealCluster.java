package hearsay.client;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Reply;
import hearsay.node.host.FreePorts;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// A cluster of `redis-server` processes from the PATH, formed with CLUSTER commands, whose masters
/// share the slots evenly. It listens on free ports of 127.0.0.1 and stops on [#close].
public final class RealCluster implements AutoCloseable {

    private static final int START_TIMEOUT_MILLIS = 60_000;
    private static final String LOOP_NAME = "real-cluster";

    private final List<Process> processes = new ArrayList<>();
    private final List<Path> directories = new ArrayList<>();
    private final List<Endpoint> nodes = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();

    public static RealCluster start(int masterCount) {
        var program = ExternalTools.require("redis-server");
        var cluster = new RealCluster();
        try {
            for (int i = 0; i < masterCount; i++) cluster.start(program);
            cluster.formCluster();
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw new IllegalStateException("no cluster came about", e);
        }
        return cluster;
    }

    public List<Endpoint> nodes() {
        return List.copyOf(nodes);
    }

    /// Sends a command to the node with the given zero-based index and returns its reply.
    public Reply call(int node, String... args) {
        return connections.get(node).send(args).toCompletableFuture().join();
    }

    public String id(int node) {
        return call(node, "CLUSTER", "MYID").text();
    }

    /// Returns the index of the node that was assigned the slot when the cluster was created.
    public int ownerIndex(int slot) {
        return slot * nodes.size() / 16384;
    }

    @Override
    public void close() {
        for (var connection : connections) connection.close();
        NettyLoop.close(LOOP_NAME);
        for (var process : processes) process.destroyForcibly();
        try {
            for (var process : processes) process.waitFor();
            for (var directory : directories) deleteRecursively(directory);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(Path program) throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("real-cluster");
        directories.add(directory);
        int port = FreePorts.reserve();
        var process =
                new ProcessBuilder(
                                program.toString(),
                                "--port",
                                Integer.toString(port),
                                "--cluster-port",
                                Integer.toString(FreePorts.reserve()),
                                "--bind",
                                "127.0.0.1",
                                "--save",
                                "",
                                "--appendonly",
                                "no",
                                "--dir",
                                directory.toString(),
                                "--cluster-enabled",
                                "yes",
                                "--cluster-node-timeout",
                                "5000")
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        processes.add(process);
        var endpoint = new Endpoint("127.0.0.1", port);
        nodes.add(endpoint);
        connections.add(connect(endpoint, process, directory));
    }

    private static Connection connect(Endpoint endpoint, Process process, Path directory)
            throws IOException, InterruptedException {
        for (int waitedMillis = 0; waitedMillis < START_TIMEOUT_MILLIS; waitedMillis += 20) {
            try {
                return Connection.open(
                                endpoint, ConnectionSettings.DEFAULT, NettyLoop.ports(LOOP_NAME))
                        .toCompletableFuture()
                        .join();
            } catch (CompletionException _) {
                if (process.waitFor(20, TimeUnit.MILLISECONDS)) break;
            }
        }
        throw new IOException(Files.readString(directory.resolve("log")));
    }

    /// Assigns the slots, introduces the nodes, and waits until they all agree.
    private void formCluster() throws InterruptedException {
        int count = nodes.size();
        for (int i = 0; i < count; i++) {
            int first = firstSlot(i);
            int last = firstSlot(i + 1) - 1;
            call(i, "CLUSTER", "ADDSLOTSRANGE", "" + first, "" + last);
            call(i, "CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
        }
        for (int i = 1; i < count; i++) {
            var busPort = busPort(i);
            call(0, "CLUSTER", "MEET", "127.0.0.1", "" + nodes.get(i).port(), busPort);
        }
        for (int waitedMillis = 0; waitedMillis < START_TIMEOUT_MILLIS; waitedMillis += 50) {
            if (hasConverged()) return;
            processes.getFirst().waitFor(50, TimeUnit.MILLISECONDS);
        }
        throw new IllegalStateException(call(0, "CLUSTER", "NODES").text());
    }

    private String busPort(int node) {
        var nodesOutput = call(node, "CLUSTER", "NODES").text();
        var rest = nodesOutput.substring(nodesOutput.indexOf('@') + 1);
        return rest.replaceFirst("(?s)[^0-9].*", "");
    }

    private boolean hasConverged() {
        for (int i = 0; i < nodes.size(); i++) {
            var info = call(i, "CLUSTER", "INFO").text();
            if (!info.contains("cluster_state:ok")) return false;
            if (!info.contains("cluster_known_nodes:" + nodes.size())) return false;
        }
        return true;
    }

    /// Returns a node's first slot: the inverse of [#ownerIndex].
    private int firstSlot(int node) {
        return (node * 16384 + nodes.size() - 1) / nodes.size();
    }

    private static void deleteRecursively(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted((x, y) -> y.compareTo(x)).toList()) Files.delete(file);
        }
    }
}
