package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.serve.real.RealHosting;
import hearsay.simulations.testkit.group.Groups;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// A validated request for a group.
///
/// @param server the real server, which has its own version; empty for our nodes
///
/// @param config redis.conf lines for every node except Sentinels
/// @param users ACL users, in `ACL SETUSER` syntax
/// @param commandLogCapacity 0 to keep no command log
record GroupSpec(
        Topology topology,
        String masterName,
        String oldConnections,
        ServerVersion version,
        Optional<RealHosting> server,
        List<String> config,
        List<String> users,
        boolean tls,
        int commandLogCapacity) {

    /// Room for 59 Sentinels with a master and a replica.
    static final int MAX_NODES = 61;

    static final int DEFAULT_LOG_CAPACITY = 100_000;
    static final int MAX_LOG_CAPACITY = 1_000_000;

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    /// Heartbeats grow with the square of the number of nodes. With more than this many, a short
    /// timeout makes nodes on a busy machine suspect each other.
    private static final int MAX_NODES_FOR_SHORT_TIMEOUT = 30;

    private static final Duration LARGE_GROUP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    /// Directives that define the topology and the addresses, or refer to the outside.
    private static final List<String> RESERVED_DIRECTIVES =
            List.of(
                    "bind",
                    "cluster-config-file",
                    "cluster-enabled",
                    "cluster-port",
                    "daemonize",
                    "dir",
                    "hearsay-version",
                    "include",
                    "port",
                    "replicaof",
                    "slaveof",
                    "tls-port",
                    "unixsocket");

    /// Returns the name of the topology in the HTTP API.
    String type() {
        return topology.kind() == Topology.Kind.STANDALONE
                ? "single"
                : topology.kind().name().toLowerCase(Locale.ROOT);
    }

    boolean hasSentinels() {
        return topology.sentinels() > 0;
    }

    /// @throws ApiException if a field is invalid
    static GroupSpec parse(Fields fields, Function<String, RealHosting> findServer) {
        Topology topology = parseTopology(fields, DEFAULT_TIMEOUT);
        if (topology.nodeCount() > MAX_NODES_FOR_SHORT_TIMEOUT)
            topology = parseTopology(fields, LARGE_GROUP_TIMEOUT);
        var spec =
                new GroupSpec(
                        topology,
                        topology.sentinels() > 0 ? parseMasterName(fields) : "none",
                        topology.kind() == Topology.Kind.MANAGED
                                ? parseOldConnections(fields)
                                : "close",
                        parseVersion(fields),
                        parseServer(fields, findServer),
                        parseConfig(fields),
                        parseLines(fields, "users", "app on >secret ~* +@all"),
                        fields.flag("tls", false),
                        fields.integer("commandLog", DEFAULT_LOG_CAPACITY, 0, MAX_LOG_CAPACITY));
        fields.rejectUnknown();
        if (spec.tls && spec.server.isPresent())
            throw ApiException.invalid(
                    "tls",
                    "does not work with a real server, because the proxy must read the commands; expected server 'model'");
        if (topology.nodeCount() > MAX_NODES)
            throw ApiException.invalid(
                    "replicas",
                    "expected at most %s nodes in a group, but this one would have %s"
                            .formatted(MAX_NODES, topology.nodeCount()));
        return spec;
    }

    private static Topology parseTopology(Fields fields, Duration defaultTimeout) {
        return switch (fields.choice("type", List.of("single", "cluster", "sentinel", "managed"))) {
            case "single" -> Topology.standalone(0);
            case "cluster" ->
                    Topology.cluster(
                            fields.integer("masters", 3, 1, MAX_NODES),
                            fields.integer("replicas", 1, 0, MAX_NODES - 1),
                            fields.duration("nodeTimeout", MAX_TIMEOUT).orElse(defaultTimeout));
            case "sentinel" ->
                    Topology.sentinel(
                            fields.integer("replicas", 2, 0, MAX_NODES - 1),
                            fields.integer("sentinels", 3, 1, MAX_NODES - 1),
                            fields.duration("downAfter", MAX_TIMEOUT).orElse(defaultTimeout));
            default ->
                    Topology.managed(
                            fields.integer("replicas", 1, 1, MAX_NODES - 1),
                            fields.duration("downAfter", MAX_TIMEOUT).orElse(defaultTimeout));
        };
    }

    private static String parseOldConnections(Fields fields) {
        return fields.text("oldConnections").isEmpty()
                ? "close"
                : fields.choice(
                        "oldConnections", List.of("close", "readonly", "silent", "dropped"));
    }

    private static String parseMasterName(Fields fields) {
        String name = fields.text("masterName").orElse("mymaster");
        if (name.matches("[A-Za-z0-9._-]{1,100}")) return name;
        throw Fields.mismatch("masterName", "1 to 100 letters, digits, '.', '-' or '_'", name);
    }

    private static ServerVersion parseVersion(Fields fields) {
        if (fields.text("version").isEmpty()) return ServerVersion.DEFAULT;
        String id = fields.choice("version", ServerVersion.ids());
        return ServerVersion.fromId(id).orElseThrow();
    }

    private static Optional<RealHosting> parseServer(
            Fields fields, Function<String, RealHosting> findServer) {
        return fields.text("server")
                .or(() -> Optional.ofNullable(System.getenv("HEARSAY_SERVER")))
                .map(String::strip)
                .filter(name -> !name.isEmpty() && !name.equals("model"))
                .map(name -> ApiException.validate("server", () -> findServer.apply(name)));
    }

    /// Returns the version that the nodes emulate, or the real server's release.
    String versionName() {
        return server.map(real ->
                        (real.release().isValkey() ? "valkey-" : "redis-")
                                + real.release().number())
                .orElse(version.id());
    }

    /// Returns whether the test asks for a module that the nodes ignore.
    boolean ignoresModule() {
        return server.isEmpty()
                && config.stream().anyMatch(line -> line.matches("(?i)\\s*loadmodule\\s.*"));
    }

    private static List<String> parseConfig(Fields fields) {
        List<String> lines = parseLines(fields, "config", "maxmemory 10mb");
        for (String line : lines) {
            List<String> words = ConfigTokenizer.split(line.strip());
            if (words == null || words.isEmpty())
                throw Fields.mismatch("config", "a line with balanced quotes", line);
            if (RESERVED_DIRECTIVES.contains(words.getFirst().toLowerCase(Locale.ROOT)))
                throw Fields.mismatch(
                        "config",
                        "none of the reserved directives " + String.join(", ", RESERVED_DIRECTIVES),
                        line);
        }
        return lines;
    }

    /// Returns the lines as byte strings, which is how nodes hold their configuration.
    private static List<String> parseLines(Fields fields, String name, String example) {
        var lines = new ArrayList<String>();
        for (String line : fields.texts(name)) {
            if (line.isBlank() || line.contains("\n") || line.contains("\r"))
                throw Fields.mismatch(name, "one line per element, as in '" + example + "'", line);
            lines.add(new String(line.getBytes(UTF_8), StandardCharsets.ISO_8859_1));
        }
        return List.copyOf(lines);
    }

    /// Starts the nodes, and returns when all slots are served and all replicas are in sync.
    ///
    /// @throws ApiException if the nodes reject the configuration
    NodeGroup start(Hosting hosting) {
        var lines = new ArrayList<>(config);
        if (server.isEmpty()) lines.add("hearsay-version " + version.id());
        var certificate =
                tls
                        ? new Hosting.ShownCertificate(
                                List.of("localhost", "127.0.0.1"), false, false)
                        : null;
        var common = new Hosting.Common(lines, 0, 0, users, certificate);
        try {
            return Groups.start(
                    server.isPresent() ? server.get() : hosting,
                    topology,
                    masterName,
                    oldConnections,
                    common);
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof ConfigException cause) throw rejected(cause.text());
            throw e;
        }
    }

    /// Reports Redis' message without its banner and line number, which refer to a generated file.
    private static ApiException rejected(String message) {
        int quote = message.indexOf(">>> ");
        String reason =
                (quote < 0 ? message : message.substring(quote + 4))
                        .replaceFirst("\\s*\\(line [0-9]+ of .*\\)", "")
                        .strip();
        boolean isUser =
                reason.startsWith("'user ") || reason.matches("(?s).*(user declaration|ACL).*");
        return ApiException.invalid(isUser ? "users" : "config", reason.replace("\n", ": "));
    }
}
