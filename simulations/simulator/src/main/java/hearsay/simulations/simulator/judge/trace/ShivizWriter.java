package hearsay.simulations.simulator.judge.trace;

import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Writes the event log for ShiViz, which draws the happens-before relation. Each event takes two
/// lines: the host with its vector clock, then the event.
///
/// ```
/// 7001 {"7000":3,"7001":12}
/// 4.190 votes: votes for 7003 in epoch 7
/// ```
///
/// The output matches ShiViz' default pattern, `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`. A host
/// increments its own clock entry with every event, and merges the sender's clock with every
/// message that it receives. PINGs and PONGs are not included, so the diagram shows less causality
/// than there was.
///
/// Source: https://bestchai.bitbucket.io/shiviz; F. Mattern, "Virtual Time and Global States of
/// Distributed Systems", 1988.
public final class ShivizWriter {

    private final NodeNames names;
    private final ScenarioClock scenarioClock;

    public ShivizWriter(EventLog log) {
        names = log.names();
        scenarioClock = log.clock();
    }

    /// The order of events within one nanosecond: receive, act, send. A message with zero latency
    /// is received last, after it was sent.
    private enum Kind {
        RECEIVE,
        LOCAL,
        SEND,
        IMMEDIATE_RECEIVE
    }

    /// @param message index of the message, or -1 for none
    private record Event(String host, long nanos, Kind kind, String text, int message) {}

    /// @param entries the events, preferably without noise; see [Excerpt#isNoise]
    public void write(
            List<EventLogEntry> entries, List<DeliveredMessage> messages, Appendable out) {
        Map<String, Map<String, Long>> clocks = new LinkedHashMap<>();
        Map<Integer, Map<String, Long>> inFlight = new LinkedHashMap<>();
        try {
            for (Event event : collectEvents(entries, messages)) {
                Map<String, Long> clock =
                        clocks.computeIfAbsent(event.host(), _ -> new TreeMap<>());
                clock.merge(event.host(), 1L, Long::sum);
                switch (event.kind()) {
                    case SEND -> inFlight.put(event.message(), new TreeMap<>(clock));
                    case RECEIVE, IMMEDIATE_RECEIVE -> {
                        Map<String, Long> senderClock = inFlight.remove(event.message());
                        if (senderClock == null)
                            throw new IllegalStateException("received before it was sent");
                        senderClock.forEach((host, count) -> clock.merge(host, count, Math::max));
                    }
                    case LOCAL -> {}
                }
                out.append(event.host()).append(' ').append(formatClock(clock)).append('\n');
                out.append(event.text().replace('\n', ' ')).append('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Event> collectEvents(
            List<EventLogEntry> entries, List<DeliveredMessage> messages) {
        List<Event> events = new ArrayList<>();
        for (EventLogEntry entry : entries)
            events.add(
                    new Event(
                            entry.source(),
                            entry.nanos(),
                            Kind.LOCAL,
                            formatSeconds(entry.nanos())
                                    + entry.type()
                                    + ": "
                                    + names.replaceIds(entry.text()),
                            -1));
        for (int i = 0; i < messages.size(); i++) {
            DeliveredMessage message = messages.get(i);
            boolean isInstant = message.sentNanos() == message.receivedNanos();
            events.add(
                    new Event(
                            message.from(),
                            message.sentNanos(),
                            Kind.SEND,
                            formatSeconds(message.sentNanos())
                                    + "to "
                                    + message.to()
                                    + ": "
                                    + message.text(),
                            i));
            events.add(
                    new Event(
                            message.to(),
                            message.receivedNanos(),
                            isInstant ? Kind.IMMEDIATE_RECEIVE : Kind.RECEIVE,
                            formatSeconds(message.receivedNanos())
                                    + "from "
                                    + message.from()
                                    + ": "
                                    + message.text(),
                            i));
        }
        events.sort(Comparator.comparingLong(Event::nanos).thenComparing(Event::kind));
        return events;
    }

    private String formatSeconds(long nanos) {
        return scenarioClock.format(nanos) + " ";
    }

    private static String formatClock(Map<String, Long> clock) {
        return clock.entrySet().stream()
                .map(entry -> '"' + entry.getKey() + "\":" + entry.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }
}
