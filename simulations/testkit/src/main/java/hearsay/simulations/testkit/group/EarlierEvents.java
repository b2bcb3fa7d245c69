package hearsay.simulations.testkit.group;

import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;

/// The events of a test before it begins to record the protocol. A `never` must not overlook them.
/// Thread-safe.
final class EarlierEvents {
    private static final int MAX_EVENTS = 2_000;

    /// Messages are too expensive to record in every test. These events show that one was sent.
    private static final Map<String, String> EVENT_OF_MESSAGE =
            Map.of(
                    "auth-req",
                    "asks-for-votes",
                    "auth-ack",
                    "votes",
                    "fail",
                    "failed",
                    "mfstart",
                    "manual-failover",
                    "leader-req",
                    "+try-failover",
                    "leader-ack",
                    "+vote-for-leader",
                    "replicaof",
                    "+selected-slave");

    private final ArrayDeque<Occurrence> events = new ArrayDeque<>();
    private final Runnable subscription;

    EarlierEvents(Backend backend) {
        subscription =
                backend.subscribe(entry -> ProtocolEvents.eventsOf(entry).forEach(this::add));
    }

    private synchronized void add(Occurrence event) {
        if (event.name().equals(ProtocolEvents.LOG)) return;
        if (events.size() == MAX_EVENTS) events.removeFirst();
        events.add(event);
    }

    void stop() {
        subscription.run();
    }

    synchronized void clear() {
        events.clear();
    }

    /// Returns the events of a name, or those that accompany a message of that name.
    synchronized List<Occurrence> find(String name) {
        String wanted = EVENT_OF_MESSAGE.getOrDefault(name, name);
        return events.stream().filter(event -> event.name().equals(wanted)).toList();
    }
}
