package hearsay.simulations.dev.experiment.histories;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.dev.experiment.histories.servers.Servers;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The six nodes of one run of a history: their faults, their IDs and a connection to each.
///
/// A node that loses its ID gets a new name: node 3 becomes `3'`, and then `3''`.
final class ComparedCluster {

    /// One key in each master's slot range.
    static final List<String> KEYS = List.of("b", "c", "a");

    static final List<Integer> SLOTS = KEYS.stream().map(HashSlot::of).toList();

    private static final int REPLY_TIMEOUT_MILLIS = 3_000;
    private static final int POLL_MILLIS = 20;
    private static final Pattern NODE_ID = Pattern.compile("\\b[0-9a-f]{40}\\b");

    final Servers servers;

    private final Duration launchTimeout;
    private final Map<Integer, HistoryClient> connections = new TreeMap<>();
    private final BitSet killed = new BitSet();
    private final BitSet paused = new BitSet();
    private final BitSet cut = new BitSet();

    /// The IDs that each node has had, oldest first.
    private final Map<Integer, List<String>> ids = new TreeMap<>();

    /// The nodes in the order of their IDs.
    private final List<Integer> idOrder = new ArrayList<>(allNodes());

    /// @param seed determines the order of the node IDs
    ComparedCluster(Servers servers, long seed, Duration launchTimeout) {
        this.servers = servers;
        this.launchTimeout = launchTimeout;
        Collections.shuffle(idOrder, new Random(seed));
    }

    static List<Integer> allNodes() {
        return IntStream.range(0, TargetProcess.COUNT).boxed().toList();
    }

    // Faults.

    void kill(int node) {
        servers.control().kill(servers.port(node));
        disconnect(node);
        killed.set(node);
        paused.clear(node);
    }

    /// Starts a node unless it is running, and waits until it serves requests.
    void start(int node) throws IOException, InterruptedException {
        if (isPaused(node)) return;
        servers.start(node);
        killed.clear(node);
        require("node " + node + " to answer PING", () -> call(node, "PING").equals("PONG"));
    }

    void pause(int node) {
        if (isDown(node)) return;
        servers.control().pause(servers.port(node));
        paused.set(node);
    }

    void resume(int node) {
        if (isPaused(node)) servers.control().resume(servers.port(node));
        paused.clear(node);
    }

    /// Stalls or restores the connections of a node's [Clients].
    void setCut(int node, boolean isCut) {
        cut.set(node, isCut);
    }

    /// Returns true if the node is killed or paused.
    boolean isDown(int node) {
        return killed.get(node) || paused.get(node);
    }

    boolean isPaused(int node) {
        return paused.get(node);
    }

    boolean isCut(int node) {
        return cut.get(node);
    }

    List<Integer> runningNodes() {
        return allNodes().stream().filter(node -> !isDown(node)).toList();
    }

    // Node IDs.

    /// Gives an empty node that knows no others an ID in its own sixth of all IDs, by repeating
    /// CLUSTER RESET HARD. The order of the IDs decides epoch collisions and Valkey's ranks, so it
    /// must be the same on all sides.
    void drawId(int node) throws InterruptedException {
        long deadline = servers.millis() + launchTimeout.toMillis();
        while (true) {
            String id = call(node, "CLUSTER", "MYID");
            boolean isInPlace =
                    NODE_ID.matcher(id).matches()
                            && HexFormat.fromHexDigits(id, 0, 2) * TargetProcess.COUNT / 256
                                    == idOrder.indexOf(node);
            if (isInPlace) {
                ids.computeIfAbsent(node, _ -> new ArrayList<>()).add(id);
                return;
            }
            if (servers.millis() > deadline) throw timedOut("a new ID of node " + node);
            if (!call(node, "CLUSTER", "RESET", "HARD").equals("OK")) servers.sleep(POLL_MILLIS);
        }
    }

    /// Returns the IDs that a node has had, oldest first.
    List<String> idsOf(int node) {
        return ids.getOrDefault(node, List.of());
    }

    String idOf(int node) {
        return idsOf(node).getLast();
    }

