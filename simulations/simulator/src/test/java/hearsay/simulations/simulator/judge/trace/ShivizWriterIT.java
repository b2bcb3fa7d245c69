package hearsay.simulations.simulator.judge.trace;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLogFixture;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.tiers.ComputeOnly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The event log for ShiViz")
@ComputeOnly
class ShivizWriterIT {

    /// The default pattern that ShiViz offers for a pasted log.
    private static final Pattern SHIVIZ_PATTERN =
            Pattern.compile("(?<host>\\S*) (?<clock>\\{.*})\\n(?<event>.*)\\n");

    private static final long MILLI = 1_000_000;

    private final EventLogFixture fixture = new EventLogFixture();
    private final List<DeliveredMessage> arrows = new ArrayList<>();

    private record ParsedEvent(String host, Map<String, Long> clock, String event) {
        boolean isCausallyAfter(ParsedEvent other) {
            return clock.getOrDefault(other.host(), 0L)
                    >= other.clock().getOrDefault(other.host(), Long.MAX_VALUE);
        }
    }

    @Test
    void increments_own_clock_and_merges_on_receive() {
        fixture.at(4_000)
                .note("7003", WorldEvent.of("asks-for-votes", "asks for votes in epoch 7"));
        addArrow("7003", 4_000, "7001", 4_001, "FAILOVER_AUTH_REQUEST in epoch 7");
        fixture.at(4_001).note("7001", WorldEvent.of("votes", "votes for 7003 in epoch 7"));
        addArrow("7001", 4_001, "7003", 4_002, "FAILOVER_AUTH_ACK in epoch 7");
        fixture.at(4_002).note("7003", WorldEvent.of("elected", "is the new master"));

        assertThat(writeLog())
                .isEqualTo(
                        """
                        7003 {"7003":1}
                        4.000 asks-for-votes: asks for votes in epoch 7
                        7003 {"7003":2}
                        4.000 to 7001: FAILOVER_AUTH_REQUEST in epoch 7
                        7001 {"7001":1,"7003":2}
                        4.001 from 7003: FAILOVER_AUTH_REQUEST in epoch 7
                        7001 {"7001":2,"7003":2}
                        4.001 votes: votes for 7003 in epoch 7
                        7001 {"7001":3,"7003":2}
                        4.001 to 7003: FAILOVER_AUTH_ACK in epoch 7
                        7003 {"7001":3,"7003":3}
                        4.002 from 7001: FAILOVER_AUTH_ACK in epoch 7
                        7003 {"7001":3,"7003":4}
                        4.002 elected: is the new master
                        """);
    }

    @Test
    void orders_zero_latency_receive_after_send() {
        addArrow("7000", 5, "7001", 5, "FAIL about 7002");
        assertThat(parse(writeLog())).extracting(ParsedEvent::host).containsExactly("7000", "7001");
    }

    @Test
    void vector_clocks_match_happens_before_relation() {
        var random = new Random(4);
        for (int i = 0; i < 300; i++) {
            String from = "" + (7000 + random.nextInt(6));
            String to = "" + (7000 + random.nextInt(6));
            long sent = 10L * i + random.nextInt(10);
            fixture.at(10L * i).note(from, WorldEvent.of("fails", "event " + i));
            if (!from.equals(to))
                addArrow(from, sent, to, sent + random.nextInt(500), "message " + i);
        }
        List<ParsedEvent> events = parse(writeLog());
        assertThat(events).hasSize(300 + 2 * arrows.size());

        // Compute happened-before by brute force, following each host's own events and the
        // messages.
        for (int i = 0; i < events.size(); i++) {
            boolean[] reached = reachedFrom(i, events);
            for (int j = 0; j < events.size(); j++)
                assertThat(events.get(j).isCausallyAfter(events.get(i)))
                        .as("%s causally follows %s", events.get(j), events.get(i))
                        .isEqualTo(reached[j]);
        }
    }

    private static boolean[] reachedFrom(int start, List<ParsedEvent> events) {
        var reached = new boolean[events.size()];
        reached[start] = true;
        for (int i = start; i < events.size(); i++) {
            if (!reached[i]) continue;
            ParsedEvent event = events.get(i);
            for (int j = i + 1; j < events.size(); j++) {
                ParsedEvent later = events.get(j);
                if (later.host().equals(event.host()) || isReceiptOf(event, later))
                    reached[j] = true;
            }
        }
        return reached;
    }

    private static boolean isReceiptOf(ParsedEvent send, ParsedEvent receive) {
        int to = send.event().indexOf(" to ");
        int from = receive.event().indexOf(" from ");
        if (to < 0 || from < 0) return false;
        return send.event()
                .substring(send.event().indexOf(": "))
                .equals(receive.event().substring(receive.event().indexOf(": ")));
    }

    private void addArrow(
            String from, long sentMillis, String to, long receivedMillis, String text) {
        arrows.add(
                new DeliveredMessage(from, sentMillis * MILLI, to, receivedMillis * MILLI, text));
    }

    private String writeLog() {
        var text = new StringBuilder();
        new ShivizWriter(fixture.eventLog).write(fixture.eventLog.entries(), arrows, text);
        return text.toString();
    }

    private static List<ParsedEvent> parse(String log) {
        List<ParsedEvent> events = new ArrayList<>();
        var matcher = SHIVIZ_PATTERN.matcher(log);
        int end = 0;
        while (matcher.find()) {
            assertThat(matcher.start()).isEqualTo(end);
            end = matcher.end();
            Map<String, Long> clock = new TreeMap<>();
            for (String part : matcher.group("clock").replaceAll("[{}\"]", "").split(","))
                clock.put(
                        part.substring(0, part.indexOf(':')),
                        Long.valueOf(part.substring(part.indexOf(':') + 1)));
            events.add(new ParsedEvent(matcher.group("host"), clock, matcher.group("event")));
        }
        assertThat(end).isEqualTo(log.length());
        return events;
    }
}
