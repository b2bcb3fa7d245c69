package hearsay.simulations.rules;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses the setting `rules` on the command line.
@ComputeOnly
class CustomRulesIT {

    private static final String SIM =
            "sim failover-time --set from=1s --set until=2s --set lasts=8s";
    private static final String DELAY =
            "public long fixedElectionDelayMillis(long timeout, long standard) { return %s; }";

    @TempDir static Path sharedClasses;
    @TempDir Path directory;
    private Path classes = sharedClasses;
    private String output = "";
    private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();

    @AfterEach
    void restoreLoader() {
        Thread.currentThread().setContextClassLoader(originalLoader);
    }

    @BeforeAll
    static void compile() throws IOException {
        RulesCompiler.compile(
                sharedClasses,
                Map.of(
                        "Fast",
                        DELAY.formatted(0),
                        "Negative",
                        DELAY.formatted(-1),
                        "Endless",
                        DELAY.formatted("Long.MAX_VALUE"),
                        "Throws",
                        DELAY.formatted("1 / (timeout - timeout)"),
                        "ThrowsAtStart",
                        "public long sentinelPingPeriodMillis(long standard) { throw new AssertionError(42); }",
                        "BadConstructor",
                        DELAY.formatted(0) + "int[] field = new int[-1];",
                        "Empty",
                        "static class Heir extends Overload {} static class Nested extends Fast {}",
                        "Overload",
                        DELAY.formatted(0) + "public int votesNeeded(int masters) { return 1; }",
                        "VoteTwice",
                        "public boolean hasVoted(long last, long current, boolean standard) { return false; }",
                        "NoVotes",
                        "public int votesNeeded(int masters, int standard) { return 0; }"));
    }

