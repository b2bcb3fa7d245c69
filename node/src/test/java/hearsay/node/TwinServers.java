package hearsay.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// A node of ours, and a redis-server, which are started with the same directives and asked the
/// same over TCP, in real time: for what a [TwinConversation] cannot show, because it depends on
/// the time that passes or on how a server was started.
public final class TwinServers {

    private final Path folder;
    private final String[] directives;

    /// @param folder an empty one
    /// @param directives as on the command line
    public TwinServers(Path folder, String... directives) {
        this.folder = folder;
        this.directives = directives;
    }

    /// What must be true of each.
    @FunctionalInterface
    public interface Check {
        void of(Talk talk) throws Exception;
    }

    /// What must be true of two of each.
    @FunctionalInterface
    public interface PairCheck {
        void of(Talk one, Talk other) throws Exception;
    }

    /// Asks until it is true. The limit is that of the test.
    public static void until(Callable<Boolean> isTrue) throws Exception {
        while (!isTrue.call()) Thread.sleep(20);
    }

    /// Checks ours, then Redis' own.
    public void each(Check check) throws Exception {
        try (var ours = ours("ours")) {
            check("our node", ours.port(), check);
        }
        try (var redis = RealRedis.startOrSkip(directives)) {
            check("redis-server " + redis.version(), redis.port(), check);
        }
    }

    /// Checks two of ours that run at the same time, then two of Redis' own.
    public void eachTwo(PairCheck check) throws Exception {
        try (var one = ours("one");
                var other = ours("other")) {
            check("our nodes", one.port(), other.port(), check);
        }
        try (var one = RealRedis.startOrSkip(directives);
                var other = RealRedis.startOrSkip(directives)) {
            check("redis-servers " + one.version(), one.port(), other.port(), check);
        }
    }

    private OurNode ours(String name) throws Exception {
        return new OurNode(Files.createDirectory(folder.resolve(name)), directives);
    }

    private static void check(String name, int one, int other, PairCheck check) throws Exception {
        try (var second = new Talk(other)) {
            check(name, one, first -> check.of(first, second));
        }
    }

    private static void check(String name, int port, Check check) throws Exception {
        try (var talk = new Talk(port)) {
            check.of(talk);
        } catch (AssertionError different) {
            throw new AssertionError(name + ": " + different.getMessage(), different);
        }
    }

    /// Clients of one server, by names.
    public static final class Talk implements AutoCloseable {

        private final int port;
        private final RedisClients clients;

        public Talk(int port) {
            this.port = port;
            clients = new RedisClients(port);
        }

        public int port() {
            return port;
        }

        /// The reply, as redis-cli shows it.
        public String ask(String client, String line) throws IOException {
            clients.ask(client, line);
            return hear(client);
        }

        /// Asks for something that the server cannot answer yet.
        public void await(String client, String line) throws IOException {
            clients.ask(client, line);
            assertStillWaits(client);
        }

        /// The server has gone through its loop, and the client has heard nothing.
        public void assertStillWaits(String client) throws IOException {
            clients.waitUntilServed();
            assertThat(RespText.of(clients.heard(client))).as(client + " waits").isEmpty();
        }

        /// What a client hears next.
        public String hear(String client) throws IOException {
            while (true) {
                clients.waitUntilServed();
                var heard = clients.heard(client);
                if (heard.length > 0) return RespText.of(heard).stripTrailing();
            }
        }

        /// A field of INFO.
        public String info(String field) throws IOException {
            for (var line : ask("INFO", "INFO everything").replace("\\r\\n", "\n").split("\r?\n")) {
                if (line.startsWith(field + ":")) return line.substring(field.length() + 1).strip();
            }
            return "";
        }

        @Override
        public void close() throws IOException {
            clients.close();
        }
    }
}
