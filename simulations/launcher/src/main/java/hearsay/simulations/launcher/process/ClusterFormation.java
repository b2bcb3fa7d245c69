package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Forms a cluster from running nodes that do not know each other yet. Works like `redis-cli
/// --cluster create`, but polls until each step completes instead of sleeping.
public final class ClusterFormation implements AutoCloseable {

    private static final int REPLY_TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 20;
    private static final int MAX_POLL_MILLIS = 200;

    /// Up to this many nodes are all introduced pairwise, which saves gossip rounds.
    private static final int PAIRWISE_MEET_LIMIT = 16;

    /// Time in nanoseconds after which a node that still lacks peers is sent another MEET.
    private static final long MEET_RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final String LOADING_MESSAGE = "is loading";

    private final Path directory;
    private final ClusterPlan plan;
    private final List<LaunchedMember> members;
    private final LongSupplier nanoTime;
    private final long timeoutNanos;
    private final Map<Integer, RespConnection> connections = new LinkedHashMap<>();
    private final Map<Integer, String> ids = new LinkedHashMap<>();
    private int peerPortOffset;
    private boolean waitsForLoading;

    /// @param members the nodes, in the order of the plan
    /// @param nanoTime a monotonic clock
    /// @param timeoutNanos the limit of each wait, so that a slow launch goes on while it makes
    ///   progress
    public ClusterFormation(
            Path directory,
            ClusterPlan plan,
            List<LaunchedMember> members,
            LongSupplier nanoTime,
            long timeoutNanos) {
        this.directory = directory;
        this.plan = plan;
        this.members = members;
        this.nanoTime = nanoTime;
        this.timeoutNanos = timeoutNanos;
    }

    /// Sets the distance from a node's port to the one that it announces to the others.
    public void setPeerPortOffset(int offset) {
        peerPortOffset = offset;
    }

    /// Exempts the time in which a node loads its data from the timeout.
    public void waitForLoading() {
        waitsForLoading = true;
    }

    /// Waits until every node answers PING.
    public void awaitPong(Map<Integer, Long> logSizes) throws InterruptedException {
        await(
                members,
                member -> {
                    if (connections.containsKey(member.port())) return "";
                    var nodeDirectory = new ProcessDirectory(member.directory(directory));
                    if (member.process().isEmpty())
                        throw nodeDirectory.errorWithLogTail(
                                "The node on port " + member.port() + " exited",
                                logSizes.getOrDefault(member.port(), 0L));
                    try {
                        var connection =
                                NodeStatus.connect(member, nodeDirectory, REPLY_TIMEOUT_MILLIS);
                        connection.call("PING");
                        connections.put(member.port(), connection);
                        return "";
                    } catch (ErrorReplyException e) {
                        if (isLoading(e)) return LOADING_MESSAGE;
                        throw new CommandFailedException(
                                "The node on port "
                                        + member.port()
                                        + " replied: "
                                        + e.getMessage());
                    } catch (IOException e) {
                        return "does not answer PING (" + e.getMessage() + ")";
                    }
                });
    }

    /// Takes the node IDs from the nodes.conf generator. The nodes start with that configuration,
    /// so it only remains to wait for them.
    public void adoptNodeIds(NodesConfGenerator generator) {
        for (PlannedNode planned : plan.nodes())
            ids.put(planned.port(), generator.idOf(planned.port()));
    }

    /// Assigns each master its slots, and each node a unique config epoch.
    public void assignSlots() {
        for (PlannedNode planned : plan.nodes()) {
            if (!planned.slots().isEmpty()) call(planned.port(), addSlotsCommand(planned.slots()));
            call(
                    planned.port(),
                    "CLUSTER",
                    "SET-CONFIG-EPOCH",
                    Long.toString(planned.configEpoch()));
            ids.put(planned.port(), call(planned.port(), "CLUSTER", "MYID"));
        }
    }

    private static String[] addSlotsCommand(SlotSet slots) {
        List<String> args = new ArrayList<>(List.of("CLUSTER", "ADDSLOTSRANGE"));
        for (SlotRange range : slots.ranges()) {
            args.add(Integer.toString(range.first()));
            args.add(Integer.toString(range.last()));
        }
        return args.toArray(String[]::new);
    }