    /// Returns the node whose current ID this is.
    Optional<Integer> nodeOf(String id) {
        return allNodes().stream().filter(node -> idOf(node).equals(id)).findFirst();
    }

    /// Returns the name of a current or former ID, or `?`.
    String nameOf(String id) {
        for (int node : allNodes())
            if (idsOf(node).contains(id)) return node + "'".repeat(idsOf(node).indexOf(id));
        return "?";
    }

    String replaceIds(String text) {
        return NODE_ID.matcher(text).replaceAll(id -> "<" + nameOf(id.group()) + ">");
    }

    /// Replaces addresses and IDs, which differ between the sides, with names.
    String normalize(String text) {
        String replaced = replaceIds(text);
        for (int node : allNodes())
            replaced = replaced.replace(servers.host(node) + ":" + port(node), "node " + node);
        return replaced;
    }

    String port(int node) {
        return Integer.toString(servers.port(node));
    }

    // Queries.

    /// Sends a command and returns the reply or the error as text.
    String call(int node, String... args) {
        if (isDown(node)) return "(down)";
        try {
            HistoryClient client = connections.get(node);
            if (client == null) client = servers.connect(node);
            connections.put(node, client);
            client.send(
                    Stream.of(args)
                            .map(arg -> arg.isEmpty() ? "\"\"" : arg)
                            .collect(Collectors.joining(" ")));
            String reply = client.receive(REPLY_TIMEOUT_MILLIS);
            if (reply.equals(HistoryClient.NO_REPLY) || reply.equals(HistoryClient.CLOSED))
                disconnect(node);
            return reply;
        } catch (IOException _) {
            return "(no connection)";
        }
    }

    /// Returns the `name:value` lines of a reply.
    Map<String, String> callForFields(int node, String... args) {
        Map<String, String> fields = new TreeMap<>();
        for (String line : call(node, args).lines().toList()) {
            int colon = line.indexOf(':');
            if (colon > 0) fields.put(line.substring(0, colon), line.substring(colon + 1));
        }
        return fields;
    }

    List<ClusterNodesLine> nodesSeenBy(int observer) {
        String reply = call(observer, "CLUSTER", "NODES");
        return reply.startsWith("(") ? List.of() : ClusterNodesLine.parseAll(reply);
    }

    /// Returns a node's line about itself; empty if it does not answer.
    Optional<ClusterNodesLine> selfOf(int node) {
        return nodesSeenBy(node).stream().filter(ClusterNodesLine::isMyself).findFirst();
    }

    boolean isLinkUp(int replica) {
        return call(replica, "INFO", "replication").contains("master_link_status:up");
    }

    /// Returns the slot's owner with the highest config epoch in any running node's view, or empty
    /// if there is none.
    Optional<Integer> ownerOf(int slot) {
        return runningNodes().stream()
                .flatMap(observer -> nodesSeenBy(observer).stream())
                .filter(node -> node.isMaster() && node.slots().contains(slot))
                .max(Comparator.comparingLong(ClusterNodesLine::configEpoch))
                .flatMap(node -> nodeOf(node.id()));
    }

    /// Returns true as soon as the condition holds, or false after the timeout.
    boolean await(long timeoutMillis, BooleanSupplier condition) throws InterruptedException {
        long deadline = servers.millis() + timeoutMillis;
        while (!condition.getAsBoolean()) {
            if (servers.millis() > deadline) return false;
            servers.sleep(POLL_MILLIS);
        }
        return true;
    }

    /// Waits for a condition without which the history cannot continue.
    void require(String description, BooleanSupplier condition) throws InterruptedException {
        if (!await(launchTimeout.toMillis(), condition)) throw timedOut(description);
    }

    private CommandFailedException timedOut(String description) {
        return new CommandFailedException(
                "%s: timed out waiting for %s. On a busy machine, increase --timeout."
                        .formatted(servers.name(), description));
    }

    void disconnect() {
        allNodes().forEach(this::disconnect);
    }

    private void disconnect(int node) {
        HistoryClient client = connections.remove(node);
        if (client != null) client.close();
    }
}