    /// In a few runs of a hundred, the vote request overtakes FAIL.
    @Test
    void sweep_shows_the_gain_and_the_cost_of_a_shorter_delay() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("jitter.conf"),
"""
about = "A master crashes while the packets of one voter take up to 500 ms."
world.node-timeout = 2s
lasts = 20s
faults = [
  { at = 0s, delay = 7001, latency = 1ms..500ms }
  { between = [1s, 3s], crash = 7000 }
]
""");

        run(
                0,
                "sim --sweep rules=redis,my.Fast --seeds 100 --all",
                file,
                "--limit",
                "worst failover < 8s");

        assertThat(output)
                .contains(
                        "with the rules my.Fast",
                        "All limits are met by: rules=redis.",
                        "ms less than rules=redis");
    }

    @Test
    void heading_does_not_repeat_the_model_for_each_class() {
        run(0, SIM + " --seeds 1 --sweep rules=my.Fast,my.Fast@7003");

        assertThat(output)
                .contains("on the model of redis-7.2.11 with the rules my.Fast, my.Fast@7003");
    }

    @Test
    void baseline_keeps_the_rules_of_redis() {
        run(
                1,
                "check protocol election/one-vote-per-epoch --set rules=my.VoteTwice --baseline model --server patch=model");

        assertThat(output).contains("1 regression", "(baseline): 1 passed");
    }

    @Test
    void voting_twice_fails_the_specification_and_violates_an_invariant() {
        run(1, "check protocol election/one-vote-per-epoch --set rules=my.VoteTwice");

        assertThat(output)
                .contains(
                        "never = auth-ack",
                        "The invariant one-vote-per-epoch is violated",
                        "with the rules my.VoteTwice",
                        "--class-path");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
my.Missing        | there is no class 'my.Missing'
java.lang.String  | does not implement
my.Empty          | would never be consulted
my.Overload       | votesNeeded would never be consulted
my.Empty$Heir     | votesNeeded would never be consulted
my.BadConstructor | cannot be created: java.lang.NegativeArraySizeException
my.Throws         | on 7003 with seed 1, my.Throws.fixedElectionDelayMillis(2000, 500) threw
my.Negative       | returned -1
my.Endless        | at most one day
my.Fast@7003+7040 | has the port 7040
my.Fast@          | names no nodes
full-pause        | hearsay-rules=full-pause
""")
    void invalid_rules_end_the_command(String rules, String message) {
        // Some rules are found to be wrong only when they run.
        run(
                rules.matches("my.(Throws|Negative|Endless|Fast@7003.*)") ? 64 : 2,
                SIM + " --seeds 1 --set rules=" + rules);

        assertThat(output).contains(message).doesNotContain("rules: rules:");
    }

    @Test
    void nested_class_can_be_named_as_in_source_code() {
        run(0, SIM + " --set rules=my.Empty.Nested --out", directory);
        run(0, "replay", directory);
    }

    @Test
    void exception_is_not_taken_for_a_crash_of_the_process() {
        run(64, "sim sentinel-failover --set rules=my.ThrowsAtStart");
        assertThat(output).contains("AssertionError: 42", "ThrowsAtStart.java:1");
        run(64, "check protocol election/delay --set rules=my.Throws");
        assertThat(output).contains("ArithmeticException");
    }

    @ParameterizedTest
    @CsvSource({"7003, 0", "replicas, 0", "7000+7004, 4", "masters, 4"})
    void only_the_named_nodes_follow_the_rules(String nodes, int exitCode) {
        run(exitCode, SIM + " --set rules=my.Fast@" + nodes);

        assertThat(output)
                .contains("my.Fast@" + nodes + (exitCode == 0 ? "" : " were never consulted"));
    }

    @Test
    void rules_that_nothing_consults_do_not_pass() {
        run(4, SIM + " --seeds 1 --sweep rules=redis,my.Fast@masters");
        assertThat(output).contains("were never consulted");
        run(4, "check protocol epoch/bump --set rules=my.VoteTwice");
        assertThat(output).contains("were never consulted");
        run(4, "search --runs 1 --set rules=my.ThrowsAtStart@masters --out", directory);
        assertThat(output).contains("were never consulted");
        run(0, "check protocol epoch/bump election/old-master-follows --set rules=my.Fast");
        assertThat(output).contains("1 passed, 1 not applicable");
    }

    @Test
    void consulted_method_does_not_hide_an_untested_one() throws IOException {
        classes = directory.resolve("classes");
        String body =
                "public int gossipCount(int nodes, int standard) { return standard; }"
                        + "public long sentinelPingPeriodMillis(long standard) { return standard; }";
        RulesCompiler.compile(classes, Map.of("Both", body));

        run(0, "check protocol epoch/bump --all --set rules=my.Both");
        assertThat(output).contains("no run consulted sentinelPingPeriodMillis, so");
        run(
                0,
                "check protocol epoch/bump sentinel/ckquorum-counts-the-quorum --all --set rules=my.Both");
        assertThat(output).doesNotContain("no run consulted");
        run(0, "search --runs 1 --json --set rules=my.Both --out", directory.resolve("search"));
        assertThat(output).contains("untested-rule");
    }

    @Test
    void resumed_search_remembers_that_it_has_consulted_the_rules() throws IOException {
        classes = directory.resolve("classes");
        RulesCompiler.compile(
                classes,
                Map.of(
                        "Gossip",
                        "public int gossipCount(int nodes, int standard) { return standard; }"));

        run(0, "search --runs 1 --set rules=my.Gossip --out", directory.resolve("search"));
        run(0, "search --for 1ns --set rules=my.Gossip --out", directory.resolve("search"));
    }

    @Test
    void class_replaces_the_built_in_variant_of_a_parameter() {
        run(0, "sim mass-failure --set masters=3 --set dead=1 --set lasts=20s --set rules=my.Fast");

        assertThat(output).contains("with the rules my.Fast");
    }

    @ParameterizedTest
    @ValueSource(strings = {SIM, "check protocol election/delay", "search --runs 1"})
    void real_servers_refuse_rules(String command) {
        var _ = ExternalTools.require("cc");
        run(
                64,
                command + " --set rules=my.Fast --server",
                ExternalTools.requireServer("redis-7.2"));

        assertThat(output).contains("cannot run with real servers");
    }

    @ParameterizedTest
    @CsvSource({
        "64, sim calm --heartbeats fast, would bypass",
        "64, sim failover-time --set masters=40, would bypass",
        "2, search --on hosts, only on this machine",
        "2, search --set timeout=1s, expected rules"
    })
    void rules_are_refused_where_they_cannot_apply(int exitCode, String command, String message) {
        run(exitCode, command + " --set rules=my.Fast");

        assertThat(output).contains(message);
    }

    @Test
    void saved_run_replays_with_its_rules() {
        run(0, SIM + " --set rules=my.Fast@7003 --out", directory);
        run(0, "replay", directory);
        classes = directory;
        run(64, "replay", directory);

        assertThat(output).contains("there is no class 'my.Fast'");
    }

    @Test
    void search_finds_an_unsafe_rule() {
        run(
                1,
                "search --runs 10 --examples 0 --parallel 1 --set rules=my.NoVotes --out",
                directory);

        assertThat(output).contains("with the rules my.NoVotes", "votes-suffice");
    }

    @Test
    void recompiled_class_does_not_reuse_saved_runs() throws IOException {
        String sim = SIM + " --seeds 1 --set rules=my.Gossip --out";
        String search = "search --runs 1 --examples 0 --set rules=my.Gossip --out";
        String body = "public int gossipCount(int nodes, int standard) { return %s; }";
        classes = directory.resolve("classes");
        RulesCompiler.compile(classes, Map.of("Gossip", body.formatted(3)));
        run(0, search, directory.resolve("search"));
        run(0, sim, directory.resolve("sim"));
        run(0, sim, directory.resolve("sim"));
        assertThat(output).contains("Reusing 1 run");

        RulesCompiler.compile(classes, Map.of("Gossip", body.formatted(4)));

        run(0, sim, directory.resolve("sim"));
        assertThat(output).contains("not reused");
        run(2, search, directory.resolve("search"));
        assertThat(output).contains("belongs to a search of");
    }

    private void run(int exitCode, String command, Object... more) {
        var arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        Stream.of(more).map(String::valueOf).forEach(arguments::add);
        arguments.addAll(List.of("--class-path", classes.toString()));
        var text = new StringWriter();
        var writer = new PrintWriter(text, true);
        int actual =
                Launcher.commandLine()
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments.toArray(String[]::new));
        output = text.toString();
        assertThat(actual).as("%s%n%s", command, output).isEqualTo(exitCode);
    }
}
