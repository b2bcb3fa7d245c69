package hearsay.simulations.simulator.command.sim;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Runs real servers in virtual time.
@ComputeOnly
class RealServersIT {

    private static final String KILL_MASTER =
            """
            world { node-timeout = 1s, redis-conf { repl-diskless-sync-delay = 0, appendonly = yes } }
            workloads = [{ kind = counters, rate = 20 }]
            faults = [{ at = 1s, crash = master of slot 0, for = 5s }]
            about = test, lasts = 8s, settles = 3s
            """;

    private static final String ONE_NODE =
            """
            world { masters = 1, replicas = 0, redis-conf { %s } }
            workloads = [{ kind = counters, rate = 100 }]
            faults = [%s]
            about = test, lasts = 5s, settles = 3s
            """;

    @BeforeAll
    static void requireCompiler() {
        var _ = ExternalTools.require("cc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "redis-8.8", "valkey-9.1"})
    void failover_is_observed_and_repeats_with_the_same_hash(String version) {
        Scenario scenario = on(KILL_MASTER, program(version));

        RunResult result = SeedRuns.recorded(scenario, 1);

        assertAllHeld(result);
        // The invariants about elections would hold vacuously if these lines were not recognized.
        assertThat(result.eventLog().entries())
                .extracting(EventLogEntry::type)
                .contains("suspects", "failed", "asks-for-votes", "votes", "elected", "follows");
        assertThat(MetricId.FAILOVER.find(result.metrics()).orElseThrow())
                .isBetween(1000.0, 4000.0);
        assertThat(SeedRuns.of(scenario, 1).hash()).isEqualTo(result.hash());
        assertThat(ProcessHandle.current().children().map(child -> child.info().command()))
                .doesNotContain(Optional.of(program(version).orElseThrow().path().toString()));
    }

    @Test
    void reworded_log_ends_the_run_instead_of_letting_invariants_hold(@TempDir Path copy)
            throws IOException {
        Path original = redis().orElseThrow().path().toRealPath();
        Path program = Files.createDirectory(copy.resolve("bin")).resolve("redis-server");
        Files.createSymbolicLink(copy.resolve("lib"), original.getParent().resolveSibling("lib"));
        Files.copy(original, program);
        Files.writeString(
                program,
                Files.readString(original, ISO_8859_1).replace("auth granted", "vote granted"),
                ISO_8859_1);
        Scenario scenario = on(KILL_MASTER, Optional.of(PreloadedProgram.find(program.toString())));

        assertThatThrownBy(() -> SeedRuns.of(scenario, 1))
                .hasMessageContaining("elections cannot be checked");
    }

    @Test
    void real_and_modelled_nodes_form_one_cluster() {
        RunResult result = SeedRuns.of(on(KILL_MASTER, redis(), Optional.empty()), 1);

        assertAllHeld(result);
        assertThat(result.eventLog().serverLogs()).containsOnlyKeys("7000", "7002", "7004");
        assertThat(MetricId.FAILOVERS.find(result.metrics())).hasValue(1);
    }

    /// The server sets a new master's epoch from its predecessor's late heartbeat, even its own.
    @Test
    @Soak
    void late_demotion_lowers_the_successors_own_epoch_on_the_binary_and_on_its_model() {
        Scenario builtIn =
                ScenarioCatalogue.scenario(
                        "slot-epoch-collision", new TreeMap<>(Map.of("rate", "2")));
        Scenario model =
                builtIn.withWorld(builtIn.world().withDirective("hearsay-version", "redis-7.4.7"));

        for (Scenario scenario :
                List.of(model, RealServers.apply(model, List.of(program("redis-7.4")))))
            assertThat(
                            LongStream.rangeClosed(1, 100)
                                    .anyMatch(seed ->
                                            ViolationFormatter.formatAll(
                                                            SeedRuns.of(scenario, seed), "")
                                                    .contains("has config epoch")))
                    .isTrue();
    }

    @Test
    void sentinels_elect_a_leader_that_promotes_a_replica() {
        Scenario scenario =
                RealServers.apply(
                        ScenarioCatalogue.scenario(
                                "sentinel-failover",
                                new TreeMap<>(Map.of("rate", "10", "down-after", "2s"))),
                        List.of(redis()));

        RunResult result = SeedRuns.of(scenario, 1);

        assertAllHeld(result);
        assertThat(result.eventLog().entries())
                .extracting(EventLogEntry::type)
                .contains(
                        "sentinel-votes",
                        "sentinel-elected",
                        "sentinel-orders-promotion",
                        "sentinel-switches");
    }

    @Test
    void vote_that_is_logged_counts_only_once_it_is_synced_and_sent() {
        String scenario =
                """
                about = "A voter loses power at the moment of its vote."
                world { masters = 3, replicas = 1, node-timeout = 1s }
                workloads = []
                faults = [
                  { at = 1s, crash = 7000, for = 5s }
                  { on = votes, times = 1, power-cut = it, for = 20ms }
                ]
                lasts = 8s
                """;

        RunResult result = SeedRuns.of(on(scenario, redis()), 1);

        assertThat(result.injectedFaults()).hasSize(2);
        assertAllHeld(result);
    }

    /// Each of these seeds was a false violation: a status that was older than a sync, a role that
    /// had not been saved yet, a pause during the startup, and a truncation before a power cut.
    @ParameterizedTest
    @CsvSource({
        "random-faults, valkey-9.1, 82",
        "random-faults, redis-7.2, 6",
        "random-faults, valkey-9.1, 251",
        "aof-always-crash, redis-7.2, 7"
    })
    void state_that_is_seen_late_is_no_violation(String name, String version, long seed) {
        var program = ServerOption.find(ExternalTools.requireServer(version).toString());

        assertAllHeld(
                SeedRuns.of(
                        RealServers.apply(ScenarioCatalogue.scenario(name), List.of(program)),
                        seed));
    }

    @Test
    void heartbeat_that_leaves_before_the_sync_does_not_count_as_the_vote() {
        String scenario =
                """
                about = "A voter that resumes sends an old heartbeat, and crashes before it syncs its vote."
                world {
                  masters = 3, replicas = 2, node-timeout = 1s
                  nodes { 7002 { slots = 16381-16383 } }
                  redis-conf { repl-diskless-sync-delay = 0 }
                }
                workloads = []
                faults = [
                  { at = 2711ms, pause = 7002, for = 2191ms }
                  { at = 3395ms, power-cut = 7003, for = 10ms }
                  { at = 4002ms, send = 7006, command = "CLUSTER FAILOVER" }
                  { on = votes, from = 4112ms, times = 1, crash = 7002, for = 19ms }
                ]
                lasts = 6s
                """;

        RunResult result = SeedRuns.of(on(scenario, redis()), 1);

        assertThat(result.injectedFaults()).hasSize(4);
        assertAllHeld(result);
    }

    @Test
    void power_cut_loses_only_writes_that_were_not_synced() {
        String cut = "{ at = 2s, power-cut = 7000, for = 1s }";

        RunResult always =
                SeedRuns.of(
                        on(
                                ONE_NODE.formatted("appendonly = yes, appendfsync = always", cut),
                                redis()),
                        1);
        RunResult never =
                SeedRuns.of(
                        on(ONE_NODE.formatted("appendonly = yes, appendfsync = no", cut), redis()),
                        1);

        assertThat(MetricId.LOST_WRITES.find(always.metrics())).hasValue(0);
        assertThat(MetricId.LOST_WRITES.find(never.metrics()).orElseThrow()).isPositive();
    }

    @Test
    void server_that_answers_misconf_on_a_full_disk_is_still_observed() {
        RunResult result =
                SeedRuns.of(
                        on(
                                ONE_NODE.formatted(
                                        "appendonly = yes",
                                        "{ at = 1s, full-disk = 7000, for = 2s }"),
                                redis()),
                        1);

        assertAllHeld(result);
        assertThat(result.eventLog().serverLog("7000")).contains("No space left on device");
    }

    @Test
    void cluster_node_that_answers_loading_at_its_start_has_no_status_yet() {
        String faults =
                """
                { at = 1s, send = 7000, command = "DEBUG POPULATE 300 key 2000" }
                { at = 2s, restart = 7000, signal = term }
                """;
        Scenario scenario =
                on(ONE_NODE.formatted("save = \"3600 1\", rdbcompression = no", faults), redis());
        var slowLoad =
                scenario.world()
                        .withDirective("key-load-delay", "1000")
                        .withDirective("loading-process-events-interval-bytes", "1024");

        assertAllHeld(SeedRuns.of(scenario.withWorld(slowLoad), 1));
    }

    @Test
    void client_fault_hits_the_commands_of_a_real_server() {
        RunResult result =
                SeedRuns.of(
                        on(
                                ONE_NODE.formatted(
                                        "",
                                        "{ at = 2s, error-reply = 7000, error = LOADING, times = 3 }"),
                                redis()),
                        1);

        assertThat(MetricId.CLIENT_FAULT_HITS.find(result.metrics())).hasValue(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "redis-8.8", "valkey-9.1"})
    void crash_of_the_server_is_a_violation_with_its_log(String version, @TempDir Path out)
            throws IOException {
        String crash =
                "{ at = 1s, send = 7000, command = \"DEBUG ASSERT\" }, { at = 2s, restart = 7000 }";

        RunResult result = SeedRuns.of(on(ONE_NODE.formatted("", crash), program(version)), 1);
        new OutputDirectory(out).write(result);

        assertThat(Verdict.of(result).exitCode()).isEqualTo(Outcome.VIOLATED.exitCode());
        assertThat(ViolationFormatter.formatAll(result, ""))
                .contains("VIOLATED no-server-crash", "is not true");
        assertThat(out.resolve("7000.log"))
                .content(ISO_8859_1)
                .contains("01 Jan 2026", "BUG REPORT START");
    }

    /// A restarted master accepts writes at the first cron after a delay of 2 s.
    @Test
    void exact_model_runs_its_first_cron_as_early_as_the_binary() {
        String text =
                ONE_NODE.formatted(
                        "hearsay-version = redis-7.2.11, appendonly = yes",
                        "{ at = 1s, crash = 7000, for = 100ms }");

        RunResult real = SeedRuns.of(on(text, redis()), 1);
        RunResult model = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);

        assertThat(MetricId.OUTAGE.require(model.metrics()))
                .isCloseTo(MetricId.OUTAGE.require(real.metrics()), within(40.0));
    }

    @Test
    void sentinel_announces_its_address_on_a_connection_that_is_still_opening() {
        String text =
                """
                world { masters = 1, replicas = 1, sentinels { count = 3, down-after = 1s } }
                faults = [{ at = 1s, crash = 7001, for = 5s }]
                about = test, lasts = 10s, settles = 1s
                """;

        RunResult result = SeedRuns.of(on(text, redis()), 1);

        assertThat(result.eventLog().serverLog("26379"))
                .contains("+sentinel sentinel")
                .doesNotContain("+sentinel-address-switch", " 0.0.0.0 ");
    }

    @Test
    void configuration_that_the_server_rejects_ends_the_run_with_its_message() {
        Scenario scenario = on(ONE_NODE.formatted("", ""), redis());
        Scenario invalid =
                scenario.withWorld(scenario.world().withDirective("no-such-directive", "1"));

        assertThatThrownBy(() -> SeedRuns.of(invalid, 1))
                .isInstanceOf(ServerException.class)
                .hasMessageContainingAll("while it was starting", "no-such-directive");
    }

    @Test
    void replay_names_unchecked_invariants_and_needs_the_recorded_server(@TempDir Path out)
            throws IOException {
        String server = redis().orElseThrow().path().toString();
        Path file = Files.writeString(out.resolve("one.conf"), ONE_NODE.formatted("", ""));
        String run = out.resolve("run").toString();
        Path page = out.resolve("run.html");

        assertThat(
                        execute(
                                new SimCommand(),
                                file.toString(),
                                "--server",
                                server,
                                "--all",
                                "--out",
                                run))
                .contains("Not checked on real servers: wait-is-true")
                .doesNotContainPattern("wait-is-true +held");
        assertThat(execute(new ReplayCommand(), run))
                .contains("Name the same programs with --server");
        assertThat(
                        execute(
                                new ReplayCommand(),
                                run,
                                "--server",
                                server,
                                "--report",
                                page.toString()))
                .contains(", as recorded");
        assertThat(page).isNotEmptyFile();
    }

    private static String execute(Object command, String... arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        var _ = new CommandLine(command).setOut(writer).setErr(writer).execute(arguments);
        return output.toString();
    }

    private static void assertAllHeld(RunResult result) {
        assertThat(result.verdicts()).isNotEmpty().noneMatch(InvariantResult::isFailure);
        assertThat(result.coverageGaps()).isEmpty();
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static Scenario on(String text, Optional<ServerProgram>... programs) {
        return RealServers.apply(
                QuickScenario.read(text, "test.conf", new TreeMap<>()), List.of(programs));
    }

    private static Optional<ServerProgram> redis() {
        return program("redis-7.2");
    }

    private static Optional<ServerProgram> program(String version) {
        return Optional.of(PreloadedProgram.find(ExternalTools.requireServer(version).toString()));
    }
}
