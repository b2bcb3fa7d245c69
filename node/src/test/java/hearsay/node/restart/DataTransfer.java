package hearsay.node.restart;

import static hearsay.node.DifferentialServers.awaitCondition;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.restart.DrawnConfiguration.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Sends drawn writes along the route of a [DrawnConfiguration], on one kind of server.
final class DataTransfer {

    // Each server has these ports after its own.
    private static final int TLS_PORT = 1;
    private static final int SPARE_PORT = 2;
    private static final int CLOSED_PORT = 3;
    private static final int PORTS_PER_SERVER = 4;

    static final int PORT_COUNT = 2 * PORTS_PER_SERVER;

    private static final Pattern KEY = Pattern.compile("\\{key\\d+}[:a-z]*");
    private static final Pattern FUNCTION = Pattern.compile("call\\d+");

    private final DrawnConfiguration drawn;
    private final DrawnWrites writes;
    private final Path certificates;

    DataTransfer(long seed, Path certificates) {
        drawn = DrawnConfiguration.of(seed);
        writes = new DrawnWrites(seed, drawn.isCluster());
        this.certificates = certificates;
    }

    /// Returns the keys and functions that have arrived unchanged.
    Set<String> run(
            BiFunction<Integer, Path, RestartableServer> kind, int firstPort, Path directory)
            throws Exception {
        try (var writer = kind.apply(firstPort, directory.resolve("w"));
                var replica = kind.apply(firstPort + PORTS_PER_SERVER, directory.resolve("r"))) {
            start(writer, drawn.writer());
            makeWritable(writer);
            write(writer);
            if (drawn.route() == Route.REWRITTEN_AOF) writer.call("BGREWRITEAOF");
            if (drawn.route().hasReplica()) {
                start(replica, replicaDirectives(writer));
                awaitCondition(() -> replica.info("master_link_status").equals("up"));
            }
            write(writer);
            Map<String, String> written = read(writer);
            var reader = drawn.route().hasReplica() ? catchUp(replica, writer) : restart(writer);
            written.entrySet().retainAll(read(reader).entrySet());
            return written.keySet();
        }
    }

    private RestartableServer restart(RestartableServer server) throws Exception {
        if (drawn.route() == Route.REWRITTEN_AOF) awaitRewrite(server);
        server.stop(drawn.route() == Route.RDB ? "SAVE" : "NOSAVE");
        start(server, drawn.reader());
        return server;
    }

    private RestartableServer catchUp(RestartableServer replica, RestartableServer master)
            throws Exception {
        awaitCondition(
                () -> replica.info("slave_repl_offset").equals(master.info("master_repl_offset")));
        if (drawn.route() == Route.RESTARTED_REPLICA) {
            awaitRewrite(replica);
            replica.stop("NOSAVE");
            master.stop("NOSAVE");
            start(replica, replicaDirectives(master));
        }
        return replica;
    }

    private static void awaitRewrite(RestartableServer server) throws Exception {
        awaitCondition(() ->
                server.info("aof_rewrite_scheduled").equals("0")
                        && server.info("aof_rewrite_in_progress").equals("0"));
    }

    private Map<String, String> replicaDirectives(RestartableServer master) {
        var directives = new LinkedHashMap<>(drawn.reader());
        boolean usesTls = "yes".equals(directives.get("tls-replication"));
        directives.put("replicaof", "127.0.0.1 " + (master.port + (usesTls ? TLS_PORT : 0)));
        return directives;
    }

    private void start(RestartableServer server, Map<String, String> directives) throws Exception {
        Files.createDirectories(server.directory);
        Files.writeString(server.directory.resolve("empty"), "");
        var arguments = new ArrayList<String>();
        directives.forEach((name, value) -> {
            arguments.add("--" + name);
            for (var word : value.split(" ", -1)) arguments.add(expand(word, server));
        });
        server.start(arguments);
    }

    private String expand(String word, RestartableServer server) {
        return word.replace("\"\"", "")
                .replace("{port}", "" + server.port)
                .replace("{tls-port}", "" + (server.port + TLS_PORT))
                .replace("{spare-port}", "" + (server.port + SPARE_PORT))
                .replace("{closed-port}", "" + (server.port + CLOSED_PORT))
                .replace("{dir}", server.directory.toString())
                .replace("{certificates}", certificates.toString());
    }

    private void makeWritable(RestartableServer server) throws Exception {
        server.call(drawn.isCluster() ? "CLUSTER ADDSLOTSRANGE 0 16383" : "REPLICAOF NO ONE");
        makeReadable(server);
        server.call("CONFIG SET min-replicas-to-write 0 maxmemory 0");
    }

    private void makeReadable(RestartableServer server) throws Exception {
        server.call("CONFIG SET replica-serve-stale-data yes");
        if (drawn.isCluster())
            awaitCondition(() -> server.call("CLUSTER INFO").contains("cluster_state:ok"));
    }

    private void write(RestartableServer server) throws Exception {
        for (var command : writes.next()) call(server, command);
    }

    private Map<String, String> read(RestartableServer server) throws Exception {
        makeReadable(server);
        var data = new TreeMap<String, String>();
        for (int database = 0;
                database < (drawn.isCluster() ? 1 : DrawnWrites.DATABASES);
                database++) {
            call(server, "SELECT " + database);
            for (var key : find(KEY, call(server, "KEYS *")))
                data.put(database + "/" + key, describe(server, key));
        }
        for (var name : find(FUNCTION, call(server, "FUNCTION LIST")))
            data.put(name, call(server, "FUNCTION LIST WITHCODE LIBRARYNAME " + name));
        return data;
    }

    private static String describe(RestartableServer server, String key) throws Exception {
        // The digest omits the time of expiry and consumer groups. Most keys have no group.
        return call(server, "DEBUG DIGEST-VALUE " + key)
                + call(server, "PEXPIRETIME " + key)
                + server.call("XPENDING " + key + " g");
    }

    private static String call(RestartableServer server, String command) throws Exception {
        String reply = server.call(command);
        assertThat(reply).as(command).doesNotContain("(error)");
        return reply;
    }

    private static List<String> find(Pattern pattern, String reply) {
        return pattern.matcher(reply).results().map(MatchResult::group).toList();
    }
}
