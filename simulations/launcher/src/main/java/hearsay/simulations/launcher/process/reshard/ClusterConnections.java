package hearsay.simulations.launcher.process.reshard;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.gossip.model.Slot;
import hearsay.node.fault.InternalLinks;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Connections to all nodes of a cluster. Nodes are discovered through a seed and connected on
/// demand.
public final class ClusterConnections implements AutoCloseable {

    private static final AtomicInteger LOOP_COUNTER = new AtomicInteger();
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /// Time allowed for gossip to converge after a change.
    private static final long CONVERGENCE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int POLL_MILLIS = 100;

    /// Maximum number of extra connections per node for concurrent requests.
    private static final int MAX_EXTRA_LINKS = 128;

    private final List<Endpoint> seeds;
    private final NodeAccess access;
    private final long replyTimeoutMillis;
    private final String loopName = "reach-" + LOOP_COUNTER.incrementAndGet();
    private final Ports ports;
    private final Map<Endpoint, NodeLink> links = new LinkedHashMap<>();
    private final Map<Endpoint, @Nullable NodeLink[]> extraLinks = new LinkedHashMap<>();

    /// @param seeds nodes of the cluster, at least one of which must answer
    /// @param replyTimeoutMillis timeout for each reply
    public ClusterConnections(List<Endpoint> seeds, NodeAccess access, long replyTimeoutMillis) {
        this.seeds = List.copyOf(seeds);
        this.access = access;
        this.replyTimeoutMillis = replyTimeoutMillis;
        ports = access.ports(loopName);
    }

    public NodeAccess access() {
        return access;
    }

    public List<Endpoint> seeds() {
        return seeds;
    }

    /// Collects the current CLUSTER NODES view of every node.
    ///
    /// @throws CommandFailedException if no seed answers
    public MergedTopology fetchTopology() throws InterruptedException {
        String seedReply = querySeed();
        List<String> replies = new ArrayList<>();
        for (ClusterNodesLine node : ClusterNodesLine.parseAll(seedReply)) {
            if (node.isMyself()) replies.add(seedReply);
            else if (node.isKnown() && !(node.isFailing() && node.slots().isEmpty()))
                try {
                    replies.add(link(endpoint(node)).call("CLUSTER", "NODES").text());
                } catch (NodeRequestException _) {
                    // The other nodes' views are used instead.
                }
        }
        return MergedTopology.of(replies.stream().map(this::fillInMissingHosts).toList());
    }

