package hearsay.simulations.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.client.connection.Reply;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.testbed.OwnDefaults;
import hearsay.simulations.simulator.answer.TimelineText;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.Races;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ask.PastConsole;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

/// Cases in which the simulator was safer than plain servers, or refused their configuration.
@ComputeOnly
class FidelityIT {
    private static final String HARDENED =
            """
            requirepass = "'a secret'", masterauth = "'a secret'", protected-mode = yes, enable-debug-command = no
            rename-command = ["DEBUG ''", "FLUSHALL ''"], unixsocket = "/no/such/socket", unixsocketperm = 700
            """;

    private static final String NOT_A_SETTING =
            "bind|(cluster-)?port|protected-mode|cluster-enabled|dir|(slave|replica)of|hearsay-.*|cluster-bus"
                    + "|runid|last-.*|info-refresh|role-reported-time|link-.*";

    @TempDir Path directory;

    @BeforeAll
    static void requireCompiler() {
        var _ = ExternalTools.require("cc");
    }

    @Test
    void resumed_master_reads_its_sockets_in_the_order_of_arrival() {
        String text =
                """
                world.node-timeout = 15s, lasts = 5s, settles = 3s
                faults = [{ at = 2s, pause = 7000, for = 2s }, { at = 3s, failover = 7003, kind = force }]
                """;
        for (Scenario scenario : List.of(read(text), on(redis(), read(text))))
            Races.find(scenario, run -> MetricId.LOST_WRITES.require(run.metrics()) > 1);
    }

