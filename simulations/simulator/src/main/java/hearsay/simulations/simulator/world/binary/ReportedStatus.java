package hearsay.simulations.simulator.world.binary;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.observer.status.DetailedStatus;
import hearsay.simulations.observer.status.DetailedStatus.Instances;
import hearsay.simulations.observer.status.KeyspaceInfo;
import hearsay.simulations.observer.status.MonitoredMaster;
import hearsay.simulations.observer.status.ShardList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The status of a real server, from its replies to one round of queries.
public final class ReportedStatus implements DetailedStatus {

    static final String STATS = "INFO stats";
    static final String MEMORY = "INFO memory";

    static final String KEYSPACE = "INFO keyspace";
    private static final String PING = "PING";
    private static final String REPLICATION = "INFO replication";
    private static final String CLIENTS = "INFO clients";
    private static final String CLUSTER_INFO = "CLUSTER INFO";
    private static final String CLUSTER_NODES = "CLUSTER NODES";
    private static final String SENTINEL = "INFO sentinel";
    private static final String MASTER_ADDRESS = "SENTINEL GET-MASTER-ADDR-BY-NAME ";

    private static final String DIGEST = "DEBUG DIGEST";
    private static final String SHARDS = "CLUSTER SHARDS";

    private static final List<String> MEMORY_BESIDES_DATA =
            List.of(
                    "used_memory_startup",
                    "mem_replication_backlog",
                    "mem_clients_slaves",
                    "mem_clients_normal",
                    "mem_cluster_links",
                    "mem_aof_buffer");

    private final Map<String, Reply> replies;
    private final boolean hasSuspects;
    private final long askedNanos;
    private final long keysCountedNanos;

    // Most rounds are never looked at, so replies are parsed on demand.
    private @Nullable Map<String, String> replication;
    private @Nullable ReportedCluster cluster;

    /// @param replies the replies by query
    /// @param previous the last status, whose view of the cluster is reused if it was not asked
    ///   again
    @SuppressWarnings("ReferenceEquality")
    ReportedStatus(Map<String, Reply> replies, @Nullable ReportedStatus previous, long askedNanos) {
        this.askedNanos = askedNanos;
        this.replies = replies;
        keysCountedNanos =
                previous != null && previous.replies.get(KEYSPACE) == replies.get(KEYSPACE)
                        ? previous.keysCountedNanos
                        : askedNanos;
        if (previous != null && previous.replies.get(CLUSTER_NODES) == replies.get(CLUSTER_NODES)) {
            cluster = previous.cluster;
            hasSuspects = previous.hasSuspects;
        } else {
            hasSuspects = text(CLUSTER_NODES).orElse("").contains("fail?");
        }
    }

    /// Asks a server for its detailed status.
    ///
    /// @param masters those that it monitors, if it is a Sentinel
    public static ReportedStatus ask(
            boolean isCluster, List<String> masters, Function<String, Reply> server) {
        Map<String, Reply> replies = new LinkedHashMap<>();
        for (String query : queries(!masters.isEmpty(), isCluster, true, masters))
            replies.put(query, server.apply(query));
        return new ReportedStatus(replies, null, 0);
    }

    static List<String> queriesOf(ServerLaunch launch) {
        return queries(
                launch.isSentinel(),
                launch.directives().isPresent(),
                launch.observation().isDetailed(),
                launch.monitoredMasters());
    }

    private static List<String> queries(
            boolean isSentinel, boolean isCluster, boolean isDetailed, List<String> masters) {
        var queries =
                new ArrayList<>(
                        isSentinel ? List.of(SENTINEL) : List.of(PING, REPLICATION, KEYSPACE));
        if (isCluster) queries.addAll(List.of(CLUSTER_INFO, CLUSTER_NODES));
        if (isDetailed) queries.add(CLIENTS);
        for (String master : masters) {
            queries.add(MASTER_ADDRESS + master);
            if (isDetailed)
                for (var instances : Instances.values()) queries.add(instances.query(master));
        }
        return queries;
    }

    /// Returns the queries that are too slow for every round, and are sent at the end of a run.
    static List<String> finalQueriesOf(ServerLaunch launch) {
        return Stream.concat(Stream.of(DIGEST), shardQueriesOf(launch).stream()).toList();
    }

    static List<String> shardQueriesOf(ServerLaunch launch) {
        boolean hasShards =
                launch.directives().isPresent() && launch.program().release().isIn("7.0", "7.2");
        return hasShards ? List.of(SHARDS) : List.of();
    }

    /// Returns each node's shard; nothing until the server has been asked for them.
    public Map<NodeId, ShardList.Shard> shards() {
        Reply reply = replies.get(SHARDS);
        return reply == null ? Map.of() : ShardList.parse(reply);
    }

    @Override
    public long keysCountedNanos(long nowNanos) {
        return keysCountedNanos;
    }

    /// Returns whether the server suspects a node that has not been declared failed.
    boolean hasSuspects() {
        return hasSuspects;
    }

