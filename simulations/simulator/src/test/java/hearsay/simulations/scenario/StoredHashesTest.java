package hearsay.simulations.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Soak;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares histories with `hashes.txt`, whose lines [ScenarioHashes] prints. Replace a line only
/// in a commit that says why that history changes.
@DisplayName("A seed keeps its history from one commit to the next")
class StoredHashesTest {

    @Test
    void every_scenario_has_three_stored_hashes() throws IOException {
        assertThat(storedLines().stream().map(line -> line.substring(0, line.lastIndexOf(' '))))
                .containsExactlyInAnyOrderElementsOf(
                        scenarios()
                                .flatMap(name -> Stream.of(name + " 1", name + " 2", name + " 3"))
                                .toList());
    }

    @Test
    void sample_scenarios_have_their_stored_hashes() throws IOException {
        assertThat(ScenarioHashes.of(DeterminismTest.SAMPLE_SCENARIOS, 2))
                .isSubsetOf(storedLines());
    }

    @Soak
    @ParameterizedTest
    @MethodSource("scenarios")
    void scenario_has_its_stored_hashes(String name) throws IOException {
        var stored = storedLines().stream().filter(line -> line.startsWith(name + " ")).toList();
        assertThat(
                        Stream.of(1, 2, 3)
                                .flatMap(seed -> ScenarioHashes.of(List.of(name), seed).stream()))
                .containsExactlyElementsOf(stored);
    }

    static Stream<String> scenarios() {
        return Stream.concat(
                ScenarioCatalogue.names().stream(), ScenarioCatalogue.knownBugNames().stream());
    }

    static List<String> storedLines() throws IOException {
        try (var file = StoredHashesTest.class.getResourceAsStream("hashes.txt")) {
            return new String(file.readAllBytes(), UTF_8).lines().toList();
        }
    }
}
