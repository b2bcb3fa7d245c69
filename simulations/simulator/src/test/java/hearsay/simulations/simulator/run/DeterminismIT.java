package hearsay.simulations.simulator.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares run hashes, also with those of a second JVM, which has different identity hashes and
/// addresses. That JVM runs the scenarios in reverse order, which exposes state that leaks from one
/// run to the next.
@ComputeOnly
@DisplayName("The seed determines the whole history")
class DeterminismIT {

    /// Scenarios that together cover the cluster, Sentinel, disks, resharding and worker threads.
    private static final List<String> SAMPLE_SCENARIOS =
            List.of("kill-master", "sentinel-failover", "aof-everysec-crash", "reshard", "lock");

    @Test
    void different_seeds_give_different_hashes() {
        var scenario = ScenarioCatalogue.scenario("kill-master");
        assertThat(SeedRuns.of(scenario, 1).hashText())
                .isNotEqualTo(SeedRuns.of(scenario, 2).hashText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-master", "pause-master", "aof-everysec-crash", "reshard"})
    void history_is_the_same_through_akkas_mailbox_as_through_the_bypass(String name) {
        var scenario = ScenarioCatalogue.scenario(name);
        assertThat(
                        SeedRuns.of(
                                        RunPlan.of(scenario, 1)
                                                .with(ProcessBehavior.DEFAULT.withAkkaMailbox()))
                                .hashText())
                .isEqualTo(SeedRuns.of(scenario, 1).hashText());
    }

    @Test
    void hash_does_not_depend_on_run_order() {
        var scenarios = SAMPLE_SCENARIOS;
        var first = ScenarioHashes.of(scenarios, 1);

        assertThat(ScenarioHashes.of(scenarios.reversed(), 1).reversed()).isEqualTo(first);
    }

    @Test
    void sample_scenarios_have_the_same_hashes_in_another_jvm() throws Exception {
        assertSameInAnotherJvm(SAMPLE_SCENARIOS, 1);
    }

    /// `-Dhearsay.determinism.seeds=5` runs more seeds.
    @Test
    @Soak
    void all_scenarios_have_same_hashes_in_another_jvm() throws Exception {
        for (int seed = 1; seed <= Integer.getInteger("hearsay.determinism.seeds", 1); seed++)
            assertSameInAnotherJvm(ScenarioCatalogue.names(), seed);
    }

    private static void assertSameInAnotherJvm(List<String> scenarios, long seed) throws Exception {
        var process = startJvm(scenarios.reversed(), seed);
        try {
            var localHashes = ScenarioHashes.of(scenarios, seed);
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output.lines().toList().reversed()).isEqualTo(localHashes);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process startJvm(List<String> scenarios, long seed) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                // Keeps the libraries' logs off the standard output.
                                "-Dlogback.configurationFile=hearsay/node/log/libraries.xml",
                                "-cp",
                                System.getProperty("java.class.path"),
                                ScenarioHashes.class.getName(),
                                Long.toString(seed)));
        command.addAll(scenarios);
        return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    }
}
