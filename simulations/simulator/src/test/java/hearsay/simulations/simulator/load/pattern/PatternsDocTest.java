package hearsay.simulations.simulator.load.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the documentation of patterns. Each table row names the scenario that breaks its pattern.
/// Each example shows a command followed by the start of its output. Numbers in the output may
/// differ, because they change with the node implementation.
@DisplayName("The patterns guide")
class PatternsDocTest {

    static final Path GUIDE_PATH = Path.of("../../docs/guides/patterns.md");
    private static final Pattern EXAMPLE_PATTERN =
            Pattern.compile("(?m)^\\$ \\./hearsay sim (.+)\\n((?:[^$`].*\\n)+)");

    /// @param output the expected start of the output
    record Example(String command, String output) {

        @Override
        public String toString() {
            return command;
        }
    }

    static List<Example> examples() throws IOException {
        return EXAMPLE_PATTERN
                .matcher(Files.readString(GUIDE_PATH))
                .results()
                .map(match -> new Example(match.group(1), match.group(2).strip()))
                .toList();
    }

    @ParameterizedTest(name = "./hearsay sim {0}")
    @MethodSource("examples")
    @DisplayName("shows the actual output, apart from the numbers")
    void example_produces_documented_output(Example example) {
        var output = String.join("\n", Answer.of(run(example.command)).findings().main());
        assertThat(maskNumbers(output)).as(output).startsWith(maskNumbers(example.output));
    }

    @Test
    @DisplayName("lists the tested library versions")
    void documented_library_versions_match_pom() throws IOException {
        var pom = Files.readString(Path.of("../../pom.xml"));
        var page = Files.readString(Path.of("../../docs/results/libraries.md"));
        for (var library : List.of("Redisson", "Spring Integration", "ShedLock", "Bucket4j")) {
            var property = library.toLowerCase(Locale.ROOT).replace(' ', '-') + ".version";
            var version = Pattern.compile("<" + property + ">(.*?)</").matcher(pom);
            assertThat(version.find()).as(property).isTrue();
            assertThat(page).contains("| " + library + " " + version.group(1) + ",");
        }
    }

    private static RunResult run(String command) {
        var scenario = scenario(command);
        return SeedRuns.of(scenario, scenario.seed().orElse(1));
    }

    static Scenario scenario(String command) {
        var args = List.of(command.split(" "));
        SortedMap<String, String> settings = new TreeMap<>();
        for (int i = 1; i < args.size(); i += 2) {
            assertThat(args.get(i)).isEqualTo("--set");
            var setting = args.get(i + 1).split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        return ScenarioCatalogue.find(args.getFirst(), settings);
    }

    private static String maskNumbers(String text) {
        return text.replaceAll("[0-9][0-9,.]*[0-9]|[0-9]", "N").replaceAll("N ms", "N s");
    }
}
