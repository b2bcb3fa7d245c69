package hearsay.simulations.clients.servers;

import hearsay.gossip.model.SlotSet;
import hearsay.node.fault.InternalLinks;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.situation.World;
import hearsay.simulations.fault.LiveTargetResolver;
import hearsay.simulations.fault.TargetSelector.Role;
import hearsay.simulations.program.RespConnection;
import hearsay.simulations.reshard.ClusterNodesLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// Asks servers for their state and sends them commands, past the client faults and the command
/// log. It speaks only RESP, so in-process and real servers are treated alike. Thread-safe.
public final class Operator implements AutoCloseable {

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;
    private static final long AWAIT_TIMEOUT_SECONDS = 90;
    private static final long POLL_MILLIS = 100;

    /// A condition that counts as false while it throws.
    interface Condition {
        boolean holds() throws IOException;
    }

    private interface Request<T> {
        T sendOn(RespConnection connection) throws IOException;
    }

    private final Servers servers;
    private final World world;
    private final Map<Integer, RespConnection> connections = new HashMap<>();

    public Operator(Servers servers, World world) {
        this.servers = servers;
        this.world = world;
    }

    public String call(int port, String... args) throws IOException {
        return send(port, connection -> connection.call(args));
    }

    public List<String> callForList(int port, String... args) throws IOException {
        return send(port, connection -> connection.callForList(args));
    }

    private Map<String, String> callForFields(int port, String... args) throws IOException {
        return send(port, connection -> connection.callForFields(args));
    }

    /// Sends a command, and discards its reply unless that is an error.
    void execute(int port, String... args) throws IOException {
        send(
                port,
                connection -> {
                    connection.write(args);
                    connection.skip(1);
                    return true;
                });
    }

    /// Tries a kept connection first, which a crash or CLIENT KILL may have closed.
    private synchronized <T> T send(int port, Request<T> request) throws IOException {
        if (!servers.isResponsive(port))
            throw new IOException("node " + port + " is down or paused");
        while (true) {
            RespConnection kept = connections.get(port);
            RespConnection connection =
                    kept != null
                            ? kept
                            : RespConnection.to(Servers.HOST, port, REPLY_TIMEOUT_MILLIS);
            try {
                if (kept == null) connection.call("CLIENT", "SETNAME", InternalLinks.CLIENT_NAME);
                connections.put(port, connection);
                return request.sendOn(connection);
            } catch (IOException e) {
                connections.remove(port);
                connection.close();
                if (kept == null || e instanceof RespConnection.ErrorReplyException) throw e;
            }
        }
    }

    /// Returns the ports that a client is configured with.
    public List<Integer> seeds() {
        return seeds(port -> true);
    }

    public List<Integer> responsiveSeeds() {
        return seeds(servers::isResponsive);
    }

    private List<Integer> seeds(Predicate<Integer> isWanted) {
        if (world.topology() == Topology.MANAGED) return List.of(servers.primaryPort());
        List<Integer> ports = world.topology() == Topology.CLUSTER ? dataNodes() : sentinels();
        return ports.stream().filter(isWanted).map(servers::clientPort).toList();
    }

    private List<Integer> dataNodes() {
        return servers.ports().subList(0, world.dataNodeCount());
    }

    private List<Integer> sentinels() {
        return servers.ports().subList(world.dataNodeCount(), world.nodeCount());
    }

    public List<Integer> responsiveDataNodes() {
        return dataNodes().stream().filter(servers::isResponsive).toList();
    }

    List<Integer> responsiveSentinels() {
        return sentinels().stream().filter(servers::isResponsive).toList();
    }

