package hearsay.simulations.serve;

import hearsay.simulations.console.web.EventStream;
import hearsay.simulations.testkit.embedded.GroupControl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Sends a group's event log to one client, until the group is removed.
final class EventSender {

    /// A stream notices that its client has gone only when it writes.
    private static final Duration KEEP_ALIVE_PERIOD = Duration.ofSeconds(1);

    /// A stream with commands lags by this much, so that most commands have their reply.
    private static final Duration COMMAND_LAG = Duration.ofMillis(100);

    private final ServedGroup group;
    private final EventStream stream;
    private long lastId;

    /// @param after the ID of the last event that the client has
    EventSender(ServedGroup group, EventStream stream, long after) {
        this.group = group;
        this.stream = stream;
        lastId = after;
    }

    void sendEvents() throws IOException, InterruptedException {
        stream.sendKeepAlive();
        boolean isLastRead = false;
        while (!isLastRead) {
            isLastRead = group.isClosing();
            send(
                    group.control()
                            .eventsAfter(lastId, isLastRead ? Duration.ZERO : KEEP_ALIVE_PERIOD));
        }
    }

    /// Commands wake nobody, so this polls.
    void sendEventsAndCommands() throws IOException, InterruptedException {
        var control = group.control();
        long fromNanos =
                control.eventsAfter(0, Duration.ZERO).stream()
                        .filter(event -> event.id() <= lastId)
                        .mapToLong(GroupControl.Event::nanos)
                        .max()
                        .orElse(-1);
        while (!group.isClosing()) {
            long toNanos = Math.max(fromNanos, control.nanos() - COMMAND_LAG.toNanos());
            send(control.eventsAndCommands(fromNanos, toNanos));
            fromNanos = toNanos;
            Thread.sleep(COMMAND_LAG);
        }
        send(control.eventsAndCommands(fromNanos, control.nanos() + COMMAND_LAG.toNanos()));
    }

    /// A command gets the ID of the event before it, from which a client can resume.
    private void send(List<GroupControl.Event> events) throws IOException {
        if (events.isEmpty()) stream.sendKeepAlive();
        for (var event : events) {
            if (event.id() != 0) lastId = event.id();
            var numbered =
                    new GroupControl.Event(lastId, event.nanos(), event.source(), event.text());
            stream.send(lastId, "log", JsonViews.event(numbered).toString());
        }
    }
}