    @Test
    void migrate_blocks_its_source_until_the_target_answers() {
        String text =
                """
                world { masters = 5, node-timeout = 1s }, lasts = 8s, settles = 8s, workloads = []
                faults = [
                  { at = 100ms, send = 7000, command = "SET book v" }
                  { at = 200ms, send = 7001, command = "CLUSTER SETSLOT 1337 IMPORTING id-of:7000" }
                  { at = 400ms, pause = 7001, for = 7s }
                  { at = 500ms, send = 7000, command = "MIGRATE host-of:7001 7001 book 0 %s" }
                ]
                """;
        for (var run : onBoth(read(text.formatted(60_000))))
            assertThat(MetricId.FAILOVERS.require(run.metrics())).isEqualTo(2);
        for (var run : onBoth(read(text.formatted(200))))
            assertThat(MetricId.FAILOVERS.require(run.metrics())).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "redis-7.2, 4, writing to target instance",
        "redis-7.4, 2, connecting to the client",
        "valkey-9.1, 2, connecting to the client"
    })
    void migrate_to_a_silent_address_waits_twice_in_redis_7_2(
            String version, int seconds, String error) {
        var scenario =
                read(
                        """
                        world { standalone = yes, version = %s }, lasts = 8s, workloads = []
                        faults = [
                          { at = 100ms, send = 7000, command = "SET book v" }
                          { at = 1s, isolate = 7001, for = 6s }
                          { at = 2s, send = 7000, command = "MIGRATE host-of:7001 7001 book 0 2000" }
                        ]
                        """
                                .formatted(version));

        for (var run :
                List.of(
                        SeedRuns.of(scenario, 1),
                        run(scenario, ExternalTools.requireServer(version))))
            assertThat(timelineOf(run))
                    .containsPattern("after %s\\.\\d s: .*%s".formatted(seconds, error));
    }

    @Test
    void master_that_is_blocked_in_migrate_is_not_serving_in_a_minority() {
        String text =
                """
                world.node-timeout = 1s, lasts = 12s, workloads = []
                faults = [
                  { at = 100ms, send = 7000, command = "SET book v" }
                  { at = 3s, isolate = 7000, for = 8s }
                  { at = 3010ms, send = 7000, command = "MIGRATE host-of:7001 7001 book 0 7000" }
                ]
                """;

        for (var run : onBoth(read(text))) assertThat(Verdict.of(run).violated()).isEmpty();
    }

    @Test
    void restart_drops_the_transactions_that_the_default_user_may_not_run() {
        String text =
                """
                world { standalone = yes, replicas = 0, redis-conf { appendonly = yes, user = ["default off"] } }
                lasts = 1s, workloads = []
                faults = [
                  { at = 100ms, send = 7000, command = "EVAL \\"redis.call('SET','a',1) redis.call('SET','b',1)\\" 0" }
                  { at = 200ms, send = 7000, command = "SET c 1" }
                  { at = 300ms, stop = 7000, for = 100ms }
                  { at = 900ms, send = 7000, command = DBSIZE }
                ]
                """;
        for (var run : onBoth(read(text)))
            assertThat(timelineOf(run)).contains("DBSIZE: (integer) 1");
    }

    @Test
    void valkey_does_not_start_on_a_full_disk() {
        String text =
                """
                world { version = valkey-9.1.0, masters = 1, replicas = 1 }, lasts = 2s, workloads = []
                faults = [{ at = 500ms, full-disk = 7001, for = 1s }, { at = 600ms, crash = 7001, for = 100ms }]
                """;
        for (var run :
                List.of(
                        SeedRuns.of(read(text), 1),
                        run(read(text), ExternalTools.requireServer("valkey-9.1"))))
            assertThat(timelineOf(run)).contains("exited with an error").doesNotContain("{peer}");
    }

    @Test
    void zeros_at_the_end_of_an_aof_keep_a_server_from_starting() {
        String text =
                """
                world { standalone = yes, replicas = 0, disk.file-system = worst, redis-conf.appendonly = yes }
                lasts = 3s, faults = [{ at = 1700ms, power-cut = 7000, for = 100ms }]
                """;
        for (Scenario scenario : List.of(read(text), on(redis(), read(text))))
            Races.find(scenario, run -> timelineOf(run).contains("Bad file format"));
    }

    private static String timelineOf(RunResult run) {
        return String.join("\n", TimelineText.of(run).format());
    }

    @Test
    void sync_of_nodes_conf_blocks_the_clients() {
        String text =
                """
                world.node-timeout = 15s, lasts = 8s, settles = 3s
                faults = [{ at = 1s, slow-disk = 7001, sync = 1s }, { at = 2s, failover = 7003 }]
                """;
        for (var run : onBoth(read(text)))
            assertThat(MetricId.MAX_LATENCY.require(run.metrics())).isGreaterThan(2000);
    }

    @ParameterizedTest
    @CsvSource({"sentinel-busy-disk, 1", "sentinel-unresolved-name, 0"})
    void stalled_servers_fail_over_as_in_the_published_report(String name, int failovers) {
        for (var run : onBoth(ScenarioCatalogue.scenario(name))) {
            // The lookups work again at 75 s, and a failover may follow then.
            long start = run.service().shards().startNanos();
            long end = start + Duration.ofSeconds(75).toNanos();
            assertThat(run.eventLog().entries())
                    .filteredOn(entry ->
                            entry.is("becomes-master")
                                    && entry.nanos() > start
                                    && entry.nanos() < end)
                    .hasSize(failovers);
        }
    }

    @Test
    void reused_address_empties_a_shard() {
        String text =
                """
                world { version = %s, node-timeout = 1s }, lasts = 14s, settles = 5s
                faults = [
                  { at = 1s, crash = 7004, for = 9s }, { at = 2s, crash = 7000 }, { at = 6s, restart = 7000, disk = lost }
                  { at = 7s, send = 7000, command = "CLUSTER MEET host-of:7001 7001" }, { at = 8s, reshard = 7000, slots = 16383 }
                ]
                """;
        assertThat(
                        LongStream.rangeClosed(1, 20)
                                .mapToObj(seed ->
                                        SeedRuns.of(read(text.formatted("valkey-9.1.0")), seed))
                                .anyMatch(run -> MetricId.LOST_WRITES.require(run.metrics()) > 5))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "masters = 3",
                "masters = 3, redis-conf { user = [\"default off\", \"sync on '>a secret' +@all\"], masteruser = sync }",
                "masters = 1, sentinels { count = 3, sentinel-conf = [\"auth-pass 'a secret'\"] }",
                "managed {}",
                "kubernetes.readiness { check = synced, period = 1s }"
            })
    void hardened_servers_serve_and_fail_over(String world) {
        String text =
                """
                world { node-timeout = 1s, %s, redis-conf { %s } }, lasts = 8s
                faults = [{ at = 500ms, send = 7000, command = DBSIZE }, { at = 1s, pause = 7000, for = 5s }]
                """
                        .formatted(world, HARDENED);
        for (var run : onBoth(read(text))) {
            assertThat(Verdict.of(run).exitCode()).as("%s", Verdict.of(run)).isZero();
            assertThat(run.faultResults()).allMatch(fault -> fault.hits() > 0);
            assertThat(MetricId.FAILOVERS.require(run.metrics())).isEqualTo(1);
            assertThat(MetricId.ACKNOWLEDGED_WRITES.require(run.metrics())).isGreaterThan(30);
        }
    }

    @Test
    void directive_that_only_the_server_knows_is_refused_only_for_the_model() {
        String text =
                "about = test, world { masters = 1, replicas = 0, redis-conf.slowlog-entry-max-argc = 20 }, lasts = 1s";

        assertThat(Verdict.of(run(read(text), ExternalTools.requireServer("redis-8.8"))).exitCode())
                .isZero();
        assertThatThrownBy(() -> QuickScenario.read(text, "test.conf", new TreeMap<>()))
                .hasMessageContaining("unknown directive");
    }

    @Test
    void module_is_loaded() throws Exception {
        Path source =
                Files.writeString(
                        directory.resolve("module.c"),
                        """
                        int RedisModule_OnLoad(void **context) {
                            void (*describe)(void *, const char *, int, int);
                            ((int (*)(const char *, void *))context[0])("RedisModule_SetModuleAttribs", &describe);
                            describe(context, "tiny", 1, 1);
                            return 0;
                        }
                        """);
        Path module = directory.resolve("module.so");
        assertThat(
                        new ProcessBuilder(
                                        "cc",
                                        "-shared",
                                        "-fPIC",
                                        "-o",
                                        module.toString(),
                                        source.toString())
                                .start()
                                .waitFor())
                .isZero();

        var run =
                run(
                        read(
                                "world { masters = 1, replicas = 0, redis-conf.loadmodule = \"%s\" }, lasts = 1s"
                                        .formatted(module)),
                        redis());

        assertThat(run.eventLog().serverLog("7000")).contains("Module 'tiny' loaded");
    }

    @Test
    void hash_does_not_depend_on_the_path_of_the_server() throws IOException {
        String text = "world { masters = 1, sentinels.count = 3 }, lasts = 2s, settles = 1s";
        Path link =
                Files.createSymbolicLink(directory.resolve("the-server-of-a-colleague"), redis());

        assertThat(run(read(text), link).hash()).isEqualTo(run(read(text), redis()).hash());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "masters = 3 | 7000 | CONFIG GET *",
                "masters = 1, sentinels.count = 3 | 7000 | CONFIG GET *",
                "masters = 1, sentinels.count = 3 | 26379 | SENTINEL MASTER mymaster"
            })
    void default_scenario_has_the_settings_of_a_stock_server(String row) {
        String[] cells = row.split(" \\| ", -1);
        var scenario =
                ScenarioFile.read(
                        "about = test, lasts = 1s, world { %s }".formatted(cells[0]),
                        "test.conf",
                        new TreeMap<>());

        Map<String, String> model = settingsOf(scenario, cells[1], cells[2]);
        var binary = new TreeMap<>(settingsOf(on(redis(), scenario), cells[1], cells[2]));
        // A binary in virtual time needs other values of these three than the stock ones.
        Map.of("enable-debug-command", "no", "jemalloc-bg-thread", "yes", "loglevel", "notice")
                .forEach(binary::replace);

        assertThat(model).isEqualTo(binary).hasSizeGreaterThan(10);
        // The scenario has not changed the binary's settings either. Cluster mode has one database.
        binary.remove("databases", "1");
        var stock = new StockConfig(ServerVersion.DEFAULT);
        binary.forEach((name, value) ->
                OwnDefaults.stockValueOf(name, stock)
                        .ifPresent(expected -> assertThat(value).as(name).isEqualTo(expected)));
    }

    /// Leaves out addresses, files, identities, measured times and the model's own directives.
    private static Map<String, String> settingsOf(Scenario scenario, String port, String command) {
        var route = PastConsole.ask(scenario, 1, Duration.ZERO, Optional.of(port), command).route();
        List<Reply> items = route.steps().getLast().reply().orElseThrow().items();
        Map<String, String> settings = new TreeMap<>();
        for (int i = 0; i < items.size(); i += 2)
            settings.put(items.get(i).text(), items.get(i + 1).text());
        settings.keySet().removeIf(name -> name.matches(NOT_A_SETTING));
        return settings;
    }

    private static List<RunResult> onBoth(Scenario scenario) {
        return List.of(SeedRuns.of(scenario, 1), run(scenario, redis()));
    }

    private static RunResult run(Scenario scenario, Path server) {
        return SeedRuns.of(on(server, scenario), 1);
    }

    private static Scenario on(Path server, Scenario scenario) {
        return RealServers.apply(
                scenario, List.of(Optional.of(PreloadedProgram.find(server.toString()))));
    }

    private static Scenario read(String text) {
        String defaults =
                """
                about = test, world { node-timeout = 2s, redis-conf.repl-diskless-sync-delay = 0 }
                workloads = [{ kind = counters, rate = 40, clients = 5, keys = 30, reads = 0, timeout = 10s }]
                """;
        var merged =
                ConfigFactory.parseString(text).withFallback(ConfigFactory.parseString(defaults));
        return ScenarioFile.read(
                merged.root().render(ConfigRenderOptions.concise()),
                "test.conf",
                new TreeMap<>(),
                true);
    }

    private static Path redis() {
        return ExternalTools.requireServer("redis-7.2");
    }
}