    /// Returns the master of a slot if the servers are ready: it answers, every node that a client
    /// can ask names it, and no other shard is about to fail over.
    public OptionalInt servingMaster(int slot) {
        try {
            Set<Integer> named = namedMasters(slot);
            if (named.size() != 1) return OptionalInt.empty();
            int master = named.iterator().next();
            return isMaster(master) ? OptionalInt.of(master) : OptionalInt.empty();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    /// Returns how long a new client has to wait for its first reply from the master.
    public long probeMillis(int master) throws IOException {
        int port =
                world.topology() == Topology.MANAGED
                        ? servers.primaryPort()
                        : servers.clientPort(master);
        long start = System.nanoTime();
        try (var connection = RespConnection.to(Servers.HOST, port, REPLY_TIMEOUT_MILLIS)) {
            connection.call("CLIENT", "SETNAME", InternalLinks.CLIENT_NAME);
        }
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private Set<Integer> namedMasters(int slot) throws IOException {
        var named = new HashSet<Integer>();
        switch (world.topology()) {
            case CLUSTER -> {
                for (int port : responsiveDataNodes()) {
                    for (var line : clusterNodes(port)) {
                        if (line.slots().isEmpty()) continue;
                        if (!servers.isResponsive(line.port())) return Set.of();
                        if (line.slots().contains(slot)) named.add(line.port());
                    }
                    if (named.size() > 1) return Set.of();
                    if (!"ok".equals(callForFields(port, "CLUSTER", "INFO").get("cluster_state")))
                        return Set.of();
                }
            }
            case SENTINEL -> {
                for (int port : responsiveSentinels())
                    named.add(
                            Integer.valueOf(
                                    callForList(
                                                    port,
                                                    "SENTINEL",
                                                    "GET-MASTER-ADDR-BY-NAME",
                                                    World.MASTER_NAME)
                                            .getLast()));
                if (named.isEmpty())
                    for (int port : responsiveDataNodes()) if (isMaster(port)) named.add(port);
            }
            case MANAGED -> named.add(servers.managedMaster());
        }
        return named;
    }

    private boolean isMaster(int port) throws IOException {
        return "master".equals(callForFields(port, "INFO", "replication").get("role"));
    }

    private List<ClusterNodesLine> clusterNodes(int port) throws IOException {
        return ClusterNodesLine.parseAll(call(port, "CLUSTER", "NODES"));
    }

    /// Waits until the servers could fail over, and returns the master of the slot.
    public int awaitHealthy(int slot) throws IOException, InterruptedException {
        await("every node knows all others in their roles", this::areRolesKnown);
        awaitReplicated();
        var master = new AtomicInteger();
        await(
                "all nodes agree on the master",
                () -> {
                    master.set(servingMaster(slot).orElse(0));
                    return master.get() != 0;
                });
        return master.get();
    }

    private boolean areRolesKnown() throws IOException {
        int replicas = world.masters() * world.replicas();
        if (world.topology() == Topology.CLUSTER)
            for (int port : dataNodes()) {
                var lines = clusterNodes(port);
                if (lines.stream().anyMatch(ClusterNodesLine::isFailing)) return false;
                if (lines.stream().filter(line -> !line.masterId().isEmpty()).count() != replicas)
                    return false;
                if (!listsAllReplicas(port, lines)) return false;
            }
        for (int port : sentinels()) {
            String state = call(port, "INFO", "sentinel");
            if (!state.contains("status=ok")
                    || !state.contains(
                            "slaves=%s,sentinels=%s".formatted(replicas, world.sentinels())))
                return false;
        }
        int replicating = 0;
        for (int port : dataNodes()) if (!isMaster(port)) replicating++;
        return replicating == replicas;
    }

    /// CLUSTER SLOTS omits a replica until gossip has brought a replication offset above 0. A
    /// client that starts before then behaves differently in a failover.
    private boolean listsAllReplicas(int port, List<ClusterNodesLine> lines) throws IOException {
        List<String> slotMap = callForList(port, "CLUSTER", "SLOTS");
        return lines.stream()
                .filter(line -> !line.masterId().isEmpty())
                .allMatch(line -> slotMap.contains(line.id()));
    }

    /// Waits until the replicas have all writes made so far, so that a crash loses none.
    public void awaitReplicated() throws IOException, InterruptedException {
        var offsets = new HashMap<String, Long>();
        for (int port : responsiveDataNodes()) {
            var info = callForFields(port, "INFO", "replication");
            offsets.merge(info.getOrDefault("master_replid", ""), offsetOf(info), Math::max);
        }
        for (int port : responsiveDataNodes())
            await(
                    "all replicas are in sync",
                    () -> {
                        var info = callForFields(port, "INFO", "replication");
                        return "up".equals(info.getOrDefault("master_link_status", "up"))
                                && offsetOf(info)
                                        >= offsets.getOrDefault(
                                                info.getOrDefault("master_replid", ""), 0L);
                    });
    }

    private static long offsetOf(Map<String, String> info) {
        return Long.parseLong(info.getOrDefault("master_repl_offset", "0"));
    }

    /// Returns the nodes for resolving targets, under the ports by which situations know them.
    List<LiveTargetResolver.Node<Integer>> snapshot() throws IOException {
        var nodes = new ArrayList<LiveTargetResolver.Node<Integer>>();
        List<Integer> responsive = responsiveDataNodes();
        if (world.topology() == Topology.CLUSTER && !responsive.isEmpty()) {
            var lines = clusterNodes(responsive.getFirst());
            for (var line : lines) {
                var master =
                        lines.stream()
                                .filter(other -> other.id().equals(line.masterId()))
                                .map(ClusterNodesLine::port)
                                .findFirst();
                nodes.add(
                        node(
                                line.port(),
                                line.isMaster() ? Role.MASTER : Role.REPLICA,
                                master,
                                line.slots()));
            }
            return nodes;
        }
        Optional<Integer> master = namedMasters(0).stream().findFirst();
        for (int port : dataNodes())
            nodes.add(
                    master.equals(Optional.of(port))
                            ? node(port, Role.MASTER, Optional.empty(), SlotSet.ALL)
                            : node(port, Role.REPLICA, master, SlotSet.EMPTY));
        for (int port : sentinels())
            nodes.add(node(port, Role.SENTINEL, Optional.empty(), SlotSet.EMPTY));
        return nodes;
    }

    private LiveTargetResolver.Node<Integer> node(
            int port, Role role, Optional<Integer> master, SlotSet slots) {
        int name = World.FIRST_PORT + servers.ports().indexOf(port);
        return new LiveTargetResolver.Node<>(
                port,
                Servers.HOST,
                name,
                "" + name,
                role,
                master,
                slots,
                0,
                0,
                servers.isResponsive(port),
                "");
    }

    /// @param description completes "waiting until"
    static void await(String description, Condition condition)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(AWAIT_TIMEOUT_SECONDS);
        String lastError = "";
        while (System.nanoTime() < deadline) {
            try {
                if (condition.holds()) return;
            } catch (IOException e) {
                lastError = ": " + e.getMessage();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException(
                "timed out after %s s, waiting until %s%s"
                        .formatted(AWAIT_TIMEOUT_SECONDS, description, lastError));
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(RespConnection::close);
        connections.clear();
    }
}
