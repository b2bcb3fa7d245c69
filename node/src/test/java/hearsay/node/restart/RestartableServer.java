package hearsay.node.restart;

import hearsay.node.DifferentialServers;
import hearsay.node.DifferentialServers.ServerClients;
import hearsay.node.RealRedis;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.host.NodeHost;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A server that is repeatedly started and stopped on the same port and directory: a Hearsay node
/// in this JVM, or a redis-server.
abstract class RestartableServer implements AutoCloseable {

    final int port;
    final Path directory;
    private @Nullable ServerClients clients;

    /// The first command of each connection.
    private String login = "PING";

    private RestartableServer(int port, Path directory) {
        this.port = port;
        this.directory = directory;
    }

    static RestartableServer hearsay(int port, Path directory) {
        return new HearsayServer(port, directory);
    }

    static RestartableServer redis(int port, Path directory) {
        return new RedisServer(port, directory);
    }

    abstract void run(List<String> commandLine) throws Exception;

    /// Returns whether the server exits within half a second.
    abstract boolean awaitExit() throws Exception;

    boolean isRunning() {
        return clients != null;
    }

    /// Starts the server and returns once its data is loaded.
    void start(List<String> directives) throws Exception {
        var args = new ArrayList<>(List.of("--port", "" + port, "--bind", "127.0.0.1"));
        args.addAll(List.of("--dir", directory.toString()));
        args.addAll(directives);
        run(args);
        DifferentialServers.awaitCondition(this::isListening);
        clients = new ServerClients(port);
        int password = directives.indexOf("--requirepass") + 1;
        login = password == 0 ? "PING" : "AUTH " + directives.get(password);
        for (var client : List.of("A", "INFO")) clients.call(client, login);
        DifferentialServers.awaitCondition(() -> info("loading").equals("0"));
    }

    private boolean isListening() throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException _) {
            return false;
        }
    }

    /// Sends SHUTDOWN until the server exits. The server rejects it while writing the first AOF
    /// base.
    ///
    /// @param saveMode `SAVE` or `NOSAVE`
    void stop(String saveMode) throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var shutdownCommand =
                    (login + "\r\nSHUTDOWN " + saveMode + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII);
            do {
                socket.getOutputStream().write(shutdownCommand);
            } while (!awaitExit());
        }
        Objects.requireNonNull(clients).close();
        clients = null;
    }

    String call(String line) throws IOException {
        return Objects.requireNonNull(clients, "it is off").call("A", line);
    }

    /// Returns a field of INFO.
    String info(String field) throws IOException {
        return Objects.requireNonNull(clients, "it is off").info(field);
    }

    @Override
    public void close() throws Exception {
        if (isRunning()) stop("NOSAVE");
    }

    private static final class HearsayServer extends RestartableServer {

        private @Nullable NodeHost host;

        HearsayServer(int port, Path directory) {
            super(port, directory);
        }

        @Override
        void run(List<String> commandLine) throws Exception {
            var table = Commands.table();
            var config =
                    RedisConf.read(
                            CommandLine.parse(commandLine),
                            new DiskConfigFiles(directory, System.in),
                            name -> table.find(name) != null);
            host = NodeHost.start(List.of(config));
        }

        @Override
        boolean awaitExit() throws Exception {
            var runningHost = Objects.requireNonNull(host);
            try {
                runningHost.nodes().getFirst().terminated().get(500, TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                return false;
            }
            runningHost.stop();
            return true;
        }
    }

    private static final class RedisServer extends RestartableServer {

        private @Nullable Process process;

        RedisServer(int port, Path directory) {
            super(port, directory);
        }

        @Override
        void run(List<String> commandLine) throws IOException {
            var command = new ArrayList<>(List.of(RealRedis.programOrSkip().toString()));
            command.addAll(commandLine);
            process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(
                                    ProcessBuilder.Redirect.appendTo(
                                            directory.resolve("log").toFile()))
                            .start();
        }

        @Override
        boolean awaitExit() throws InterruptedException {
            return Objects.requireNonNull(process).waitFor(500, TimeUnit.MILLISECONDS);
        }

        @Override
        public void close() throws Exception {
            super.close();
            if (process != null) process.destroyForcibly();
        }
    }
}
