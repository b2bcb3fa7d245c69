package hearsay.simulations.launcher.deployment.config;

import hearsay.simulations.launcher.deployment.config.Login.Access;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the settings that defeat replication or a failover, wherever the servers run. Failovers
/// swap the roles, so every server must work as a master and as a replica.
public final class ConfigRules {

    private static final List<String> REPLICATION_COMMANDS = List.of("ping", "replconf", "psync");

    /// Commands that a master writes into its replication stream and its AOF under these names.
    private static final List<String> PROPAGATED_COMMANDS =
            List.of("select", "multi", "exec", "del", "unlink", "set", "pexpireat");

    /// A Sentinel promotes with one transaction, which the server aborts if it lacks any of its
    /// commands.
    private static final List<String> SENTINEL_COMMANDS =
            List.of(
                    "ping",
                    "info",
                    "publish",
                    "subscribe",
                    "multi",
                    "slaveof",
                    "config|rewrite",
                    "client|kill",
                    "exec");

    /// The connections of probes, hooks and a few clients.
    private static final int SPARE_CONNECTIONS = 16;

    /// Members check their peers every 100 ms. A trial's machines are punctual, so it may not show
    /// what a timeout of that order does.
    private static final long MIN_TIMEOUT_MILLIS = 300;

    /// Every pair of configurations is checked, and a deployment has few distinct ones.
    private static final int MAX_CONFIGURATIONS = 100;

    private final List<Configuration> servers;
    private final int memberCount;
    private final boolean areLinksUp;
    private final Set<Flaw> flaws = new LinkedHashSet<>();

    /// @param areLinksUp true if all replicas are known to be connected, which shows that
    ///   credentials work even where the input hides them
    public ConfigRules(List<Configuration> servers, int memberCount, boolean areLinksUp) {
        this.servers = servers.stream().map(Configuration::withoutIdentity).distinct().toList();
        this.memberCount = memberCount;
        this.areLinksUp = areLinksUp;
    }

    /// Returns the commands that members send each other, which must not be renamed.
    public static List<String> neededCommands(boolean isCluster) {
        return Stream.of(
                        REPLICATION_COMMANDS,
                        PROPAGATED_COMMANDS,
                        isCluster ? List.<String>of() : SENTINEL_COMMANDS)
                .flatMap(List::stream)
                .map(command -> command.split("\\|", 2)[0])
                .distinct()
                .toList();
    }

    public List<Flaw> ofCluster() {
        checkServers();
        servers.forEach(this::checkClusterNode);
        return List.copyOf(flaws);
    }

    /// @param sentinels the configurations of the Sentinels; empty if there are none
    /// @param master the name under which they monitor the servers, if it is known
    public List<Flaw> ofGroup(List<Configuration> sentinels, Optional<String> master) {
        checkServers();
        for (Configuration sentinel : sentinels) {
            for (Configuration server : servers) checkMonitoring(sentinel, server, master);
            for (Configuration peer : sentinels) checkPeers(sentinel, peer);
        }
        return List.copyOf(flaws);
    }

    private void checkServers() {
        if (servers.size() > MAX_CONFIGURATIONS)
            add(
                    false,
                    "the servers have more than %s different configurations, which are not all compared. Make them agree.",
                    MAX_CONFIGURATIONS);
        for (Configuration server : servers) {
            checkRenames(server);
            checkLimits(server);
            servers.stream()
                    .limit(MAX_CONFIGURATIONS)
                    .forEach(master -> checkReplication(server, master));
        }
    }

    private void checkRenames(Configuration server) {
        for (String command : server.renames().keySet()) {
            boolean isLogin = command.equals("auth") && server.values().containsKey("masterauth");
            if (REPLICATION_COMMANDS.contains(command) || isLogin)
                add(
                        !command.equals("psync") || server.renames().containsKey("sync"),
                        "a rename-command line removes %s, which a replica needs to follow its master. Remove that line.",
                        upper(command));
            else if (PROPAGATED_COMMANDS.contains(command))
                add(
                        false,
                        "a rename-command line removes %s, which a master sends to its replicas and writes to its AOF. Remove that line.",
                        upper(command));
        }
    }

