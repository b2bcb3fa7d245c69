package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Subscribes to channels, patterns and sharded channels. It resubscribes automatically after a
/// failover, a slot migration or a broken connection.
///
/// Pub/Sub has no delivery guarantee for absent subscribers: messages published between two
/// subscriptions are lost. [Listener#interrupted] and [Listener#resumed] mark the period in which
/// that may have happened.
///
/// Channels and patterns are subscribed on any node, because a cluster broadcasts their messages.
/// Sharded channels are subscribed on the master of their slot. This class is thread-safe.
///
/// Source: Redis documentation, "Redis Pub/Sub", "Sharded Pub/Sub".
public final class Subscriber implements AutoCloseable {

    /// Receives messages. Called on the client's thread; must neither block nor throw.
    public interface Listener {
        /// Called for a message on a regular or sharded channel.
        void message(String channel, byte[] message);

        /// Called for a message on a channel that matches a pattern.
        default void message(String pattern, String channel, byte[] message) {}

        /// Called when the subscription is lost. Messages may be missed from now on.
        default void interrupted(String channel, String reason) {}

        /// Called when the subscription has been restored.
        default void resumed(String channel) {}
    }

    private enum TopicKind {
        CHANNEL("SUBSCRIBE", "UNSUBSCRIBE"),
        PATTERN("PSUBSCRIBE", "PUNSUBSCRIBE"),
        SHARD("SSUBSCRIBE", "SUNSUBSCRIBE");

        private final byte[] subscribe;
        private final byte[] unsubscribe;

        TopicKind(String subscribe, String unsubscribe) {
            this.subscribe = subscribe.getBytes(StandardCharsets.US_ASCII);
            this.unsubscribe = unsubscribe.getBytes(StandardCharsets.US_ASCII);
        }
    }

    private record Topic(TopicKind kind, String text) {
        byte[] toBytes() {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        int slot() {
            return kind == TopicKind.SHARD ? HashSlot.of(toBytes()) : Route.NO_SLOT;
        }
    }

    /// A requested subscription and the connection that carries it.
    private static final class Subscription {
        private final Topic topic;
        private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
        private @Nullable ChannelLink channelLink;
        private boolean interrupted;

        Subscription(Topic topic) {
            this.topic = topic;
        }
    }

    /// A subscriber connection and its unacknowledged commands.
    private static final class ChannelLink {
        private final Deque<PendingCommand> pending = new ArrayDeque<>();
        private @Nullable ListeningConnection connection;

        private record PendingCommand(Topic topic, boolean subscribe) {}
    }

    private final RequestDispatcher dispatcher;
    private final Topology topology;
    private final Listener listener;
    private final Runnable topologyListener = this::onTopologyChange;
    private final Runnable closeTask = this::closeOnLoop;
    private final Map<Topic, Subscription> subscriptions = new LinkedHashMap<>();
    private final Map<Endpoint, ChannelLink> links = new LinkedHashMap<>();
    private @Nullable Endpoint broadcastNode;
    private @Nullable Endpoint lastFailedNode;
    private int pauses;
    private boolean retryScheduled;
    private boolean closed;

    Subscriber(RequestDispatcher dispatcher, Topology topology, Listener listener) {
        this.dispatcher = dispatcher;
        this.topology = topology;
        this.listener = listener;
        dispatcher.onLoop(
                () -> {
                    dispatcher.addCloseListener(closeTask);
                    topology.addChangeListener(topologyListener);
                },
                () -> {});
    }

    /// Subscribes to a channel used with PUBLISH.
    ///
    /// @return a stage that completes when a node has confirmed the subscription, or fails with a
    ///   [RequestFailed] if none ever will
    public CompletionStage<Void> subscribe(String channel) {
        return add(new Topic(TopicKind.CHANNEL, channel));
    }

    /// Subscribes to all channels that match a pattern such as `news.*`.
    public CompletionStage<Void> subscribePattern(String pattern) {
        return add(new Topic(TopicKind.PATTERN, pattern));
    }

    /// Subscribes to a sharded channel, used with SPUBLISH.
    public CompletionStage<Void> subscribeSharded(String channel) {
        return add(new Topic(TopicKind.SHARD, channel));
    }

    public void unsubscribe(String channel) {
        remove(new Topic(TopicKind.CHANNEL, channel));
    }

    public void unsubscribePattern(String pattern) {
        remove(new Topic(TopicKind.PATTERN, pattern));
    }

    public void unsubscribeSharded(String channel) {
        remove(new Topic(TopicKind.SHARD, channel));
    }

