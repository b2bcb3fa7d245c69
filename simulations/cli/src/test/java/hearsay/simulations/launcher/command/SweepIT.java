package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.simulations.Launcher;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ComputeOnly
class SweepIT {

    private static final String CRASH =
            """
            about = test, lasts = 9s, settles = 10s
            world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
            workloads = [{ kind = counters, rate = 30, clients = 1, arrivals = independent }]
            faults = [{ between = [1s, 2s], crash = any master }]
            """;

    @TempDir Path directory;

    private record Output(int exitCode, String text, String errors) {}

    private Output sim(String extraText, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("test.conf"), withDefaults(extraText));
        var out = new StringWriter();
        var errors = new StringWriter();
        int exitCode =
                Launcher.commandLine()
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(errors, true))
                        .execute(
                                Stream.concat(Stream.of("sim", file.toString()), Stream.of(options))
                                        .toArray(String[]::new));
        return new Output(exitCode, out.toString(), errors.toString());
    }

    private static RunResult run(String extraText) {
        return SeedRuns.of(
                ScenarioFile.read(withDefaults(extraText), "test.conf", new TreeMap<>()), 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                                    0  | most outage < 5s      | workloads = [{ kind = counters, rate = 30, clients = 1, connection.library = hearsay }]
                    4  | most outage < 5s      | seed = 1
                                    1  | most outage < 500ms   | seed = 1
                                    1  | most outage < 5s      | limits = ["least availability = 100%"]
                                    4  | p99 outage < 5s       | seed = 1
                                    4  | most outage < 5s      | workloads = []
                                    4  | most lost acknowledged writes = 0 | workloads = []
                    1  | most outage < 1h      | world.replicas = 0
                                    1  | most failover < 1h    | world.replicas = 0
                                    2  | most outag < 5s       | seed = 1
                                    2  | most failovers < 5s   | seed = 1
                    """)
    void limit_decides_the_exit_code(int exitCode, String limit, String extraText)
            throws IOException {
        Output output = sim(extraText, "--seeds", "2", "--limit", limit);

        assertThat(output.exitCode).as(output.toString()).isEqualTo(exitCode);
    }

    @Test
    void interrupted_sweep_runs_only_what_is_missing_and_gives_the_same_table() throws IOException {
        Path out = directory.resolve("out");
        String[] options = {
            "--sweep",
            "node-timeout=500ms,3s",
            "--seeds",
            "6",
            "--limit",
            "most failover < 3s",
            "--all",
            "--out",
            out.toString()
        };
        Output whole = sim("", options);
        String journal = Files.readString(out.resolve("sweep.journal"));
        Files.writeString(
                out.resolve("sweep.journal"), journal.substring(0, journal.length() - 20));

        Output resumed = sim("", options);

        assertThat(resumed.text)
                .isEqualTo(whole.text)
                .contains(
                        "more than node-timeout=500ms",
                        "All limits are met by: node-timeout=500ms.");
        assertThat(resumed.errors).contains("0 of 6 runs to do", "1 of 6 runs to do");
        assertThat(Files.readAllLines(out.resolve("runs.csv")))
                .hasSize(13)
                .first()
                .asString()
                .startsWith("node-timeout,seed,verdict,");
    }

    @Test
    void setting_without_effect_shows_no_difference() throws IOException {
        assertThat(sim("", "--sweep", "maxclients=5000,6000", "--all", "--seeds", "6").text)
                .contains("no difference shown")
                .doesNotContain("more than", "less than");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node-timeout",
                "node-timeout=1s,1s",
                "node-timeout=1s,x",
                "nothing=1,2",
                "appendonly=yes,maybe"
            })
    void invalid_sweep_is_refused_before_any_run(String sweep) throws IOException {
        Output output = sim("", "--sweep", sweep);

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.errors).doesNotContain("runs to do");
    }

    @Test
    void random_faults_do_not_depend_on_the_nodes_or_on_their_duration() throws IOException {
        String text =
                " world.replicas = %1$s, faults = [{ between = [1s, 2s], pause = any master, for = %1$ss }]";
        var first = run(text.formatted(1)).injectedFaults().getFirst();
        var second = run(text.formatted(2)).injectedFaults().getFirst();

        assertThat(second.when()).isEqualTo(first.when());
        assertThat(second.target()).isEqualTo(first.target());
    }

    @Test
    void random_faults_do_not_depend_on_the_timeout() {
        assertThat(run("world.node-timeout = 3s").injectedFaults())
                .isNotEmpty()
                .isEqualTo(run("").injectedFaults());
    }

    @ParameterizedTest
    @CsvSource({"after-reply, 2", "independent, 2", "independent, 50"})
    void latency_includes_the_operations_that_were_due_in_a_pause(String arrivals, int clients) {
        var result =
                run(
                        """
                        world { masters = 1, replicas = 0, node-timeout = 15s }
                        workloads = [{ kind = counters, rate = 100, clients = %s, arrivals = %s, timeout = 30s }]
                        faults = [{ at = 2s, pause = 7000, for = 3s }]
                        """
                                .formatted(clients, arrivals));

        // The slowest 1 % of nine seconds were due in the first 90 ms of the pause.
        assertThat(MetricId.P99_LATENCY.require(result.metrics())).isBetween(2800.0, 3000.0);
    }

    @Test
    void only_the_replacement_of_a_living_master_is_needless() {
        assertThat(MetricId.NEEDLESS_FAILOVERS.require(run("").metrics())).isZero();
        assertThat(
                        MetricId.NEEDLESS_FAILOVERS.require(
                                run("faults = [{ at = 1s, failover = 7003 }]").metrics()))
                .isZero();
        assertThat(
                        MetricId.NEEDLESS_FAILOVERS.require(
                                run("faults = [{ at = 1s, pause = 7000, for = 4s }]").metrics()))
                .isOne();
    }

    private static String withDefaults(String text) {
        return ConfigFactory.parseString(text)
                .withFallback(ConfigFactory.parseString(CRASH))
                .root()
                .render(ConfigRenderOptions.concise());
    }
}
