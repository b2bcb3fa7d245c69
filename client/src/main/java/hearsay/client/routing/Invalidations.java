package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Receives key invalidations for client-side caching, so that values can be cached in this process
/// until they change.
///
/// Each master that owns a followed key is asked, on a dedicated connection, to report all changes
/// to keys with a prefix. If that connection breaks or the keys move to another master, changes may
/// be missed. [Listener#uncertain] reports this, and the next [#follow] reconnects.
///
/// This class is thread-safe.
///
/// Source: Redis documentation, "Client-side caching in Redis", "Broadcasting mode".
public final class Invalidations implements AutoCloseable {

    /// Receives invalidations. Called on the client's thread; must neither block nor throw.
    public interface Listener {

        /// Called when a key was modified, was deleted or has expired.
        void changed(String key);

        /// Called when any key may have changed.
        void uncertain();
    }

    /// The tracking connection to one master, and the slots that depend on it.
    private static final class Tracker {
        private final Set<Integer> slots = new LinkedHashSet<>();
        private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
        private @Nullable ListeningConnection connection;
    }

    private final RequestDispatcher dispatcher;
    private final Topology topology;
    private final byte[][] trackingCommand;
    private final Listener listener;
    private final Runnable topologyListener = this::onTopologyChange;
    private final Runnable closeTask = this::closeOnLoop;
    private final Map<Endpoint, Tracker> trackers = new LinkedHashMap<>();
    private boolean closed;

    Invalidations(
            RequestDispatcher dispatcher, Topology topology, String prefix, Listener listener) {
        this.dispatcher = dispatcher;
        this.topology = topology;
        trackingCommand = Utf8Args.encode("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", prefix);
        this.listener = listener;
        dispatcher.onLoop(
                () -> {
                    dispatcher.addCloseListener(closeTask);
                    topology.addChangeListener(topologyListener);
                },
                () -> {});
    }

    /// Blocks until changes to this key are being reported. Sends no request if they already are.
    ///
    /// @param key a key that starts with the prefix
    /// @throws RequestFailed if tracking cannot be enabled on the key's master
    public void follow(String key) {
        var _ = dispatcher.await(() -> followAsync(key));
    }

    @Override
    public void close() {
        dispatcher.onLoop(closeTask, () -> {});
    }

    private CompletionStage<Boolean> followAsync(String key) {
        var result = new CompletableFuture<Boolean>();
        dispatcher.onLoop(
                () -> {
                    if (closed || dispatcher.isClosed()) {
                        result.completeExceptionally(RequestDispatcher.closedFailure());
                        return;
                    }
                    int slot = HashSlot.of(key);
                    var tracker = trackerFor(topology.master(slot));
                    tracker.slots.add(slot);
                    tracker.confirmed.whenComplete((_, failure) -> {
                        if (failure == null) result.complete(true);
                        else result.completeExceptionally(failure);
                    });
                },
                () -> result.completeExceptionally(RequestDispatcher.closedFailure()));
        return result;
    }

    private Tracker trackerFor(Endpoint master) {
        var existing = trackers.get(master);
        if (existing != null) return existing;
        var tracker = new Tracker();
        trackers.put(master, tracker);
        var connection =
                ListeningConnection.open(
                        master,
                        // RESP2 has no push messages.
                        dispatcher.settings().withProtocol(3),
                        dispatcher.ports(),
                        opened -> enableTracking(tracker, opened),
                        reply -> onReply(master, tracker, reply),
                        reason -> onConnectionLost(master, tracker, reason));
        if (tracker.connection == null) tracker.connection = connection;
        return tracker;
    }

    private void enableTracking(Tracker tracker, ListeningConnection opened) {
        tracker.connection = opened;
        opened.send(trackingCommand);
    }

    private void onReply(Endpoint master, Tracker tracker, Reply reply) {
        if (reply instanceof Reply.Failure error) {
            onConnectionLost(master, tracker, error.text());
            return;
        }
        if (!(reply instanceof Reply.Push(List<Reply> items))) {
            tracker.confirmed.complete(null);
            return;
        }
        if (items.size() != 2 || !items.getFirst().text().equals("invalidate")) return;
        // The invalidation for FLUSHALL has no keys.
        if (items.getLast() == Reply.Nil.NIL) listener.uncertain();
        else for (var key : items.getLast().items()) listener.changed(key.text());
    }

    private void onConnectionLost(Endpoint master, Tracker tracker, String reason) {
        if (!trackers.remove(master, tracker)) return;
        if (tracker.connection != null) tracker.connection.close();
        listener.uncertain();
        tracker.confirmed.completeExceptionally(new RequestFailed(reason, false, 1));
        topology.refresh(null);
    }

    /// Drops the tracking connection of every master that has lost a followed slot. Called when the
    /// topology changes.
    private void onTopologyChange() {
        for (var master : List.copyOf(trackers.keySet())) {
            var tracker = trackers.get(master);
            if (tracker == null) continue;
            for (int slot : tracker.slots) {
                if (topology.master(slot).equals(master)) continue;
                onConnectionLost(master, tracker, "its slot has moved");
                break;
            }
        }
    }

    private void closeOnLoop() {
        if (closed) return;
        closed = true;
        dispatcher.removeCloseListener(closeTask);
        topology.removeChangeListener(topologyListener);
        for (var tracker : trackers.values()) {
            if (tracker.connection != null) tracker.connection.close();
            tracker.confirmed.completeExceptionally(RequestDispatcher.closedFailure());
        }
        trackers.clear();
        listener.uncertain();
    }
}