    private void checkLimits(Configuration server) {
        long timeout = server.getLong("repl-timeout", 60);
        long period = server.getLong("repl-ping-replica-period", 10);
        if (timeout <= period)
            add(
                    false,
                    "the repl-timeout of %s is not above repl-ping-replica-period %s, so replicas drop their link whenever the master is idle. Raise repl-timeout.",
                    timeout,
                    period);
        long maxMemory = server.getLong("maxmemory", 0);
        if (maxMemory > 0 && maxMemory <= server.getLong("repl-backlog-size", 1 << 20))
            add(
                    false,
                    "the maxmemory of %s bytes is not above repl-backlog-size, which counts toward it, so a master has no room for data. Raise maxmemory.",
                    maxMemory);
        // Each other member has two connections: both directions of the bus, or a Sentinel's two.
        long needed = 2L * memberCount + SPARE_CONNECTIONS;
        long maxClients = server.getLong("maxclients", Long.MAX_VALUE);
        if (maxClients < needed)
            add(
                    false,
                    "with maxclients %s, a server may have no connection left for a replica or a failover, because the other members count too. Raise it well above %s.",
                    maxClients,
                    needed);
    }

    private void checkReplication(Configuration replica, Configuration master) {
        Login login = Login.ofReplica(replica);
        Access access = login.replicatesFrom(master);
        if (access == Access.DENIED || (access == Access.UNKNOWN && !areLinksUp)) {
            // If only one direction fails, it may be the one that the next failover needs.
            boolean isCertain =
                    access == Access.DENIED
                            && Login.ofReplica(master).replicatesFrom(replica) == Access.DENIED
                            && (replica.isComplete() || !login.password().isEmpty());
            add(
                    isCertain,
                    "%s. Give every server the same requirepass and masterauth, or a masteruser that may run PSYNC and REPLCONF.",
                    isCertain
                            ? "a replica cannot log in to its master, because masterauth and masteruser do not match the master's requirepass and users"
                            : "the input does not show that each server, as a replica, can log in to each other with its masterauth and masteruser");
        }
        boolean usesTls = replica.get("tls-replication", "no").equals("yes");
        if (usesTls
                && !master.values().containsKey("tls-port")
                && (master.isComplete() || !areLinksUp))
            add(
                    master.isComplete(),
                    "with tls-replication yes, a master needs a tls-port, but %s none.",
                    master.isComplete() ? "has" : "the input shows");
        if (!usesTls && replica.isComplete() && master.get("port", "").equals("0"))
            add(true, "with port 0, a replica reaches its master only with tls-replication yes.");
    }

    private void checkClusterNode(Configuration server) {
        if (server.renames().containsKey("cluster"))
            add(
                    false,
                    "a rename-command line removes CLUSTER, with which clients find a new master and a master hands over. Remove that line.");
        long nodeTimeout = server.getLong("cluster-node-timeout", Long.MAX_VALUE);
        if (nodeTimeout < MIN_TIMEOUT_MILLIS)
            add(
                    false,
                    "with cluster-node-timeout %s, the delays of a real machine make healthy nodes fail, and elections expire. Raise it to at least %s.",
                    nodeTimeout,
                    MIN_TIMEOUT_MILLIS);
        String endpoint = server.get("cluster-preferred-endpoint-type", "ip");
        if (endpoint.equals("hostname")
                && server.isComplete()
                && !server.values().containsKey("cluster-announce-hostname"))
            add(
                    true,
                    "with cluster-preferred-endpoint-type hostname and no cluster-announce-hostname, clients are redirected to '?'. Set one.");
        if (endpoint.equals("unknown-endpoint"))
            add(
                    false,
                    "with cluster-preferred-endpoint-type unknown-endpoint, clients find a new master only through a proxy, which is not reviewed.");
    }

