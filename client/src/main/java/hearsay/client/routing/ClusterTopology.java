package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Maintains the slot map by sending CLUSTER SLOTS to one node after another until one replies. The
/// [RefreshGate] decides when to refresh. Runs on the client's event loop; the map may be read from
/// any thread.
final class ClusterTopology implements Topology {

    private static final byte[][] CLUSTER_SLOTS = {
        {'C', 'L', 'U', 'S', 'T', 'E', 'R'}, {'S', 'L', 'O', 'T', 'S'}
    };

    private final List<Endpoint> seeds;
    private final SharedConnections connections;
    private final RandomGenerator random;
    private final LoopClock clock;
    private final RefreshGate gate = new RefreshGate();
    private final CompletableFuture<SlotMap> discovered = new CompletableFuture<>();
    private final LongAdder refreshes = new LongAdder();
    private volatile SlotMap map = SlotMap.EMPTY;
    private @Nullable Endpoint hint;
    private final Set<Endpoint> unresponsive = new LinkedHashSet<>();
    private final List<Runnable> changeListeners = new ArrayList<>();

    ClusterTopology(
            List<Endpoint> seeds,
            SharedConnections connections,
            RandomGenerator random,
            LoopClock clock) {
        this.seeds = seeds;
        this.connections = connections;
        this.random = random;
        this.clock = clock;
    }

    SlotMap map() {
        return map;
    }

    @Override
    public CompletionStage<SlotMap> discover() {
        refresh(null);
        return discovered;
    }

    @Override
    public Endpoint master(int slot) {
        var master = slot == Route.NO_SLOT ? null : map.master(slot);
        return master == null ? anyMaster(null) : master;
    }

    @Override
    public Endpoint anyMaster(@Nullable Endpoint excluded) {
        var masters = map.masters();
        var nodes = masters.isEmpty() ? seeds : masters;
        int index = random.nextInt(nodes.size());
        return nodes.get(index).equals(excluded)
                ? nodes.get((index + 1) % nodes.size())
                : nodes.get(index);
    }

    @Override
    public List<Endpoint> replicas(int slot) {
        return slot == Route.NO_SLOT ? List.of() : map.replicas(slot);
    }

    @Override
    public boolean contains(Endpoint endpoint) {
        if (seeds.contains(endpoint)) return true;
        for (var shard : map.shards())
            if (shard.master().equals(endpoint) || shard.replicas().contains(endpoint)) return true;
        return false;
    }

    @Override
    public void updateSlot(int slot, Endpoint master) {
        update(map.with(slot, master));
    }

    /// Makes the next refresh query an unresponsive node last: if the node is paused rather than
    /// dead, querying it costs a full command timeout.
    @Override
    public void markUnresponsive(Endpoint endpoint) {
        unresponsive.add(endpoint);
    }

    @Override
    public void refresh(@Nullable Endpoint newHint) {
        if (newHint != null) hint = newHint;
        perform(gate.requestRefresh(clock.nowMillis()));
    }

    @Override
    public long refreshCount() {
        return refreshes.sum();
    }

    @Override
    public void addChangeListener(Runnable task) {
        changeListeners.add(task);
    }

    @Override
    public void removeChangeListener(Runnable task) {
        changeListeners.remove(task);
    }

    @Override
    public void close() {
        changeListeners.clear();
    }

    private void perform(RefreshGate.Effect effect) {
        switch (effect) {
            case RefreshGate.Effect.Nothing _ -> {}
            case RefreshGate.Effect.WakeAt(long millis) -> {
                var _ = clock.wakeAt(millis, () -> perform(gate.tick(clock.nowMillis())));
            }
            case RefreshGate.Effect.Ask _ -> {
                refreshes.increment();
                queryNext(new ArrayDeque<>(candidates()), "no node was queried");
            }
        }
    }

    /// Returns the nodes to query: the hinted node, then all known nodes in random order, then the
    /// seeds. Unresponsive nodes come last.
    private Set<Endpoint> candidates() {
        var order = new LinkedHashSet<Endpoint>();
        if (hint != null) order.add(hint);
        hint = null;
        var knownNodes = new ArrayList<>(nodes());
        Collections.shuffle(knownNodes, random);
        order.addAll(knownNodes);
        order.addAll(seeds);
        var deprioritized = new ArrayList<>(unresponsive);
        deprioritized.retainAll(order);
        order.removeAll(deprioritized);
        order.addAll(deprioritized);
        unresponsive.clear();
        return order;
    }

    private Set<Endpoint> nodes() {
        var nodes = new LinkedHashSet<Endpoint>(map.masters());
        for (var shard : map.shards()) nodes.addAll(shard.replicas());
        return nodes;
    }

    private void queryNext(Queue<Endpoint> candidates, String lastError) {
        var endpoint = candidates.poll();
        if (endpoint == null) {
            discovered.completeExceptionally(
                    new RequestFailed("no slot map: " + lastError, false, 1));
            perform(gate.onCompleted(clock.nowMillis()));
            return;
        }
        connections
                .to(endpoint)
                .thenCompose(connection -> connection.send(CLUSTER_SLOTS))
                .thenAccept(reply -> applySlotsReply(reply, endpoint))
                .whenComplete((_, failure) -> {
                    if (failure != null) queryNext(candidates, rootMessage(failure));
                    else perform(gate.onCompleted(clock.nowMillis()));
                });
    }

    /// @throws IllegalArgumentException if the reply is not a slot map
    private void applySlotsReply(Reply reply, Endpoint from) {
        update(SlotMap.parse(reply, from));
        discovered.complete(map);
    }

    private void update(SlotMap next) {
        if (next == map) return;
        map = next;
        for (var task : List.copyOf(changeListeners)) task.run();
    }

    private static String rootMessage(Throwable failure) {
        var cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }
}
