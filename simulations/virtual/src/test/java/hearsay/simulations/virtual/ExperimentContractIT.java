package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import hearsay.simulations.campaign.VirtualTime;
import hearsay.simulations.claims.claim.ClaimsCommand;
import hearsay.simulations.junit.Experiment;
import hearsay.simulations.junit.Metric;
import hearsay.simulations.run.RunCommand;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.command.sim.ReplayCommand;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.specification.ProtocolCommand;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends the same scenarios through every caller, and reads the outcome from all that it gives.
@ComputeOnly
class ExperimentContractIT {

    private static final int SEEDS = 4;

    private static final String COMMON =
            """
            about = test, settles = 8s
            world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
            workloads = [{ kind = counters, rate = 30, clients = 1 }]
            claim { statement = "Clients work.", verdict = holds, seeds = 4, decides = "operations > 0", answer = "They do." }
            """;

    private static final String FAILOVER =
            "steps = [{ crash = 7000 }, { expect = elected, within = 9s }, { wait = 2s }]\n";

    private static final String RARE_FAULT =
            """
            faults = [{ between = [0s, 6s], pause = 7003, for = 10ms%s }]
            steps = [{ never = elected, for = 3s }]
            """;

    enum Case {
        PASSING(
                Outcome.PASSED,
                "Limit met|limits are met",
                FAILOVER + "limits = [\"worst failover < 9s\"]"),
        VIOLATING(
                Outcome.VIOLATED,
                "acknowledged-writes",
                "world.redis-conf.enable-debug-command = yes, steps = [{ send = 7000, command = SAVE }, { wait = 1s }, { send = 7000, command = DEBUG RELOAD NOSAVE, reply = OK }, { wait = 1s }]"),
        OVER_LIMIT(
                Outcome.VIOLATED,
                "LIMIT EXCEEDED",
                FAILOVER + "limits = [\"worst failover < 100ms\"]"),
        STAYS_DOWN(
                Outcome.VIOLATED,
                "stays down",
                "world { masters = 1, replicas = 0, capacity = 20 }, steps = [{ never = elected, for = 8s }]"),
        FAILED_STEP(
                Outcome.VIOLATED,
                "step|never = elected",
                "steps = [{ crash = 7000 }, { never = elected, for = 9s }]"),
        PARTLY_MISSED(Outcome.UNDECIDED, "pause", RARE_FAULT.formatted("")),
        PARTLY_MISSED_BUT_OPTIONAL(
                Outcome.PASSED,
                "(?i)passed|holds|invariants held",
                RARE_FAULT.formatted(", optional = yes"));

        final Outcome outcome;
        final String words;
        final String text;

        Case(Outcome outcome, String words, String text) {
            this.outcome = outcome;
            this.words = words;
            this.text = text;
        }
    }

    @TempDir Path directory;

    private Path write(Case input) throws IOException {
        return writeFor(input, Files.createDirectories(directory.resolve("in")));
    }

    private Path page() {
        return directory.resolve("page.html");
    }

    private Path out() {
        return directory.resolve("out");
    }

    static void assertOutcome(Case input, JsonNode json) {
        assertThat(json.at("/result/outcome").asText()).isEqualTo(input.outcome.label());
    }

    static void assertOutput(Case input, CommandOutput output) {
        assertThat(output.exitCode()).as(output.text()).isEqualTo(input.outcome.exitCode());
        assertThat(output.text()).containsPattern(input.words);
        assertOutcome(input, output.json());
    }

    private void assertPage(Case input) throws IOException {
        assertOutcome(input, CommandOutput.readPage(page()));
        Files.delete(page());
    }

    private void assertAll(Case input, CommandOutput output) throws IOException {
        assertOutput(input, output);
        assertPage(input);
        assertOutcome(input, CommandOutput.readFigures(out()));
    }

    @ParameterizedTest
    @EnumSource
    void campaign_and_sweep(Case input) throws IOException {
        assertAll(
                input,
                CommandOutput.of(
                        new SimCommand(),
                        write(input),
                        "--seeds",
                        SEEDS,
                        "--out",
                        out(),
                        "--report",
                        page()));
        assertAll(
                input,
                CommandOutput.of(
                        new SimCommand(),
                        write(input),
                        "--seeds",
                        SEEDS,
                        "--sweep=maxclients=500,600",
                        "--out",
                        out(),
                        "--report",
                        page()));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "PARTLY.*")
    void single_run_and_its_replay(Case input) throws IOException {
        assertAll(
                input,
                CommandOutput.of(
                        new SimCommand(),
                        write(input),
                        "--seed=1",
                        "--out",
                        out(),
                        "--report",
                        page()));
        assertAll(input, CommandOutput.of(new ReplayCommand(), out(), "--report", page()));
    }

    @ParameterizedTest
    @EnumSource
    void run_in_virtual_time(Case input) throws IOException {
        assertAll(
                input,
                CommandOutput.of(
                        new RunCommand(),
                        write(input),
                        "--on=virtual",
                        "--runs",
                        SEEDS,
                        "--out",
                        out(),
                        "--report",
                        page()));
        assertOutput(
                input,
                CommandOutput.of(
                        new RunCommand(),
                        write(input),
                        "--version=redis-7.2,valkey-9.0",
                        "--runs",
                        SEEDS));
    }