    /// Collects the views of all nodes, waiting briefly until all masters agree on slot ownership.
    public MergedTopology awaitConvergence() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + CONVERGENCE_TIMEOUT_NANOS;
        while (true) {
            MergedTopology topology = fetchTopology();
            boolean converged =
                    topology.staleViews().isEmpty()
                            && topology.contestedSlots().isEmpty()
                            && topology.unresponsiveMasters().isEmpty();
            if (converged || System.nanoTime() > deadlineNanos) return topology;
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    public NodeLink link(ClusterNodesLine node) throws NodeRequestException, InterruptedException {
        return link(endpoint(node));
    }

    /// Sends independent requests to a node over several connections. If each request blocks, for
    /// example until replicas acknowledge it, the waits overlap.
    ///
    /// @return the replies, none of which is an error
    public List<Reply> callConcurrently(ClusterNodesLine node, List<byte[][]> requests)
            throws NodeRequestException, InterruptedException {
        List<NodeLink> pool = acquireLinks(node, requests.size());
        List<CompletionStage<Reply>> stages = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++)
            stages.add(pool.get(i % pool.size()).send(requests.get(i)));
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            NodeLink link = pool.get(i % pool.size());
            replies.add(link.requireSuccess(requests.get(i), link.await(stages.get(i))));
        }
        return replies;
    }

    /// Sends independent requests over several connections without waiting for replies.
    void sendConcurrently(ClusterNodesLine node, List<byte[][]> requests)
            throws NodeRequestException, InterruptedException {
        List<NodeLink> pool = acquireLinks(node, requests.size());
        for (int i = 0; i < requests.size(); i++) pool.get(i % pool.size()).send(requests.get(i));
    }

    /// Returns at least one extra connection to a node.
    ///
    /// @param count the number wanted; fewer are returned if it exceeds the limit or the node
    ///   refuses more
    List<NodeLink> acquireLinks(ClusterNodesLine node, int count)
            throws NodeRequestException, InterruptedException {
        List<NodeLink> pool = new ArrayList<>();
        try {
            for (int i = 0; i < Math.min(MAX_EXTRA_LINKS, count); i++)
                pool.add(extraLink(endpoint(node), i));
        } catch (NodeRequestException connectFailure) {
            if (pool.isEmpty()) throw connectFailure;
        }
        return pool;
    }

    /// Returns the key count of every slot, by master ID.
    public Map<String, int[]> countKeys(MergedTopology topology)
            throws NodeRequestException, InterruptedException {
        Map<String, int[]> keys = new TreeMap<>();
        for (ClusterNodesLine master : topology.masters()) {
            List<byte[][]> requests = new ArrayList<>();
            for (int slot = 0; slot < Slot.COUNT; slot++)
                requests.add(NodeLink.encode("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
            var counts = new int[Slot.COUNT];
            List<Reply> replies = link(master).callAll(requests);
            for (int slot = 0; slot < Slot.COUNT; slot++)
                counts[slot] = Integer.parseInt(replies.get(slot).text());
            keys.put(master.id(), counts);
        }
        return keys;
    }

    @Override
    public void close() {
        synchronized (links) {
            links.values().forEach(NodeLink::close);
            links.clear();
            for (@Nullable NodeLink[] pool : extraLinks.values())
                for (NodeLink link : pool) if (link != null) link.close();
            extraLinks.clear();
        }
        NettyLoop.close(loopName);
    }

    private NodeLink link(Endpoint endpoint) throws NodeRequestException, InterruptedException {
        synchronized (links) {
            NodeLink existing = links.get(endpoint);
            if (existing != null && existing.isOpen()) return existing;
            NodeLink newLink = connect(endpoint);
            links.put(endpoint, newLink);
            return newLink;
        }
    }

    private NodeLink extraLink(Endpoint endpoint, int index)
            throws NodeRequestException, InterruptedException {
        synchronized (links) {
            var pool =
                    extraLinks.computeIfAbsent(
                            endpoint, _ -> new @Nullable NodeLink[MAX_EXTRA_LINKS]);
            NodeLink existing = pool[index];
            if (existing != null && existing.isOpen()) return existing;
            return pool[index] = connect(endpoint);
        }
    }

    /// Opens a connection that the caller closes. Several threads may do so at once.
    public NodeLink connect(Endpoint endpoint) throws NodeRequestException, InterruptedException {
        String address = endpoint.host() + ":" + endpoint.port();
        try {
            var pendingConnection = Connection.open(endpoint, settings(), ports);
            return new NodeLink(address, pendingConnection.toCompletableFuture().get());
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw NodeRequestException.noReply(
                    address, String.valueOf(cause == null ? e : cause.getMessage()));
        }
    }

    private ConnectionSettings settings() {
        return access.applyTo(
                ConnectionSettings.DEFAULT
                        .withProtocol(2)
                        .withName(InternalLinks.CLIENT_NAME)
                        .withTimeouts(CONNECT_TIMEOUT_MILLIS, replyTimeoutMillis));
    }

    private String querySeed() throws InterruptedException {
        String lastError = "";
        for (Endpoint seed : seeds) {
            try {
                return link(seed).call("CLUSTER", "NODES").text();
            } catch (NodeRequestException failure) {
                lastError = failure.text();
            }
        }
        // A TLS port closes the connection when it receives plaintext.
        boolean mayNeedTls = access.tls().isEmpty() && lastError.contains("closed by the server");
        throw new CommandFailedException(
                CommandFailedException.NO_CLUSTER,
                "There is no cluster: "
                        + lastError
                        + (mayNeedTls ? "\nIf it uses TLS, add --tls --cacert FILE." : ""));
    }

    /// Fills in the host of a node that has not learned its own address and reports it as empty.
    private String fillInMissingHosts(String reply) {
        return reply.lines()
                .map(line -> line.replaceFirst("^(\\S+) :", "$1 " + seeds.getFirst().host() + ":"))
                .reduce("", (text, line) -> text + line + "\n");
    }

    private Endpoint endpoint(ClusterNodesLine node) {
        return new Endpoint(
                node.host().isEmpty() ? seeds.getFirst().host() : node.host(), node.port());
    }
}
