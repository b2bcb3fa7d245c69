package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.simulator.answer.Line;
import hearsay.simulations.simulator.answer.TimelineText;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Asks the nodes of drawn scenarios for their state at drawn moments, and compares their replies
/// with the timeline.
@ComputeOnly
@Randomized
@Timeout(1200)
class TimelineOracleIT {
    private static final int SCALE = Integer.getInteger("hearsay.draw.scale", 1);
    private static final int MOMENTS = 4;
    private static final List<String> QUESTIONS =
            List.of("ROLE", "INFO replication", "CLUSTER INFO", "CLUSTER NODES");

    /// A reply may have been on its way for this long, unless a fault delays it.
    private static final long TRAVEL_NANOS = 20_000_000;

    private static final String DELAYS_REPLIES =
            "delay =|loss =|hold =|bandwidth|latency|network\\.|places|isolate|partition|halves|mute|deaf|capacity|slow-disk";

    /// The states that only end another one, whose line has its duration.
    private static final String ENDINGS =
            "resumed|loaded|unlinked|serving|saving|trusts|untilted|healed|slot-closed";

    private final List<String> disagreements = new ArrayList<>();
    private int comparisonCount;

    @Test
    void timeline_agrees_with_the_model(@TempDir Path directory) {
        compare(new Cli(directory), 100 * SCALE);
    }

    @Test
    void timeline_agrees_with_a_real_server(@TempDir Path directory) {
        compare(
                new Cli(directory),
                20 * SCALE,
                "--server",
                ExternalTools.requireServer("redis-7.2").toString());
    }

    @Test
    void each_change_is_printed_or_counted() {
        int done = 0;
        for (long seed = 1; done < 50 * SCALE; seed++) {
            Draft draft = new Generator(seed).next();
            if (draft.has("like|places")) continue;
            try {
                assertComplete(
                        SeedRuns.of(
                                ScenarioFile.read(draft.toString(), "drawn.conf", new TreeMap<>()),
                                seed));
                done++;
            } catch (InvalidScenarioException _) {
                // The generator draws some invalid combinations.
            }
        }
    }

    private static void assertComplete(RunResult result) {
        List<Span<?>> changes = result.service().changes();
        for (var entry : result.eventLog().entries())
            if (entry.nanos() >= result.shards().startNanos()
                    && entry.nanos() < result.shards().healedNanos()
                    && entry.type().matches("start|becomes-master|partition|state-fail"))
                assertThat(changes)
                        .as("%s", entry)
                        .anyMatch(change -> change.fromNanos() == entry.nanos());
        long told =
                changes.stream()
                        .filter(change -> !change.kind().keyword().matches(ENDINGS))
                        .count();
        for (int rows : List.of(4, 10, 1000)) {
            TimelineText text = TimelineText.of(result).shortened(rows, _ -> 1);
            assertThat(text.format()).hasSizeLessThanOrEqualTo(rows);
            assertThat(
                            text.lines().stream().mapToLong(Line::changeCount).sum()
                                    + text.omittedCount())
                    .isEqualTo(told);
        }
    }

    private void compare(Cli cli, int scenarioCount, String... options) {
        long seed = Long.getLong("hearsay.draw.first", 1);
        for (int done = 0; done < scenarioCount; seed++) {
            Draft draft = new Generator(seed).next();
            if (draft.has("^steps")) continue;
            try {
                JSONObject timeline =
                        cli.ask(withQuestions(draft), List.of(), options)
                                .json()
                                .getJSONObject("timeline");
                new Comparison(draft, timeline).run();
                done++;
            } catch (Cli.RefusedException _) {
                // Real servers refuse many of the drawn features.
            }
        }
        System.out.printf("%s comparisons in %s scenarios%n", comparisonCount, scenarioCount);
        assertThat(disagreements).isEmpty();
        assertThat(comparisonCount).isGreaterThan(10 * scenarioCount);
    }

    private static Draft withQuestions(Draft draft) {
        var random = new SplittableRandom(draft.seed());
        Draft asked = draft;
        for (int i = 0; i < MOMENTS; i++) {
            long millis = random.nextLong((long) (1000 * draft.lasts()));
            for (String question : QUESTIONS)
                asked =
                        asked.with(
                                "fault = at = %sms, send = all, command = \"%s\""
                                        .formatted(millis, question));
        }
        return asked;
    }

