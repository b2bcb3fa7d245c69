package hearsay.simulations.search;

import static hearsay.simulations.search.Searches.search;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.campaign.ServerOption;
import hearsay.simulations.scenario.RealServers;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioCatalogue;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.scenario.ScenarioRun;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Soak
class SearchIT {

    @Test
    void a_finding_is_repeated_on_real_processes_whose_ports_differ(@TempDir Path directory)
            throws IOException {
        Path server = ExternalTools.requireServer("redis-7.2");
        var expected = new Symptom("members-agree", "N lists the masters N and N in one shard");
        String reset = "{ at = 1s, send = 7003, command = \"CLUSTER RESET SOFT\" }";
        String meet = "{ at = 2s, send = 7003, command = \"CLUSTER MEET host-of:7006 7006\" }";

        try (var check = new RealTimeCheck(server, line -> {})) {
            check.submit(
                    scenarioWith(reset + "," + meet),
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
        var unused = ExternalTools.require("cc");
        var onModel =
                ScenarioCatalogue.find(
                        "late-votes.conf", new TreeMap<>(Map.of("version", version)));
        var onBinary =
                RealServers.apply(
                        onModel,
                        List.of(ServerOption.find(ExternalTools.requireServer(server).toString())));

        assertThat(List.of(onModel, onBinary))
                .allSatisfy(scenario ->
                        assertThat(
                                        Symptom.of(ScenarioRun.of(scenario, 1).verdicts())
                                                .orElseThrow()
                                                .toString())
                                .startsWith("votes-suffice: N was promoted with the votes []"));
    }

    private static Scenario scenarioWith(String faults) {
        String text =
                """
                about = "A cluster with a spare master."
                lasts = 3s, settles = 15s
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
        var unused = ExternalTools.require("cc");
        String server = ExternalTools.requireServer("redis-7.2").toString();

        var outcome = search(directory, "--server", server, "--runs", "15", "--examples", "0");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output())
                .contains("N lists the masters N and N in one shard")
                .doesNotContain("could not be judged");
    }
}