    /// Needs a detailed observation.
    @Override
    public int blockedClients() {
        return Integer.parseInt(fields(CLIENTS).getOrDefault("blocked_clients", ""));
    }

    /// Returns the flags that a Sentinel gives to each of these instances. Needs a detailed
    /// observation.
    @Override
    public List<String> flagsOf(Instances instances, String masterName) {
        Reply reply = Objects.requireNonNull(replies.get(instances.query(masterName)));
        return (instances == Instances.MASTER ? List.of(reply) : reply.items())
                .stream()
                        .map(instance -> instance.items().stream().map(Reply::text).toList())
                        .map(words -> words.get(words.indexOf("flags") + 1))
                        .toList();
    }

    /// Returns the number of replicas that count for `min-replicas-to-write`; empty if that is off.
    public OptionalInt goodReplicas() {
        String count = replication().get("min_slaves_good_slaves");
        return count == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(count));
    }

    /// Returns whether the reply is an error that says only that the server cannot answer now.
    static boolean isUnavailable(Reply reply) {
        return reply instanceof Reply.Failure failure
                && List.of("LOADING", "BUSY", "MASTERDOWN", "MISCONF").contains(failure.code());
    }

    @Override
    public boolean isLoading() {
        return replies.get(PING) instanceof Reply.Failure failure
                && failure.code().equals("LOADING");
    }

    @Override
    public OptionalInt masterPort() {
        String port = replication().get("master_port");
        return port == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(port));
    }

    @Override
    public boolean isLinkUp() {
        return "up".equals(replication().get("master_link_status"));
    }

    @Override
    public long keyCount() {
        return KeyspaceInfo.countKeys(fields(KEYSPACE));
    }

    @Override
    public long offset() {
        return Long.parseLong(replication().getOrDefault("master_repl_offset", "0"));
    }

    /// Returns the digest of all data.
    ///
    /// @throws ServerException if the server has not answered the query for it
    public String digest() {
        return text(DIGEST)
                .orElseThrow(() ->
                        new ServerException(
                                "A server did not answer " + DIGEST + " at the end of the run."));
    }

    @Override
    public @Nullable ClusterStatus cluster() {
        if (cluster == null)
            cluster =
                    text(CLUSTER_NODES)
                            .map(nodes -> ReportedCluster.parse(fields(CLUSTER_INFO), nodes))
                            .orElse(null);
        return cluster;
    }

    /// Parses lines such as
    /// `master0:name=mymaster,status=ok,address=10.0.27.88:7000,slaves=2,sentinels=3`.
    @Override
    public List<MonitoredMaster> monitoredMasters() {
        var masters = new ArrayList<MonitoredMaster>();
        fields(SENTINEL)
                .forEach((field, line) -> {
                    if (!field.startsWith("master")) return;
                    var values = pairs(Stream.of(line.split(",", -1)), '=');
                    String address = values.getOrDefault("address", "");
                    masters.add(
                            new MonitoredMaster(
                                    values.getOrDefault("name", ""),
                                    Integer.parseInt(
                                            address.substring(address.lastIndexOf(':') + 1)),
                                    MonitoredMaster.healthOf(values.getOrDefault("status", "")),
                                    Integer.parseInt(values.getOrDefault("slaves", "")),
                                    Integer.parseInt(values.getOrDefault("sentinels", ""))));
                });
        return masters;
    }

    @Override
    public OptionalInt advertisedPort(String masterName) {
        return replies.get(MASTER_ADDRESS + masterName) instanceof Reply.Array address
                ? OptionalInt.of(Integer.parseInt(address.items().get(1).text()))
                : OptionalInt.empty();
    }

    /// Returns the fields of INFO stats; nothing until the server has been asked for them.
    public Map<String, String> stats() {
        return fields(STATS);
    }

    /// Returns the size of the keys and their tables when [#MEMORY] was last asked.
    long dataBytes() {
        var memory = fields(MEMORY);
        long bytes = Long.parseLong(memory.getOrDefault("used_memory", "0"));
        for (String other : MEMORY_BESIDES_DATA)
            bytes -= Long.parseLong(memory.getOrDefault(other, "0"));
        return Math.max(0, bytes);
    }

    /// Returns the time at which the queries were sent.
    public long askedNanos() {
        return askedNanos;
    }

    /// Returns the fields of INFO replication.
    public Map<String, String> replication() {
        if (replication == null) replication = fields(REPLICATION);
        return replication;
    }

    private Optional<String> text(String query) {
        return Optional.ofNullable(replies.get(query))
                .filter(reply -> !isUnavailable(reply))
                .map(Reply::text);
    }

    private Map<String, String> fields(String query) {
        return pairs(text(query).orElse("").lines(), ':');
    }

    private static Map<String, String> pairs(Stream<String> texts, char separator) {
        var pairs = new LinkedHashMap<String, String>();
        texts.forEach(text -> {
            int index = text.indexOf(separator);
            if (index > 0) pairs.put(text.substring(0, index), text.substring(index + 1));
        });
        return pairs;
    }
}
