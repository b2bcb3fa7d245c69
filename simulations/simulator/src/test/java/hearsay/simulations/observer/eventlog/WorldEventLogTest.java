package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import hearsay.simulations.simulator.judge.trace.EventLogFiles;
import hearsay.simulations.simulator.judge.trace.TrafficRecorder;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The event log of a world in which a master crashes")
class WorldEventLogTest {

    private static final long SECOND = 1_000_000_000;

    @TempDir private Path tempDir = Path.of("");

    @Test
    void all_log_formats_contain_failover_events() throws Exception {
        TrafficRecorder recorder = runFailover(4);

        assertThat(eventTypes("7000", "7003"))
                .containsSubsequence(
                        "7000 crash",
                        "7003 asks-for-votes",
                        "7003 elected",
                        "7003 takes-slots",
                        "7000 restart",
                        "7000 follows");
        // Either order is possible: a replica may learn of the failure before it suspects the node
        // itself.
        assertThat(read("events.txt"))
                .containsPattern("suspects +suspects 7000")
                .containsPattern("failed +declares 7000 failed");
        assertThat(read("events.txt")).contains("votes for 7003 in epoch 7", "takes slots 0-5460");
        assertThat(read("events.jsonl").lines())
                .allMatch(line -> line.startsWith("{\"nanos\":") && line.endsWith("}"))
                .anyMatch(
                        line -> line.contains("\"details\":{\"candidate\":\"7003\",\"epoch\":7}"));
        assertThat(recorder.traffic().notable())
                .extracting(message -> message.content().text())
                .contains("FAILOVER_AUTH_REQUEST in epoch 7", "FAILOVER_AUTH_ACK in epoch 7")
                .doesNotContain("PING", "PONG");
        assertValidClocks(read("shiviz.log"));
        assertThat(read("trace.json")).contains("failed operations");
        try (var json = new JsonFactory().createParser(read("trace.json"))) {
            while (json.nextToken() != null) assertThat(json.currentToken()).isNotNull();
        }
    }

    @Test
    void same_seed_produces_identical_log_files() throws Exception {
        runFailover(7);
        Map<String, String> first = readLogFiles();
        runFailover(7);
        assertThat(readLogFiles()).isEqualTo(first);
        runFailover(8);
        assertThat(readLogFiles()).isNotEqualTo(first);
    }

    private TrafficRecorder runFailover(long seed) throws Exception {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), seed)) {
            var recorder = new TrafficRecorder(world, 0, _ -> {});
            world.network().setTap(recorder);
            world.runFor(12 * SECOND);
            world.eventLog().note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed"));
            world.host(7000).crash();
            world.runFor(15 * SECOND);
            world.eventLog().note("7000", WorldEvent.of(WorldEvent.RESTART, "is started again"));
            world.host(7000).start();
            world.runFor(5 * SECOND);
            EventLogFiles.write(
                    tempDir,
                    world.eventLog(),
                    recorder.traffic(),
                    new long[] {SECOND, 2 * SECOND},
                    world.nanos());
            return recorder;
        }
    }

    /// Checks the vector clocks: each host numbers its own events without gaps, and knows no event
    /// of another host that has not been logged yet.
    private static void assertValidClocks(String log) {
        var event = Pattern.compile("(\\S*) \\{(.*)}\\n(.*)\\n");
        Map<String, Long> ownCounts = new LinkedHashMap<>();
        Matcher matcher = event.matcher(log);
        int events = 0;
        int mergedEntries = 0;
        while (matcher.find()) {
            events++;
            String host = matcher.group(1);
            for (String part : matcher.group(2).split(",")) {
                String[] clockEntry = part.replace("\"", "").split(":");
                long count = Long.parseLong(clockEntry[1]);
                if (clockEntry[0].equals(host))
                    assertThat(count).isEqualTo(ownCounts.merge(host, 1L, Long::sum));
                else {
                    mergedEntries++;
                    assertThat(count)
                            .isLessThanOrEqualTo(ownCounts.getOrDefault(clockEntry[0], 0L));
                }
            }
        }
        assertThat(log.lines().count()).isEqualTo(2L * events);
        assertThat(mergedEntries).isPositive();
    }

    private List<String> eventTypes(String... nodes) throws Exception {
        return read("events.txt")
                .lines()
                .map(line -> line.strip().split(" +"))
                .filter(columns -> List.of(nodes).contains(columns[1]))
                .map(columns -> columns[1] + " " + columns[2])
                .toList();
    }

    private Map<String, String> readLogFiles() throws Exception {
        Map<String, String> files = new LinkedHashMap<>();
        for (String name : List.of("events.txt", "events.jsonl", "shiviz.log", "trace.json"))
            files.put(name, read(name));
        return files;
    }

    private String read(String name) throws Exception {
        return Files.readString(tempDir.resolve(name));
    }
}
