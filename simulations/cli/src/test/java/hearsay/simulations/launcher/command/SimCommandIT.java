package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.Launcher;
import hearsay.simulations.console.Terminal;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("hearsay sim and hearsay replay")
@ComputeOnly
class SimCommandIT {

    private static final Pattern HASH = Pattern.compile("hash ([0-9a-f]{16})");

    private static final int SCREEN_LINES = 24;

    @TempDir private Path directory = Path.of("");

    /// A command's exit code, standard output and standard error.
    private record CommandResult(int exitCode, String out, String err) {
        String hash() {
            var matcher = HASH.matcher(out);
            assertTrue(matcher.find(), out);
            return matcher.group(1);
        }
    }

    private static CommandResult hearsay(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(out));
        commandLine.setErr(new PrintWriter(err));
        int exitCode = commandLine.execute(arguments);
        return new CommandResult(exitCode, out.toString(), err.toString());
    }

    private Path writeFile(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void replay_warns_of_a_filter_that_matches_no_event() {
        CommandResult result =
                hearsay("replay", "1", "calm", "--set=lasts=1s", "--words=tilt", "--node=7000");

        assertEquals(0, result.exitCode, result.out);
        assertTrue(result.err.matches("Warning: --words tilt matches no event.*\\R"), result.err);
    }

    @Test
    void list_begins_with_a_dozen_scenarios_and_leads_to_the_others() {
        String out = hearsay("sim", "--list").out;

        assertThat(out.lines().filter(line -> line.matches("  [a-z-]+"))).hasSize(12);
        assertThat(out).contains("sim --list --all");
    }

    @Test
    void lists_catalogue() {
        CommandResult result = hearsay("sim", "--list", "--all");

        assertEquals(0, result.exitCode);
        for (String name : ScenarioCatalogue.names())
            assertTrue(result.out.contains(name + "\n    "), name);
    }

    @Test
    void lists_known_bugs_alone_and_with_catalogue() {
        for (CommandResult result :
                List.of(hearsay("sim", "museum"), hearsay("sim", "--list", "--all"))) {
            assertEquals(0, result.exitCode);
            for (String name : ScenarioCatalogue.knownBugNames())
                assertTrue(result.out.contains(name + "  "), name);
        }
    }

    @Test
    void known_bug_prints_description_metrics_then_watch_hint() {
        CommandResult result = hearsay("sim", "museum/paused-clients");

        assertEquals(0, result.exitCode, result.err);
        assertTrue(result.out.contains("https://github.com/redis/redis/issues/9618"), result.out);
        int descriptionIndex = result.out.indexOf("Redis before 6.2.8: ");
        int metrics = result.out.indexOf("old rule");
        int watchHintIndex =
                result.out.indexOf("hearsay sim museum/paused-clients --seed 1 --watch");
        assertTrue(
                0 < descriptionIndex && descriptionIndex < metrics && metrics < watchHintIndex,
                result.out);
    }

    @Test
    void suggests_closest_name_for_unknown_bug() {
        CommandResult result = hearsay("sim", "museum/pausd-clients");

        assertEquals(64, result.exitCode);
        assertTrue(result.err.contains("expected 'museum/paused-clients', or one of"), result.err);
        assertTrue(hearsay("sim", "paused-clients").err.contains("'museum/paused-clients'"));
    }

    @Test
    void reports_scenario_errors_before_running() throws IOException {
        Path scenario =
                writeFile(
                        "mine.conf",
                        """
                        about = "mine"
                        world { masters = 0 }
                        falts = []
                        """);

        CommandResult result = hearsay("sim", scenario.toString());

        assertEquals(64, result.exitCode);
        assertEquals("", result.out);
        assertEquals(
                """
                %1$s: 2: a cluster has at least one master
                %1$s: 3: unknown word 'falts'; expected 'faults', or one of about, accept, claim, command-log, confidence, each, ends-when-healthy, exhibit, faults, fix, format, invariants, lasts, limits, parameters, seed, settles, steps, strict, workloads, world
                """
                        .formatted(scenario),
                result.err);
    }

    @Test
    void reports_usage_errors() {
        assertUsageError(
                "--seeds: a range of seeds must be ascending: 1 is below 9",
                "sim",
                "calm",
                "--seeds",
                "9..1");
        assertUsageError("--seed: 'x' is not a seed", "sim", "calm", "--seed", "x");
        assertUsageError(
                "Use either --seed or --seeds.", "sim", "calm", "--seed", "1", "--seeds", "2");
        assertUsageError("Missing scenario.", "sim");
        assertUsageError(
                "unknown parameter 'lsts'; expected 'lasts'", "sim", "calm", "--set", "lsts=1s");
        assertUsageError(
                "unknown invariant 'sums'; expected", "sim", "calm", "--invariant", "sums=off");
        assertUsageError(
                "'never' is neither on nor off", "sim", "calm", "--invariant", "sums-stay=never");
        assertUsageError("takes no value", "sim", "calm", "--version", "valkey-9.0");

        assertTrue(hearsay("sim", "clam").err.contains("expected 'calm'"));
        assertUsageError("Unknown options: '--sede', '1'", "sim", "calm", "--sede", "1");
        assertUsageError(
                "'7' is not a directory; with a seed, name a scenario too.", "replay", "7");
        assertUsageError("'seven' is not a seed", "replay", "seven", "calm");
    }

    /// Each row is a mistake that a user who has never written a scenario might make.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    27,5 | crash = 7003         | --at: '27,5' is not a time; expected seconds since the scenario's start
                    500  | crash = 7003         | --at: 500 s is not within the scenario; expected a time from 0 s
                    -2s  | crash = 7003         | --at: -2 s is not within the scenario
                    27.5 | ''                   | --fault: no fault was given; expected for instance pause = 7003, for = 5s
                    27.5 | crash                | --fault: expected crash = 7003, or crash = master of slot 0
                    27.5 | pause 7003 for 5s    | --fault: expected pause = 7003, for = 5s
                    27.5 | kill 7003            | --fault: expected kill = 7003
                    27.5 | die = 7003           | --fault: there is no fault 'die'; expected crash
                    27.5 | slow-disk = 7003     | --fault: slow-disk needs another parameter; expected for instance slow-disk = 7003, sync = 2s
                    27.5 | crash=7003;heal=all  | --fault: this is more than one fault; expected --fault before each of them
                    27.5 | crash = 7009         | --fault: crash: '7009' has no target: the nodes are 7000 to 7005
                    27.5 | pause = 7003, for = 5 | --fault: for: '5' is not a duration; expected a number with one of the units
                    """)
    void invalid_extra_fault_reports_expected_syntax(
            String at, String fault, String expectedError) {
        assertUsageError(expectedError, "sim", "kill-master", "--at", at, "--fault", fault);
    }

    private static void assertUsageError(String text, String... arguments) {
        CommandResult result = hearsay(arguments);
        assertEquals(2, result.exitCode, result.err);
        assertTrue(result.err.contains(text), result.err);
        assertEquals("", result.out);
    }

    @Test
    void hash_is_stable_per_seed_and_differs_between_seeds() {
        CommandResult firstRun =
                hearsay("sim", "calm", "--seed", "5", "--set", "lasts=3s", "--set", "rate=50");
        CommandResult replay =
                hearsay(
                        "replay",
                        "5",
                        "calm",
                        "--set",
                        "lasts=3s",
                        "--set",
                        "rate=50",
                        "--until",
                        "1s");
        CommandResult otherSeed =
                hearsay("sim", "calm", "--seed", "6", "--set", "lasts=3s", "--set", "rate=50");

        assertEquals(0, firstRun.exitCode, firstRun.out);
        assertEquals(0, replay.exitCode, replay.out);
        assertEquals(firstRun.hash(), replay.hash());
        assertTrue(replay.out.contains(firstRun.hash() + ", the same in a second run"), replay.out);
        assertTrue(replay.out.contains("becomes-replica"), replay.out);
        assertTrue(!firstRun.hash().equals(otherSeed.hash()), otherSeed.out);
    }

    @Test
    void replays_saved_run_and_detects_divergence() throws IOException {
        Path out = directory.resolve("out");
        CommandResult result =
                hearsay("sim", "calm", "--seed", "5", "--set", "lasts=2s", "--out", out.toString());
        assertEquals(0, result.exitCode, result.out);
        for (String name :
                new String[] {
                    "events.txt",
                    "events.jsonl",
                    "shiviz.log",
                    "trace.json",
                    "history.txt",
                    "requests.csv",
                    "story.conf",
                    "figures.json"
                }) assertTrue(Files.exists(out.resolve(name)), name);

        CommandResult matchingReplay = hearsay("replay", out.toString());
        assertEquals(0, matchingReplay.exitCode, matchingReplay.out);
        assertTrue(
                matchingReplay.out.contains("hash " + result.hash() + ", as recorded"),
                matchingReplay.out);

        Path metrics = out.resolve("figures.json");
        Files.writeString(
                metrics, Files.readString(metrics).replace(result.hash(), "0123456789abcdef"));
        CommandResult divergentReplay = hearsay("replay", out.toString());
        assertEquals(1, divergentReplay.exitCode);
        assertTrue(
                divergentReplay.out.contains("NOT as recorded: 0123456789abcdef"),
                divergentReplay.out);
    }

    @Test
    void exits_with_4_when_fault_hits_no_node() throws IOException {
        Path scenario =
                Files.writeString(
                        directory.resolve("never.conf"),
                        """
                        about = "The winner of a vote that never comes is killed"
                        lasts = 1s, settles = 1s
                        faults = [{ on = votes, crash = the winner, for = 1s }]
                        """);

        assertEquals(4, hearsay("sim", scenario.toString()).exitCode);
        assertEquals(4, hearsay("sim", scenario.toString(), "--seeds", "2").exitCode);
    }

    @Test
    void a_scenario_with_cases_accepts_one_seed_and_all() throws IOException {
        Path scenario =
                writeFile(
                        "each.conf",
                        "about = cases, lasts = 1s, faults = [{ at = 0s, pause = each master, for = 100ms }]");

        CommandResult result = hearsay("sim", scenario.toString(), "--seed", "7", "--all");

        assertThat(result.out)
                .as(result.err)
                .contains("seeds 7..7 at each of 3 cases", "Every run has");
    }

    /// The rows are a run, a second run with a fix, a branch, several seeds, and a museum exhibit.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition-minority --set rate=20",
                "managed-dns",
                "kill-master --set rate=20 --at 19.5 --fault crash=7003",
                "partition-minority --set rate=20 --seeds 2",
                "museum/paused-clients"
            })
    void prints_the_answer_and_at_most_one_screen(String arguments) {
        String brief = hearsay(("sim " + arguments).split(" ")).out;

        assertThat(brief).doesNotContain("keys checked for linearizability");
        assertThat(countLines(brief)).as(brief).isLessThanOrEqualTo(SCREEN_LINES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seed=1", "--seeds=3"})
    void prints_the_metrics_and_event_log_of_a_violation_only_with_all(String seeds)
            throws IOException {
        String scenario =
                writeFile(
                                "twice.conf",
                                """
                                about = "A resent INCR runs twice."
                                lasts = 2s, settles = 1s
                                workloads = [{ kind = counters, connection { resend = yes } }]
                                faults = [{ at = 1s, drop-reply = all, command = INCR, times = 1 }]
                                invariants { runs-once { command = INCR } }
                                """)
                        .toString();

        CommandResult brief = hearsay("sim", scenario, seeds);
        CommandResult full = hearsay("sim", scenario, seeds, "--all");

        assertThat(brief.exitCode).isEqualTo(1).isEqualTo(full.exitCode);
        assertThat(brief.out)
                .contains("VIOLATED ", "replay: ", "--all")
                .doesNotContain("latency p99", "client-fault");
        assertThat(countLines(brief.out)).as(brief.out).isLessThanOrEqualTo(SCREEN_LINES);
        assertThat(full.out).contains("VIOLATED runs-once", "latency p99", "client-fault");
    }

    private static long countLines(String output) {
        return new Terminal(100, false).wrap(output).lines().count();
    }

    @Test
    void multiple_seeds_print_answer_and_write_all_results() throws IOException {
        Path out = directory.resolve("many");

        CommandResult result =
                hearsay(
                        "sim",
                        "calm",
                        "--seeds",
                        "3..6",
                        "--set",
                        "lasts=2s",
                        "--out",
                        out.toString());

        assertEquals(0, result.exitCode, result.out);
        assertTrue(result.out.contains("calm, seeds 3..6: 4 runs in "), result.out);
        assertTrue(result.out.startsWith("No invariant was violated"), result.out);
        String metrics = Files.readString(out.resolve("figures.json"));
        for (int seed = 3; seed <= 6; seed++)
            assertTrue(metrics.contains("\"seed\" : " + seed), metrics);
    }
}