    /// Introduces the nodes with MEET and waits until gossip has made them all known to each other.
    ///
    /// A node abandons a handshake that takes longer than its node timeout, as can happen on a busy
    /// machine. It then ignores the peer permanently, because the peer already knows it and does
    /// not repeat its MEET. Only another MEET helps.
    public void meetAll() throws InterruptedException {
        for (int i = 1; i < members.size(); i++) {
            int peerCount = members.size() <= PAIRWISE_MEET_LIMIT ? i : 1;
            for (LaunchedMember earlier : members.subList(0, peerCount))
                meet(members.get(i), earlier);
        }
        Map<LaunchedMember, Long> waitingSinceNanos = new HashMap<>();
        await(
                members,
                member -> {
                    List<ClusterNodesLine> nodes = fetchNodes(member);
                    long knownCount = nodes.stream().filter(ClusterNodesLine::isKnown).count();
                    if (knownCount < members.size()) {
                        long now = nanoTime.getAsLong();
                        if (now - waitingSinceNanos.computeIfAbsent(member, _ -> now)
                                > MEET_RETRY_NANOS) {
                            waitingSinceNanos.put(member, now);
                            firstUnknown(nodes).ifPresent(other -> meet(member, other));
                        }
                        return "knows %s of %s nodes".formatted(knownCount, members.size());
                    }
                    return nodes.size() == knownCount ? "" : "is in a handshake";
                });
    }

    private Optional<LaunchedMember> firstUnknown(List<ClusterNodesLine> nodes) {
        return members.stream()
                .filter(member ->
                        nodes.stream()
                                .noneMatch(node -> node.port() == member.port() + peerPortOffset))
                .findFirst();
    }

    /// Attaches each replica to its master.
    public void attachReplicas() {
        for (PlannedNode planned : plan.nodes()) {
            if (planned.masterPort().isEmpty()) continue;
            int master = planned.masterPort().get();
            if (plan.cluster()) replicate(planned.port(), master);
            else
                call(
                        planned.port(),
                        "REPLICAOF",
                        members.get(master - plan.firstPort()).host(),
                        Integer.toString(master + peerPortOffset));
        }
    }

    /// Heartbeats can take half the node timeout to spread a new role, so the replica meets all
    /// nodes again. It sends these MEETs at its next tick, already as a replica. They are ordered
    /// first, because a replica refuses commands while it loads.
    ///
    /// All commands go in one write, so that no tick falls between them. If Valkey reads a MEET
    /// with the old role late, it ignores the new role as stale from then on.
    private void replicate(int port, int masterPort) {
        List<LaunchedMember> peers =
                members.size() <= PAIRWISE_MEET_LIMIT
                        ? members.stream().filter(other -> other.port() != port).toList()
                        : List.of();
        RespConnection replica = connection(port);
        try {
            for (LaunchedMember peer : peers) replica.write(meetCommand(peer));
            replica.write("CLUSTER", "REPLICATE", idOf(masterPort));
            replica.skip(peers.size() + 1);
        } catch (ErrorReplyException e) {
            throw new CommandFailedException(
                    "The node on port %s refused to become a replica of %s: %s"
                            .formatted(port, masterPort, e.getMessage()));
        } catch (IOException e) {
            throw connectionLost(port, e);
        }
    }

    /// Waits until every node reports a healthy cluster and agrees on all roles, and every replica
    /// is in sync.
    public void awaitAgreement() throws InterruptedException {
        await(
                members,
                member -> {
                    try {
                        return describeMismatch(
                                NodeStatus.query(
                                        connection(member.port()), member.kind(), plan.cluster()),
                                plannedNode(member.port()));
                    } catch (IOException e) {
                        // A replica replies LOADING while it loads its master's data.
                        if (isLoading(e)) return LOADING_MESSAGE;
                        throw connectionLost(member.port(), e);
                    }
                });
    }

    /// Makes every node save its nodes.conf, without waiting for the replies. A JVM's first save
    /// takes tens of milliseconds, and would otherwise delay the votes of the first election.
    public void warmUpConfigWriters() {
        for (LaunchedMember member : members) {
            try (RespConnection node = member.connect(directory, REPLY_TIMEOUT_MILLIS)) {
                node.write("CLUSTER", "SAVECONFIG");
                node.skip(0);
            } catch (IOException e) {
                throw connectionLost(member.port(), e);
            }
        }
    }

    public void setConfigOnAll(String directive, String value) {
        for (PlannedNode planned : plan.nodes())
            call(planned.port(), "CONFIG", "SET", directive, value);
    }

    @Override
    public void close() {
        for (RespConnection connection : connections.values()) connection.close();
    }

