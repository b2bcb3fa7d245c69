package hearsay.simulations.simulator.judge.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.State;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLogFixture;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The event log as trace events")
class TraceWriterTest {

    private final EventLogFixture fixture = new EventLogFixture();
    private final List<DeliveredMessage> arrows = new ArrayList<>();
    private long[] failureTimes = {};

    @Test
    void slices_follow_role_changes_and_downtime() throws Exception {
        fixture.at(2_000).note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed"));
        fixture.at(5_000).note("7000", WorldEvent.of(WorldEvent.RESTART, "is started"));
        fixture.at(5_001).note("7000", new LogLine("Connecting to MASTER 10.0.0.1:7003"));

        assertThat(slices(6_000))
                .containsExactly(
                        "7000: master 0..2000",
                        "7000: down 2000..5000",
                        "7000: master 5000..5001",
                        "7000: replica 5001..6000");
    }

    @Test
    void slices_on_one_track_are_nested() throws Exception {
        fixture.at(0).note("7000", WorldEvent.of(WorldEvent.BECOMES_MASTER, ""));
        fixture.at(1_000).note("7000", WorldEvent.of(WorldEvent.PAUSE, ""));
        fixture.at(2_000)
                .note(
                        "world",
                        WorldEvent.of(WorldEvent.PARTITION, "").withDetail("nodes", "7000 7003"));
        fixture.at(3_000).note("7000", WorldEvent.of(WorldEvent.RESUME, ""));
        fixture.at(3_500)
                .note("7000", new MemberEvent(new ClusterLogEvent.StateChanged(State.FAIL)));
        fixture.at(4_000)
                .note("world", WorldEvent.of(WorldEvent.HEAL, "").with(new Fact.FaultEnded("")));
        fixture.at(4_500).note("7000", new MemberEvent(new ClusterLogEvent.StateChanged(State.OK)));

        assertThat(slices(5_000))
                .containsExactly(
                        "7000: master 0..5000",
                        "7000: paused 1000..2000",
                        "7000: partitioned 2000..4000",
                        "7000: paused 2000..3000",
                        "7000: cluster_state:fail 3500..4000",
                        "7000: cluster_state:fail 4000..4500");
    }

    @Test
    void writes_events_as_instants_and_omits_noise() throws Exception {
        fixture.at(4_113)
                .note(
                        "7001",
                        WorldEvent.of("votes", "votes for " + EventLogFixture.id(7003))
                                .withDetail("epoch", 7));
        fixture.at(4_114).note("7001", new LogLine("Background saving started"));

        assertThat(events(5_000, "i"))
                .containsExactly(
                        Map.of(
                                "ph", "i",
                                "name", "votes",
                                "pid", "1",
                                "tid", "4",
                                "ts", "4113000.000",
                                "s", "t",
                                "args.text", "votes for 7003",
                                "args.details.epoch", "7"));
    }

    @Test
    void draws_message_as_flow_between_non_overlapping_slices() throws Exception {
        for (int to = 7001; to < 7006; to++)
            addArrow("7000", 4_000, "" + to, 4_001, "FAIL about 7003");
        addArrow("7001", 4_001, "7000", 4_001, "FAIL about 7003");

        List<Map<String, String>> flowStarts = events(5_000, "s");
        List<Map<String, String>> flowEnds = events(5_000, "f");
        assertThat(flowStarts).extracting(e -> e.get("id")).doesNotHaveDuplicates().hasSize(6);
        assertThat(flowEnds).extracting(e -> e.get("id")).doesNotHaveDuplicates().hasSize(6);
        assertThat(slices(5_000)).contains("7001 bus: FAIL about 7003 from 7000 4001..4001");

        Map<String, Double> nextFreeByTrack = new LinkedHashMap<>();
        List<Map<String, String>> slices = events(5_000, "X");
        for (Map<String, String> slice : slices) {
            if (!slice.getOrDefault("name", "").contains("FAIL")) continue;
            double from = Double.parseDouble(slice.get("ts"));
            assertThat(from)
                    .isGreaterThanOrEqualTo(nextFreeByTrack.getOrDefault(slice.get("tid"), 0.0));
            nextFreeByTrack.put(slice.get("tid"), from + Double.parseDouble(slice.get("dur")));
            assertThat(slice.get("dur")).isNotEqualTo("0.000");
        }
        for (Map<String, String> end : flowEnds)
            assertThat(slices)
                    .anySatisfy(slice -> {
                        assertThat(slice.get("tid")).isEqualTo(end.get("tid"));
                        assertThat(slice.get("ts")).isEqualTo(end.get("ts"));
                    });
    }

    @Test
    void counts_failed_operations_per_100_ms() throws Exception {
        failureTimes =
                LongStream.of(2_010, 2_020, 2_099, 2_100, 2_450)
                        .map(millis -> millis * 1_000_000)
                        .toArray();

        assertThat(events(3_000, "C"))
                .extracting(e ->
                        Double.parseDouble(e.get("ts")) / 1000 + ": " + e.get("args.per 100 ms"))
                .containsExactly(
                        "0.0: 0", "2000.0: 3", "2100.0: 1", "2200.0: 0", "2400.0: 1", "2500.0: 0");
        assertThat(events(3_000, "i")).isEmpty();
    }

    private void addArrow(
            String from, long sentMillis, String to, long receivedMillis, String text) {
        arrows.add(
                new DeliveredMessage(
                        from, sentMillis * 1_000_000, to, receivedMillis * 1_000_000, text));
    }

    private List<String> slices(long untilMillis) throws Exception {
        Map<String, String> tracks = new LinkedHashMap<>();
        for (Map<String, String> event : events(untilMillis, "M"))
            if (event.getOrDefault("name", "").equals("thread_name"))
                tracks.put(event.get("tid"), event.get("args.name"));
        List<String> slices = new ArrayList<>();
        for (Map<String, String> slice : events(untilMillis, "X")) {
            double from = Double.parseDouble(slice.get("ts")) / 1000;
            double to = from + Double.parseDouble(slice.get("dur")) / 1000;
            slices.add(
                    "%s: %s %.0f..%.0f"
                            .formatted(tracks.get(slice.get("tid")), slice.get("name"), from, to));
        }
        return slices;
    }

    /// Returns the trace events of one phase, with nested fields flattened to keys such as
    /// `args.text`.
    private List<Map<String, String>> events(long untilMillis, String phase) throws Exception {
        var text = new StringWriter();
        new TraceWriter(fixture.eventLog)
                .write(
                        fixture.eventLog.entries(),
                        arrows,
                        failureTimes,
                        untilMillis * 1_000_000,
                        text);
        List<Map<String, String>> events = new ArrayList<>();
        try (var parser = new JsonFactory().createParser(text.toString())) {
            while (!"traceEvents".equals(parser.currentName())) parser.nextToken();
            assertThat(parser.nextToken()).isEqualTo(JsonToken.START_ARRAY);
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                Map<String, String> event = new LinkedHashMap<>();
                flatten(parser, "", event);
                if (phase.equals(event.get("ph"))) events.add(event);
            }
            assertThat(parser.nextToken()).isEqualTo(JsonToken.END_OBJECT);
            assertThat(parser.nextToken()).isNull();
        }
        return events;
    }

    private static void flatten(JsonParser parser, String prefix, Map<String, String> target)
            throws Exception {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = prefix + parser.currentName();
            if (parser.nextToken() == JsonToken.START_OBJECT) flatten(parser, name + ".", target);
            else target.put(name, parser.getText());
        }
    }
}