    private final class Comparison {
        private final Draft draft;
        private final List<JSONObject> changes;
        private String node = "";
        private long nanos;
        private String reply = "";

        Comparison(Draft draft, JSONObject timeline) {
            this.draft = draft;
            changes =
                    Stream.of("initial", "changes")
                            .flatMap(name -> Answer.objects(timeline, name).stream())
                            .toList();
        }

        void run() {
            for (JSONObject change : changes) {
                node = change.getString("subject");
                reply = change.getString("reply");
                // A slow reply may arrive after the end of the timeline.
                if (reply.isEmpty() || change.isNull("untilNanos")) continue;
                nanos = change.getLong("untilNanos");
                if (mayHaveChangedMeanwhile() || isStarting()) continue;
                String text = change.getString("text");
                if (text.contains("ROLE")) compareRole();
                else if (text.contains("INFO replication")) compareReplication();
                else if (text.contains("CLUSTER INFO")) compareService();
                else if (text.contains("CLUSTER NODES")) compareFailures();
            }
        }

        private boolean mayHaveChangedMeanwhile() {
            long travelNanos = draft.has(DELAYS_REPLIES) ? 100 * TRAVEL_NANOS : TRAVEL_NANOS;
            return changes.stream()
                    .filter(change ->
                            change.getString("subject").equals(node)
                                    && !change.getString("state").equals("action"))
                    .map(change -> nanos - change.getLong("fromNanos"))
                    .anyMatch(age -> age > -TRAVEL_NANOS && age < travelNanos);
        }

        /// The timeline gives a node its role only when it has loaded its files.
        private boolean isStarting() {
            var started = find("up").map(change -> change.getLong("fromNanos"));
            return active("loading")
                    .anyMatch(load -> started.equals(Optional.of(load.getLong("fromNanos"))));
        }

        private void compareRole() {
            if (!reply.startsWith("1) \"sentinel\""))
                require(
                        "a master",
                        reply.startsWith("1) \"master\""),
                        isIn("master|initial-master"));
        }

        private void compareReplication() {
            if (!reply.contains("role:")) return;
            require(
                    "its master",
                    field("master_port"),
                    find("replica").map(change -> change.getString("peer")));
            require(
                    "a link",
                    reply.contains("master_link_status:up"),
                    isIn("fully-synced|partially-synced"));
        }

        /// A node that has just started refuses clients without an event.
        private void compareService() {
            field("cluster_state")
                    .ifPresent(
                            state -> require("its service", state.equals("ok"), isIn("serving")));
        }

        /// A node that has restarted may have read a FAIL flag from its file.
        private void compareFailures() {
            if (isIn("up")) return;
            var line = Pattern.compile("(?m)^\\S+ \\S*?:(\\d+)@\\S+ (\\S+) ").matcher(reply);
            while (line.find()) {
                String peer = line.group(1);
                // A node that has lost its identity is listed twice.
                if (reply.indexOf(":" + peer + "@") != reply.lastIndexOf(":" + peer + "@")
                        || peer.equals("0")) continue;
                boolean isConvicted =
                        active("convicts")
                                .anyMatch(change -> change.getString("peer").equals(peer));
                require(
                        "FAIL for " + peer,
                        List.of(line.group(2).split(",")).contains("fail"),
                        isConvicted);
            }
        }

        private Optional<String> field(String name) {
            return reply.lines()
                    .filter(line -> line.startsWith(name + ":"))
                    .map(line -> line.substring(name.length() + 1))
                    .findFirst();
        }

        private boolean isIn(String states) {
            return find(states).isPresent();
        }

        private Optional<JSONObject> find(String states) {
            return active(states).findFirst();
        }

        private Stream<JSONObject> active(String states) {
            return changes.stream()
                    .filter(change ->
                            change.getString("subject").equals(node)
                                    && change.getString("state").matches(states)
                                    && change.getLong("fromNanos") <= nanos
                                    && nanos < change.optLong("untilNanos", Long.MAX_VALUE));
        }

        private void require(String what, Object replied, Object told) {
            comparisonCount++;
            if (!replied.equals(told))
                disagreements.add(
                        "%s at %.3f s, %s: the node has %s, and the timeline %s in %s"
                                .formatted(node, nanos / 1e9, what, replied, told, draft));
        }
    }
}
