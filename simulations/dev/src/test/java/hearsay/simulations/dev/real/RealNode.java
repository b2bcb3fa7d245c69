package hearsay.simulations.dev.real;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.host.FreePorts;
import hearsay.node.host.NodeHost;
import hearsay.node.host.StartupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A restartable node in this JVM, with its own directory.
final class RealNode implements AutoCloseable {

    /// Directives for a cluster node with fast failure detection and no delay before a full sync.
    static final List<String> CLUSTER_DIRECTIVES =
            List.of(
                    "--cluster-enabled yes",
                    "--cluster-node-timeout 2000",
                    "--repl-diskless-sync-delay 0");

    private final String host;
    private final int port;
    private final Path directory;
    private final List<String> directives;
    private NodeHost nodeHost;

    private RealNode(String host, int port, Path directory, List<String> directives)
            throws StartupException {
        this.host = host;
        this.port = port;
        this.directory = directory;
        this.directives = directives;
        this.nodeHost = NodeHost.start(List.of(loadConfig(host, port, directory, directives)));
    }

    /// Starts a node on 127.0.0.1.
    ///
    /// @param directives in command-line form, one per string: `--cluster-enabled yes`
    static RealNode start(String... directives) throws StartupException {
        return startAt("127.0.0.1", FreePorts.reserveWithBuses(), directives);
    }

    static RealNode startAt(String host, int port, String... directives) throws StartupException {
        return new RealNode(host, port, createTempDirectory(), List.of(directives));
    }

    /// Starts a cluster node on 127.0.0.1.
    static RealNode startClustered() throws StartupException {
        return startClusteredAt("127.0.0.1", FreePorts.reserveWithBuses());
    }

    static RealNode startClusteredAt(String host, int port) throws StartupException {
        return startAt(host, port, CLUSTER_DIRECTIVES.toArray(String[]::new));
    }

    static LoadedConfig loadConfig(String host, int port, Path directory, List<String> directives) {
        var args = new ArrayList<String>();
        args.addAll(List.of("--port", Integer.toString(port), "--bind", host));
        args.addAll(List.of("--dir", directory.toString(), "--loglevel", "warning"));
        for (var directive : directives) args.addAll(List.of(directive.split(" ")));
        return RedisConf.read(
                CommandLine.parse(args), new DiskConfigFiles(Path.of(""), System.in), _ -> true);
    }

    static Path createTempDirectory() {
        try {
            return Files.createTempDirectory("hearsay-node");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String host() {
        return host;
    }

    int port() {
        return port;
    }

    Path directory() {
        return directory;
    }

    NodeHost nodeHost() {
        return nodeHost;
    }

    BlockingClient connect() throws Exception {
        return BlockingClient.to(host, port);
    }

    /// Sends one command on a new connection.
    String call(String command) throws Exception {
        try (var client = connect()) {
            return client.callForText(command);
        }
    }

    /// Returns a field of `INFO` or `CLUSTER INFO`.
    String field(String command, String name) throws Exception {
        try (var client = connect()) {
            return String.valueOf(client.callForFields(command).get(name));
        }
    }

    void stop() {
        nodeHost.stop();
    }

    /// Starts the node again with the same directory and port.
    void restart() throws StartupException {
        nodeHost = NodeHost.start(List.of(loadConfig(host, port, directory, directives)));
    }

    @Override
    public void close() {
        nodeHost.stop();
        deleteRecursively(directory);
    }

    static void deleteRecursively(Path directory) {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
