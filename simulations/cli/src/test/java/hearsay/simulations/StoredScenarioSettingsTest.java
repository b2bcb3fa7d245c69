package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that no setting of a saved scenario is lost or changed on reading, which its exit code
/// would rarely show.
class StoredScenarioSettingsTest {

    private static final Path STORED = StoredData.path("");

    /// The keys that a migration renames.
    private static final Map<String, String> RENAMED =
            Map.of("troubles", "faults", "laws", "invariants", "say", "commands");

    static List<String> savedScenarios() throws IOException {
        try (var files = Files.walk(STORED)) {
            return files.map(file -> STORED.relativize(file).toString())
                    .filter(name -> name.matches("scenarios/.*\\.conf|.*/story\\.conf"))
                    .filter(name -> !name.endsWith("-source.conf"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("savedScenarios")
    void every_setting_is_saved_again(String name) throws IOException {
        Path file = STORED.resolve(name);
        Map<String, String> stored = settingsOf(Files.readString(file));
        // This release saved `any` as `all`, and SavedScenariosIT checks that it is restored.
        if (name.contains("6e5424234"))
            stored.keySet().removeAll(List.of("/steps/1/node", "/steps/1/from"));

        // A version is saved with its patch number, and each release of redis-py has its own name.
        stored.replaceAll((key, value) ->
                key.endsWith("version")
                        ? ServerVersion.fromId(value).orElseThrow().id()
                        : key.endsWith("/library")
                                ? value.replace("redis-py", "redis-py-7")
                                : value);
        // These limits were about the first failover.
        stored.replaceAll((key, value) ->
                key.startsWith("/limits/") ? value.replace("failover", "first failover") : value);
        stored.keySet()
                .removeIf(key -> key.matches(".*/(origins/hearsay.*|hearsay-separate-elections)"));

        var scenario = ScenarioCatalogue.find(file.toString(), new TreeMap<>());

        assertThat(settingsOf(ScenarioFormatter.of(scenario))).containsAllEntriesOf(stored);
    }

    private static Map<String, String> settingsOf(String text) {
        var settings = new TreeMap<String, String>();
        flatten(
                "",
                ConfigFactory.parseString(text).root().withoutKey("format").unwrapped(),
                settings);
        return settings;
    }

    private static void flatten(String path, Object value, Map<String, String> settings) {
        switch (value) {
            case Map<?, ?> object ->
                    object.forEach((key, member) ->
                            flatten(
                                    path
                                            + "/"
                                            + RENAMED.getOrDefault(key.toString(), key.toString()),
                                    member,
                                    settings));
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++)
                    flatten(path + "/" + i, list.get(i), settings);
            }
            default -> settings.put(path, value.toString());
        }
    }
}
