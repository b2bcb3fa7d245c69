package hearsay.simulations.search;

import static hearsay.simulations.search.Searches.search;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Soak
@ComputeOnly
class SearchIT {

    private static final String RESET =
            "{ at = 6s, send = 7003, command = \"CLUSTER RESET SOFT\" }";
    private static final String MEET =
            "{ at = 7s, send = 7003, command = \"CLUSTER MEET host-of:7006 7006\" }";

    @Test
    void a_finding_is_repeated_on_real_processes_whose_ports_differ(@TempDir Path directory)
            throws IOException {
        Path server = ExternalTools.requireServer("redis-7.2");
        var expected = new Symptom("members-agree", "N lists the masters N and N in one shard");

        try (var check = new RealTimeCheck(server, _ -> {})) {
            check.submit(
                    scenarioWith(RESET + "," + MEET),
                    expected,
                    Files.createDirectory(directory.resolve("a")));
            check.submit(scenarioWith(""), expected, Files.createDirectory(directory.resolve("b")));
            check.submit(
                    scenarioWith("{ at = 1s, power-cut = 7000 }"),
                    expected,
                    Files.createDirectory(directory.resolve("c")));
        }

        assertThat(directory.resolve("a/real-time.txt")).content().contains("The same symptom");
        assertThat(directory.resolve("b/real-time.txt")).content().contains("no violation");
        assertThat(directory.resolve("c/real-time.txt")).content().contains("not run: power-cut");
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, redis-7.2.11", "valkey-9.1, valkey-9.1"})
    void late_votes_promote_a_replica_on_the_binary_and_on_its_model(
            String server, String version) {
        var onModel =
                ScenarioCatalogue.find(
                        "late-votes.conf", new TreeMap<>(Map.of("version", version)));

        assertThat(List.of(onModel, onBinary(onModel, server)))
                .allSatisfy(scenario ->
                        assertThat(
                                        Symptom.of(SeedRuns.of(scenario, 1).verdicts())
                                                .orElseThrow()
                                                .toString())
                                .startsWith("votes-suffice: N was promoted with the votes []"));
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2", "redis-8.8", "valkey-9.1"})
    void an_overtaken_failover_leaves_a_sentinel_with_the_wrong_master(String server) {
        Scenario onModel = ScenarioCatalogue.find("overtaken-failover.conf", new TreeMap<>());

        assertThat(List.of(onModel, onBinary(onModel, server)))
                .allSatisfy(scenario ->
                        assertThat(Symptom.of(scenario.withSeed(1)))
                                .contains(
                                        new Symptom(
                                                "one-master-in-the-end",
                                                "N names N as the master, others N")));
    }

    @Test
    void valkey_forgets_imported_slots_in_a_power_cut() {
        Scenario scenario =
                onBinary(
                        ScenarioCatalogue.find("unsynced-setslot.conf", new TreeMap<>()),
                        "valkey-9.1");

        assertThat(Symptom.of(scenario.withSeed(1)).orElseThrow().text())
                .endsWith("about slot ownership");
    }

    @Test
    void valkey_gives_imported_slots_back_to_a_source_whose_epoch_it_had_not_heard() {
        Scenario scenario =
                onBinary(
                        ScenarioCatalogue.find("returned-slots.conf", new TreeMap<>()),
                        "valkey-9.1");

        assertThat(Symptom.of(scenario.with(List.of("members-agree")).withSeed(1)))
                .contains(
                        new Symptom(
                                "members-agree", "N assigns slots to N, which it does not serve"));
    }

    @Test
    void valkey_refuses_the_reset_that_it_has_written_to_its_aof() {
        Scenario scenario =
                onBinary(
                        ScenarioCatalogue.find("unflushed-aof.conf", new TreeMap<>()),
                        "valkey-9.1");

        assertThat(Symptom.of(scenario.withSeed(1)))
                .contains(new Symptom("whole-files", "N refuses a command in its own AOF:"));
    }

    @Test
    void shards_that_differ_are_given_the_whole_settling_time() {
        Scenario onModel = scenarioWith(RESET + "," + MEET);

        assertThat(List.of(onModel, onBinary(onModel, "redis-7.2")))
                .allSatisfy(scenario -> {
                    var violation =
                            Symptom.violationIn(SeedRuns.of(scenario, 1).verdicts()).orElseThrow();
                    assertThat(violation.text()).endsWith("in one shard");
                    assertThat(Duration.ofNanos(violation.nanos()))
                            .isGreaterThan(scenario.duration().plus(scenario.settleTime()));
                });
    }

    @Test
    void valkey_loops_on_a_cycle_of_replicas_and_its_folder_has_the_logs_and_the_page(
            @TempDir Path directory) throws IOException {
        var _ = ExternalTools.require("cc");
        Scenario scenario = ScenarioCatalogue.find("replica-cycle.conf", new TreeMap<>());
        var server =
                ServerOption.find(ExternalTools.requireServer("valkey-9.1").toString())
                        .map(program -> program.withTurnTimeout(Duration.ofSeconds(5)));
        var findings = new FindingWriter(directory, List.of());

        var written =
                findings.write(
                        RealServers.apply(scenario, List.of(server)),
                        Symptom.ENDLESS_LOOP,
                        1,
                        () -> true);

        assertThat(written).isPresent();
        Path folder = findings.folderOf(Symptom.ENDLESS_LOOP, 1);
        assertThat(folder.resolve("finding.txt"))
                .content()
                .contains("Expected: A server returns to its event loop.", "did not finish a turn");
        assertThat(folder.resolve("7008.log")).content().contains("Failover election won");
        assertThat(folder.resolve("run.html")).content().contains("did not finish a turn");
    }

    /// On a slow disk, 7001 sends its vote of epoch 7 just after it has logged one for epoch 8, and
    /// crashes before it has synced or sent that.
    @Test
    void the_packet_of_an_earlier_vote_does_not_count_as_a_later_vote() {
        String text =
                """
                about = "A voter crashes while it syncs its second vote."
                world { node-timeout = 15s }
                lasts = 6s, settles = 20s
                faults = [
                  { at = 1s, slow-disk = 7001, sync = 250ms, for = 3s }
                  { at = 2s, send = 7003, command = "CLUSTER FAILOVER FORCE" }
                  { at = 2200ms, send = 7005, command = "CLUSTER FAILOVER FORCE" }
                  { at = 2600ms, crash = 7001, for = 2s }
                ]
                """;
        Scenario scenario = ScenarioFile.read(text, "votes.conf", new TreeMap<>());

        RunResult result = SeedRuns.of(onBinary(scenario, "valkey-9.1"), 1);

        assertThat(result.eventLog().serverLogs().get("7001"))
                .containsPattern("Failover auth granted .* for epoch 8");
        assertThat(Symptom.of(result.verdicts())).isEmpty();
    }

    private static Scenario onBinary(Scenario scenario, String server) {
        var _ = ExternalTools.require("cc");
        return RealServers.apply(
                scenario,
                List.of(ServerOption.find(ExternalTools.requireServer(server).toString())));
    }

    private static Scenario scenarioWith(String faults) {
        String text =
                """
                about = "A cluster with a spare master."
                lasts = 8s, settles = 15s
                world { node-timeout = 5s, nodes { 7006 {} } }
                invariants { members-agree = on }
                faults = [%s]
                """
                        .formatted(faults);
        return ScenarioFile.read(text, "spare.conf", new TreeMap<>())
                .with(List.of("members-agree"));
    }

    @Test
    void finds_that_redis_keeps_its_shard_after_a_soft_reset(@TempDir Path directory) {
        var _ = ExternalTools.require("cc");
        String server = ExternalTools.requireServer("redis-7.2").toString();

        var outcome =
                search(
                        directory,
                        "--server",
                        server,
                        "--seed",
                        "8",
                        "--runs",
                        "10",
                        "--examples",
                        "0");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output())
                .contains("N lists the masters N and N in one shard")
                .doesNotContain("could not be judged");
    }
}