    @Override
    public void close() {
        dispatcher.onLoop(closeTask, () -> {});
    }

    private CompletionStage<Void> add(Topic topic) {
        var confirmed = new CompletableFuture<Void>();
        dispatcher.onLoop(
                () -> {
                    if (closed || dispatcher.isClosed()) {
                        confirmed.completeExceptionally(RequestDispatcher.closedFailure());
                        return;
                    }
                    var subscription = subscriptions.computeIfAbsent(topic, Subscription::new);
                    subscription.confirmed.whenComplete((_, failure) -> {
                        if (failure == null) confirmed.complete(null);
                        else confirmed.completeExceptionally(failure);
                    });
                    attach(subscription);
                },
                () -> confirmed.completeExceptionally(RequestDispatcher.closedFailure()));
        return confirmed;
    }

    private void remove(Topic topic) {
        dispatcher.onLoop(
                () -> {
                    var subscription = subscriptions.remove(topic);
                    if (subscription != null) leave(subscription);
                },
                () -> {});
    }

    private void closeOnLoop() {
        if (closed) return;
        closed = true;
        dispatcher.removeCloseListener(closeTask);
        topology.removeChangeListener(topologyListener);
        for (var subscription : subscriptions.values())
            subscription.confirmed.completeExceptionally(RequestDispatcher.closedFailure());
        subscriptions.clear();
        for (var channelLink : List.copyOf(links.values()))
            if (channelLink.connection != null) channelLink.connection.close();
        links.clear();
    }

    /// Moves subscriptions that are on the wrong node. Called when the topology changes.
    private void onTopologyChange() {
        if (closed) return;
        if (broadcastNode != null && !topology.contains(broadcastNode)) broadcastNode = null;
        for (var subscription : List.copyOf(subscriptions.values())) {
            var current = subscription.channelLink;
            if (current != null && current == links.get(nodeFor(subscription.topic))) continue;
            leave(subscription);
            attach(subscription);
        }
        closeUnused();
    }

    private Endpoint nodeFor(Topic topic) {
        if (topic.kind() == TopicKind.SHARD) return topology.master(topic.slot());
        var node = broadcastNode;
        if (node == null) node = topology.anyMaster(lastFailedNode);
        broadcastNode = node;
        return node;
    }

    private void attach(Subscription subscription) {
        if (closed || subscription.channelLink != null) return;
        var node = nodeFor(subscription.topic);
        var existing = links.get(node);
        var channelLink = existing == null ? open(node) : existing;
        subscription.channelLink = channelLink;
        if (channelLink.connection != null && channelLink.connection.isOpen())
            sendCommand(channelLink, subscription.topic, true);
    }

    private void attachAll() {
        retryScheduled = false;
        for (var subscription : List.copyOf(subscriptions.values())) attach(subscription);
    }

    private ChannelLink open(Endpoint endpoint) {
        var channelLink = new ChannelLink();
        links.put(endpoint, channelLink);
        var connection =
                ListeningConnection.open(
                        endpoint,
                        dispatcher.settings(),
                        dispatcher.ports(),
                        opened -> onOpened(channelLink, opened),
                        reply -> onReply(channelLink, endpoint, reply),
                        reason -> onConnectionLost(channelLink, endpoint, reason));
        if (channelLink.connection == null) channelLink.connection = connection;
        return channelLink;
    }

    private void onOpened(ChannelLink channelLink, ListeningConnection connection) {
        channelLink.connection = connection;
        for (var subscription : subscriptions.values())
            if (subscription.channelLink == channelLink)
                sendCommand(channelLink, subscription.topic, true);
    }

    private static void sendCommand(ChannelLink channelLink, Topic topic, boolean subscribe) {
        var connection = channelLink.connection;
        if (connection == null || !connection.isOpen()) return;
        channelLink.pending.add(new ChannelLink.PendingCommand(topic, subscribe));
        connection.send(
                subscribe ? topic.kind().subscribe : topic.kind().unsubscribe, topic.toBytes());
    }

    private void leave(Subscription subscription) {
        var channelLink = subscription.channelLink;
        subscription.channelLink = null;
        if (channelLink != null) sendCommand(channelLink, subscription.topic, false);
        if (subscriptions.containsKey(subscription.topic))
            interrupt(subscription, "the channel has moved to another node");
    }

    private void closeUnused() {
        links.values()
                .removeIf(channelLink -> {
                    for (var subscription : subscriptions.values())
                        if (subscription.channelLink == channelLink) return false;
                    if (channelLink.connection != null) channelLink.connection.close();
                    return true;
                });
    }