    private void checkMonitoring(
            Configuration sentinel, Configuration server, Optional<String> master) {
        for (String needed : SENTINEL_COMMANDS) {
            String command = needed.split("\\|", 2)[0];
            String actual = server.renames().getOrDefault(command, command);
            String sent = nameSent(sentinel, command, master);
            if (actual.equals(sent)) continue;
            boolean isShown = sentinel.isComplete() || !sentinel.sentinel().isEmpty();
            if (actual.equals(command))
                add(
                        false,
                        "a sentinel rename-command line gives %s a name that the servers do not show. Rename it on both sides, or on neither.",
                        upper(command));
            else
                add(
                        actual.isEmpty() || isShown,
                        "a rename-command line removes %s, without which Sentinels cannot promote a replica. Remove that line, or give the command a name and add it with sentinel rename-command.",
                        upper(command));
        }
        if (server.get("replica-read-only", "yes").equals("no"))
            add(
                    false,
                    "with replica-read-only no, a replaced master keeps accepting writes, which are lost. Set it to yes.");
        if (server.get("replica-announced", "yes").equals("no"))
            add(
                    false,
                    "with replica-announced no, Sentinels do not list a replica that they may still promote. Set it to yes.");
        if (!sentinel.isComplete() && sentinel.sentinel().isEmpty()) return;
        sentinel.sentinelOption("down-after-milliseconds", master)
                .filter(millis ->
                        millis.matches("\\d{1,9}") && Long.parseLong(millis) < MIN_TIMEOUT_MILLIS)
                .ifPresent(millis ->
                        add(
                                false,
                                "with down-after-milliseconds %s, the delays of a real machine make healthy servers count as down. Raise it to at least %s.",
                                millis,
                                MIN_TIMEOUT_MILLIS));
        var login =
                new Login(
                        sentinel.sentinelOption("auth-user", master).orElse(""),
                        sentinel.sentinelOption("auth-pass", master).orElse(""));
        Access access = login.mayRun(server, SENTINEL_COMMANDS).and(login.maySendHello(server));
        if (access == Access.GRANTED) return;
        boolean isCertain =
                access == Access.DENIED && (sentinel.isComplete() || !login.password().isEmpty());
        add(
                isCertain,
                "%s. Make sentinel auth-pass and auth-user match the servers' requirepass and users.",
                isCertain
                        ? "the Sentinels cannot log in to the servers, or may not promote a replica"
                        : "the input does not show that the Sentinels can log in to the servers and promote a replica");
    }

    private static String nameSent(
            Configuration sentinel, String command, Optional<String> master) {
        return sentinel.sentinelLines("rename-command").stream()
                .filter(line -> line.size() == 3 && line.get(1).equalsIgnoreCase(command))
                .filter(line -> master.map(line.getFirst()::equals).orElse(true))
                .map(line -> line.getLast().toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse(command);
    }

    /// Without `sentinel-pass`, a Sentinel logs in to the others with its own `requirepass`.
    private void checkPeers(Configuration sentinel, Configuration peer) {
        var login =
                sentinel.sentinelOption("sentinel-pass", Optional.empty())
                        .map(password ->
                                new Login(
                                        sentinel.sentinelOption("sentinel-user", Optional.empty())
                                                .orElse(""),
                                        password))
                        .orElse(new Login("", sentinel.get("requirepass", "")));
        Access access = login.mayRun(peer, List.of("ping", "sentinel|is-master-down-by-addr"));
        if (access != Access.GRANTED && !sentinel.equals(Configuration.UNKNOWN))
            add(
                    access == Access.DENIED
                            && (sentinel.isComplete() || !login.password().isEmpty()),
                    "the Sentinels %s log in to each other, which they need to vote. Give all the same requirepass, or a sentinel-user and sentinel-pass that they accept.",
                    access == Access.DENIED ? "cannot" : "may be unable to");
    }

    private static String upper(String command) {
        return command.toUpperCase(Locale.ROOT);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation would add a dependency.
    private void add(boolean isCertain, String format, Object... arguments) {
        flaws.add(new Flaw(isCertain, format.formatted(arguments)));
    }
}
