package hearsay.simulations.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares run hashes with those of a second JVM, which has different identity hashes and
/// addresses. That JVM runs the scenarios in reverse order, which exposes state that leaks from one
/// run to the next.
@ComputeOnly
class DeterminismIT {

    @Test
    void hash_does_not_depend_on_run_order() {
        var scenarios = DeterminismTest.SAMPLE_SCENARIOS;
        var first = ScenarioHashes.of(scenarios, 1);

        assertThat(ScenarioHashes.of(scenarios.reversed(), 1).reversed()).isEqualTo(first);
    }

    @Test
    void sample_scenarios_have_the_same_hashes_in_another_jvm() throws Exception {
        assertSameInAnotherJvm(DeterminismTest.SAMPLE_SCENARIOS, 1);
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
