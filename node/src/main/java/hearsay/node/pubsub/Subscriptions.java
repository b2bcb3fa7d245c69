package hearsay.node.pubsub;

import hearsay.node.encoding.Heap;
import hearsay.node.resp.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A two-way index between subscribers and the names they subscribe to, for one kind of
/// subscription. Preserves insertion order.
///
/// @param <S> the subscriber type, normally a session
final class Subscriptions<S> {

    /// Heap overhead per name, excluding its bytes: its object, its map entry and its subscriber
    /// set.
    private static final long BYTES_PER_NAME = Heap.objectSize(8) + Heap.objectSize(28) + 176;

    /// A name with subscribers.
    static final class Topic<S> {
        final Bytes name;
        final Set<S> subscribers = new LinkedHashSet<>();

        private Topic(Bytes name) {
            this.name = name;
        }
    }

    private final Map<Bytes, Topic<S>> topics = new LinkedHashMap<>();
    private final Map<S, Set<Topic<S>>> bySubscriber = new LinkedHashMap<>();
    private long memoryBytes;

    /// Adds a subscription. Does nothing if it already exists.
    void add(S subscriber, Bytes name) {
        var topic = topics.get(name);
        if (topic == null) {
            topic = new Topic<>(name);
            topics.put(name, topic);
            memoryBytes += BYTES_PER_NAME + Heap.byteArraySize(name.length());
        }
        if (!topic.subscribers.add(subscriber)) return;
        bySubscriber.computeIfAbsent(subscriber, _ -> new LinkedHashSet<>()).add(topic);
    }

    void remove(S subscriber, Bytes name) {
        var topic = topics.get(name);
        if (topic == null) return;
        leave(topic, subscriber);
        var subscribedTopics = bySubscriber.get(subscriber);
        if (subscribedTopics == null || !subscribedTopics.remove(topic)) return;
        if (subscribedTopics.isEmpty()) bySubscriber.remove(subscriber);
    }

    void removeAll(S subscriber) {
        var subscribedTopics = bySubscriber.remove(subscriber);
        if (subscribedTopics == null) return;
        for (var topic : subscribedTopics) leave(topic, subscriber);
    }

    /// Returns a subscriber's number of subscriptions.
    int count(S subscriber) {
        var subscribedTopics = bySubscriber.get(subscriber);
        return subscribedTopics == null ? 0 : subscribedTopics.size();
    }

    /// Returns a copy of the names that a subscriber is subscribed to.
    List<Bytes> of(S subscriber) {
        var subscribedTopics = bySubscriber.get(subscriber);
        if (subscribedTopics == null) return List.of();
        var names = new ArrayList<Bytes>(subscribedTopics.size());
        for (var topic : subscribedTopics) names.add(topic.name);
        return names;
    }

    /// Returns the topic of a name, or null if it has no subscribers.
    @Nullable Topic<S> findTopic(Bytes name) {
        return topics.get(name);
    }

    /// Returns all topics that have subscribers. Callers must not modify the collection.
    Collection<Topic<S>> topics() {
        return topics.values();
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    /// Returns the heap used by the names in bytes, excluding per-subscriber memory.
    long memory() {
        return memoryBytes;
    }

    private void leave(Topic<S> topic, S subscriber) {
        topic.subscribers.remove(subscriber);
        if (!topic.subscribers.isEmpty()) return;
        topics.remove(topic.name);
        memoryBytes -= BYTES_PER_NAME + Heap.byteArraySize(topic.name.length());
    }
}
