package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import hearsay.simulations.evidence.Checkout;
import hearsay.simulations.story.Catalogue;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands, flags, scenario files and output of the release 6dde047e still work. That release
/// wrote the files in `src/test/resources/released`; do not update them.
class ReleasedInterfaceTest {

    static final Path RELEASED =
            Checkout.ROOT.resolve("simulations/cli/src/test/resources/released");

    private static final Path SCENARIOS = RELEASED.resolve("scenarios");

    /// Scenarios that violate an invariant on purpose.
    private static final Set<String> VIOLATING =
            Set.of("museum/disputed-slot.conf", "museum/stolen-slots.conf", "naive-stock.conf");

    /// A line is `hearsay up: --port= --json`. An option with `=` takes a value.
    static List<String> commands() throws IOException {
        return Files.readAllLines(RELEASED.resolve("options.txt"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void a_released_command_has_all_its_options(String line) {
        var command = Launcher.commandLine();
        var words = List.of(line.substring(0, line.indexOf(':')).split(" "));
        for (String name : words.subList(1, words.size())) {
            assertThat(command.getSubcommands()).containsKey(name);
            command = command.getSubcommands().get(name);
        }
        for (String released : line.substring(line.indexOf(':') + 1).split(" ", -1)) {
            if (released.isEmpty()) continue;
            var option = command.getCommandSpec().findOption(released.replace("=", ""));
            assertThat(option).as(released).isNotNull();
            assertThat(option.arity().contains(released.endsWith("=") ? 1 : 0))
                    .as("arity of %s", released)
                    .isTrue();
        }
    }

    static List<String> scenarios() throws IOException {
        try (var files = Files.walk(SCENARIOS)) {
            return files.map(file -> SCENARIOS.relativize(file).toString())
                    .filter(name -> name.endsWith(".conf"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void a_released_scenario_is_read(String name) {
        assertThat(Catalogue.find(SCENARIOS.resolve(name).toString(), new TreeMap<>()).lasts())
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"saved-by-sim.conf", "sentinel-failover.conf"})
    void a_released_scenario_runs(String name) {
        var sim = Cli.run("sim", SCENARIOS.resolve(name).toString());
        assertThat(sim.exitCode()).as(sim.output()).isEqualTo(VIOLATING.contains(name) ? 1 : 0);
    }

    @Soak
    @ParameterizedTest
    @MethodSource("scenarios")
    void every_released_scenario_runs(String name) {
        a_released_scenario_runs(name);
    }

    @ParameterizedTest
    @CsvSource({"one-seed, --seed=7", "many-seeds, --seeds=2"})
    void sim_writes_the_released_files_and_json_fields(
            String sample, String seeds, @TempDir Path out) throws IOException {
        Cli.run("sim", "kill-master", seeds, "--out", out.toString()).succeeded();

        Path released = RELEASED.resolve("output").resolve(sample);
        assertThat(out.toFile().list())
                .containsAll(Files.readAllLines(released.resolve("files.txt")));
        assertThat(fields(Files.readString(out.resolve("figures.json"))))
                .containsAll(fields(Files.readString(released.resolve("figures.json"))));
    }

    @Test
    void review_prints_the_released_json_fields() throws IOException {
        var review = Cli.run("review", RELEASED.resolve("cluster-nodes.txt").toString(), "--json");

        assertThat(review.exitCode()).isEqualTo(1);
        assertThat(fields(review.output()))
                .containsAll(fields(Files.readString(RELEASED.resolve("output/review.json"))));
    }

    /// The paths of all fields, without array indexes: `/failures/kind`.
    private static Set<String> fields(String json) throws IOException {
        var paths = new TreeSet<String>();
        try (var parser = new JsonFactory().createParser(json)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.FIELD_NAME)
                    paths.add(
                            parser.getParsingContext()
                                    .pathAsPointer()
                                    .toString()
                                    .replaceAll("/\\d+(?=/)", ""));
            }
        }
        assertThat(paths).isNotEmpty();
        return paths;
    }
}