    @ParameterizedTest
    @EnumSource
    void protocol_test(Case input) throws IOException {
        Path xml = directory.resolve("junit.xml");

        assertOutput(
                input,
                CommandOutput.of(
                        new ProtocolCommand(),
                        write(input),
                        "--server=redis-7.2",
                        "--seeds",
                        SEEDS,
                        "--junit",
                        xml,
                        "--report",
                        page()));
        assertPage(input);
        assertThat(Files.readString(xml).contains("<failure"))
                .isEqualTo(input.outcome == Outcome.VIOLATED);
        assertThat(Files.readString(xml).contains("<error"))
                .isEqualTo(input.outcome == Outcome.UNDECIDED);
    }

    /// A claim may be about a violated invariant, so that alone does not change its exit code.
    @ParameterizedTest
    @EnumSource
    void claim(Case input) throws IOException {
        var output = CommandOutput.of(new ClaimsCommand(), write(input));

        assertThat(output.exitCode())
                .as(output.text())
                .isEqualTo(input == Case.VIOLATING ? 0 : input.outcome.exitCode());
        assertOutcome(input, output.json().at("/claims/0"));
        if (input.outcome != Outcome.PASSED) assertThat(output.text()).containsPattern(input.words);
    }

    @ParameterizedTest
    @EnumSource
    void java(Case input) throws IOException {
        Path file = write(input);
        var results = Experiment.of(file).seeds(SEEDS).out(out()).run();
        results.writeReport(page());

        assertThat(results.verdict().name()).isEqualTo(input.outcome.name());
        assertPage(input);
        assertOutcome(input, CommandOutput.readFigures(out()));
        for (Executable test :
                List.<Executable>of(
                        results::assertPassed,
                        () -> VirtualTime.check(file.toString(), SEEDS),
                        Experiment.of(file.getParent())
                                .seeds(SEEDS)
                                .tests()
                                .toList()
                                .getFirst()
                                .getExecutable(),
                        Experiment.ofProtocol(file.getParent().toString())
                                .server("redis-7.2")
                                .seeds(SEEDS)
                                .tests()
                                .toList()
                                .getFirst()
                                .getExecutable())) {
            if (input.outcome == Outcome.PASSED)
                assertThatCode(test::execute).doesNotThrowAnyException();
            else
                assertThatThrownBy(test::execute)
                        .isInstanceOf(AssertionError.class)
                        .hasMessageFindingMatch(input.words);
        }
    }

    static Path writeFor(Case input, Path directory) throws IOException {
        String common =
                input == Case.STAYS_DOWN
                        ? COMMON.replace("clients = 1", "clients = 1, retry.attempts = 1")
                        : COMMON;
        return Files.writeString(directory.resolve("R99.conf"), common + input.text);
    }

    @Test
    void exhibit_does_not_pass_without_its_comparison() throws IOException {
        assertThat(
                        CommandOutput.of(
                                        new SimCommand(),
                                        "museum/offset-zero",
                                        "--seeds=1",
                                        "--confidence=95%")
                                .exitCode())
                .isEqualTo(4);
        assertThatThrownBy(Experiment.of("museum/offset-zero")::run)
                .hasMessageContaining("An exhibit compares");
    }

    @Test
    void later_value_of_a_repeated_option_applies_with_a_warning() throws IOException {
        var output =
                CommandOutput.of(
                        new SimCommand(), "calm", "--set=lasts=nonsense", "--set=lasts=1s");

        assertThat(output.exitCode()).isZero();
        assertThat(output.text()).contains("The later one applies");
    }

    @Test
    void timeout_of_failed_operations_is_not_returned_as_their_latency() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("pause.conf"),
                        """
                        about = test, lasts = 10s, world.standalone = yes
                        workloads = [{ kind = counters, rate = 50, timeout = 100ms }]
                        faults = [{ at = 1s, pause = 7000, for = 3s }]
                        """);
        var results = Experiment.of(file.toString()).seeds(1).run();

        assertThat(results.metric(Metric.named("latency median")).worst()).isLessThan(10);
        assertThatThrownBy(() -> results.metric(Metric.LATENCY_P99))
                .hasMessageContaining("operations failed");
    }

    @Test
    void protocol_test_warns_of_an_invariant_that_it_could_not_check() {
        assertThat(Experiment.ofProtocol("manual/repeated").seeds(1).run().warnings())
                .anyMatch(warning -> warning.contains("could not check votes-suffice"));
        assertThat(Experiment.ofProtocol("manual/handover").seeds(1).run().warnings()).isEmpty();
    }

    @Test
    void memory_at_a_kill_is_not_returned_as_the_peak() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("save.conf"),
                        """
                        about = test, lasts = 20s
                        world { standalone = yes, data { size = 1000mb, writes = 50mb } }
                        faults = [{ at = 1s, send = 7000, command = BGSAVE }]
                        """);
        var results =
                Experiment.of(file.toString())
                        .sweep("world.memory", "1100mb", "4gb")
                        .seeds(1)
                        .run();
        var peak = Metric.named("peak memory");

        assertThat(results.at("world.memory", "4gb").metric(peak).worst()).isGreaterThan(1500);
        assertThatThrownBy(() -> results.at("world.memory", "1100mb").metric(peak).worst())
                .hasMessageContaining("came before the peak");
    }
}