    private void onReply(ChannelLink channelLink, Endpoint from, Reply reply) {
        if (closed) return;
        if (reply instanceof Reply.Failure error) {
            onError(channelLink, from, error);
            return;
        }
        var items = ListeningConnection.pushItems(reply);
        if (items == null || items.size() < 3) return;
        var kind = items.getFirst().text().toLowerCase(Locale.ROOT);
        switch (kind) {
            case "message", "smessage" ->
                    listener.message(items.get(1).text(), toBytes(items.get(2)));
            case "pmessage" ->
                    listener.message(
                            items.get(1).text(), items.get(2).text(), toBytes(items.get(3)));
            case "subscribe" ->
                    onSubscribed(channelLink, new Topic(TopicKind.CHANNEL, items.get(1).text()));
            case "psubscribe" ->
                    onSubscribed(channelLink, new Topic(TopicKind.PATTERN, items.get(1).text()));
            case "ssubscribe" ->
                    onSubscribed(channelLink, new Topic(TopicKind.SHARD, items.get(1).text()));
            case "unsubscribe", "punsubscribe", "sunsubscribe" ->
                    onUnsubscribed(channelLink, items.get(1).text());
            default -> {}
        }
    }

    private void onSubscribed(ChannelLink channelLink, Topic topic) {
        channelLink.pending.poll();
        var subscription = subscriptions.get(topic);
        if (subscription == null || subscription.channelLink != channelLink) return;
        pauses = 0;
        lastFailedNode = null;
        subscription.confirmed.complete(null);
        if (!subscription.interrupted) return;
        subscription.interrupted = false;
        listener.resumed(topic.text());
    }

    /// Handles an unsubscribe push: either the reply to our own command, or sent unprompted because
    /// the slot has left that node.
    private void onUnsubscribed(ChannelLink channelLink, String channel) {
        var next = channelLink.pending.peek();
        if (next != null && !next.subscribe() && next.topic().text().equals(channel)) {
            channelLink.pending.remove();
            return;
        }
        var subscription = subscriptions.get(new Topic(TopicKind.SHARD, channel));
        if (subscription == null || subscription.channelLink != channelLink) return;
        subscription.channelLink = null;
        interrupt(subscription, "its slot has moved");
        topology.refresh(null);
        scheduleRetry();
    }

    private void onError(ChannelLink channelLink, Endpoint from, Reply.Failure error) {
        var pending = channelLink.pending.poll();
        var subscription = pending == null ? null : subscriptions.get(pending.topic());
        if (subscription == null || subscription.channelLink != channelLink) return;
        subscription.channelLink = null;
        var errorKind = ErrorKind.of(error);
        if (errorKind == null) {
            subscriptions.remove(subscription.topic);
            subscription.confirmed.completeExceptionally(new RequestFailed(error.text(), false, 1));
            return;
        }
        dispatcher.recordError(errorKind);
        interrupt(subscription, error.text());
        var redirection = errorKind == ErrorKind.MOVED ? Redirection.parse(error, from) : null;
        if (redirection != null) topology.updateSlot(redirection.slot(), redirection.endpoint());
        topology.refresh(redirection == null ? null : redirection.endpoint());
        scheduleRetry();
    }

    private void onConnectionLost(ChannelLink channelLink, Endpoint endpoint, String reason) {
        if (closed) return;
        links.remove(endpoint, channelLink);
        if (endpoint.equals(broadcastNode)) broadcastNode = null;
        lastFailedNode = endpoint;
        for (var subscription : subscriptions.values()) {
            if (subscription.channelLink != channelLink) continue;
            subscription.channelLink = null;
            interrupt(subscription, reason);
        }
        dispatcher.recordError(ErrorKind.BROKEN);
        topology.markUnresponsive(endpoint);
        topology.refresh(null);
        scheduleRetry();
    }

    private void interrupt(Subscription subscription, String reason) {
        if (subscription.interrupted || !subscription.confirmed.isDone()) return;
        subscription.interrupted = true;
        listener.interrupted(subscription.topic.text(), reason);
    }

    private void scheduleRetry() {
        if (retryScheduled || closed) return;
        retryScheduled = true;
        long current = dispatcher.nowMillis() + dispatcher.pauseMillis(pauses++);
        var _ = dispatcher.wakeAt(current, this::attachAll);
    }

    private static byte[] toBytes(Reply message) {
        return message instanceof Reply.Bulk bulk
                ? bulk.bytes()
                : message.text().getBytes(StandardCharsets.UTF_8);
    }
}