    /// Describes how one node's view differs from the plan; empty if it matches.
    private String describeMismatch(NodeStatus.NodeReport report, PlannedNode planned) {
        if (!report.clusterState().equals("ok"))
            return "reports cluster_state:" + report.clusterState();
        if (plan.cluster()) {
            for (PlannedNode other : plan.nodes()) {
                Optional<ClusterNodesLine> seen =
                        report.nodes().stream()
                                .filter(line -> line.id().equals(idOf(other.port())))
                                .findFirst();
                if (seen.isEmpty()) return "does not know " + other.port();
                if (!matchesPlan(seen.get(), other))
                    return "does not know the role of " + other.port();
            }
            // A prepared nodes.conf matches the plan before any message has passed.
            var unheard = report.findUnheardPeer();
            if (unheard.isPresent()) return "has had no PONG from " + unheard.get().port();
            if (report.nodes().stream().anyMatch(line -> line.flags().contains("handshake")))
                return "is in a handshake";
        }
        if (planned.masterPort().isEmpty()) return "";
        return report.isLinkUp() ? "" : "is not in sync with " + planned.masterPort().get();
    }

    private boolean matchesPlan(ClusterNodesLine line, PlannedNode planned) {
        if (line.isSuspected() || !line.isKnown()) return false;
        if (planned.masterPort().isPresent())
            return line.masterId().equals(idOf(planned.masterPort().get()));
        return line.isMaster() && line.slots().equals(planned.slots());
    }

    /// Polls the nodes until the check reports no problem for any of them.
    private void await(List<LaunchedMember> targets, ReadinessCheck check)
            throws InterruptedException {
        List<LaunchedMember> pending = new ArrayList<>(targets);
        long startNanos = nanoTime.getAsLong();
        while (true) {
            String lastProblem = "";
            for (Iterator<LaunchedMember> iterator = pending.iterator(); iterator.hasNext(); ) {
                LaunchedMember member = iterator.next();
                String problem = check.of(member);
                // A large snapshot may take any time to load.
                if (problem.equals(LOADING_MESSAGE) && waitsForLoading)
                    startNanos = nanoTime.getAsLong();
                if (problem.isEmpty()) iterator.remove();
                else lastProblem = "the node on port " + member.port() + " still " + problem;
            }
            if (pending.isEmpty()) return;
            if (nanoTime.getAsLong() - startNanos > timeoutNanos) {
                var nodeDirectory = new ProcessDirectory(pending.getLast().directory(directory));
                throw nodeDirectory.errorWithLogTail(
                        "Timed out: " + lastProblem + ". On a busy machine, increase --timeout", 0);
            }
            // Polling takes CPU time from JVMs that are starting, so it slows down as the wait
            // grows.
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - startNanos);
            Thread.sleep(Math.clamp(waitedMillis / 10, POLL_MILLIS, MAX_POLL_MILLIS));
        }
    }

    private static boolean isLoading(IOException error) {
        return error instanceof ErrorReplyException
                && String.valueOf(error.getMessage()).startsWith("LOADING");
    }

    private interface ReadinessCheck {
        String of(LaunchedMember member);
    }

    private void meet(LaunchedMember member, LaunchedMember other) {
        call(member.port(), meetCommand(other));
    }

    private String[] meetCommand(LaunchedMember peer) {
        String port = Integer.toString(peer.port() + peerPortOffset);
        return new String[] {"CLUSTER", "MEET", peer.host(), port};
    }

    private List<ClusterNodesLine> fetchNodes(LaunchedMember member) {
        return ClusterNodesLine.parseAll(call(member.port(), "CLUSTER", "NODES"));
    }

    private String call(int port, String... args) {
        try {
            return connection(port).call(args);
        } catch (ErrorReplyException e) {
            throw new CommandFailedException(
                    "The node on port %s replied to %s with: %s"
                            .formatted(port, String.join(" ", args), e.getMessage()));
        } catch (IOException e) {
            throw connectionLost(port, e);
        }
    }

    private CommandFailedException connectionLost(int port, IOException e) {
        var nodeDirectory = new ProcessDirectory(directory.resolve(Integer.toString(port)));
        return nodeDirectory.errorWithLogTail(
                "The connection to the node on port %s was lost (%s)"
                        .formatted(port, e.getMessage()),
                0);
    }

    private RespConnection connection(int port) {
        RespConnection connection = connections.get(port);
        if (connection == null) throw new AssertionError("no connection to " + port);
        return connection;
    }

    private String idOf(int port) {
        return ids.getOrDefault(port, "");
    }

    private PlannedNode plannedNode(int port) {
        return plan.nodes().get(port - plan.firstPort());
    }
}
