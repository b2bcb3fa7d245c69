package hearsay.simulations;

import static hearsay.simulations.ReleasedInterfaceTest.RELEASED_DIR;
import static hearsay.simulations.ReleasedInterfaceTest.SCENARIOS_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioCatalogue;
import hearsay.simulations.scenario.ScenarioFormatter;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the scenarios, claims, places, searches and sweeps that releases have stored, and checks
/// that the output still has the files and JSON fields of those releases.
class ReleasedInterfaceIT {

    /// Scenarios that violate an invariant on purpose. In the released `outdated-replica`, nobody
    /// hears of the master's last epoch, which a real server also shows in some seeds.
    private static final Set<String> VIOLATING_SCENARIOS =
            Set.of(
                    "museum/disputed-slot.conf",
                    "museum/outdated-replica.conf",
                    "museum/stolen-slots.conf",
                    "naive-stock.conf");

    @ParameterizedTest
    @ComputeOnly
    @ValueSource(strings = {"sentinel-failover.conf", "museum/stolen-slots.conf"})
    @MethodSource("scenariosUnlikeBuiltInOnes")
    void released_scenario_exits_with_expected_code(String name) {
        String file = SCENARIOS_DIR.resolve(name).toString();
        // These violations need the phases that the timers have in a young world.
        var sim =
                VIOLATING_SCENARIOS.contains(name)
                        ? CliResult.run("sim", file, "--set", "world.age=young", "--seeds", "10")
                        : CliResult.run("sim", file);
        assertThat(sim.exitCode())
                .as(sim.output())
                .isEqualTo(VIOLATING_SCENARIOS.contains(name) ? 1 : 0);
    }

    /// `BuiltInScenariosIT` runs the scenarios that still mean exactly what a built-in one means.
    static Stream<String> scenariosUnlikeBuiltInOnes() throws IOException {
        Set<List<String>> builtIn =
                Stream.concat(
                                ScenarioCatalogue.names().stream(),
                                ScenarioCatalogue.knownBugNames().stream())
                        .map(name -> meaningOf(ScenarioCatalogue.scenario(name)))
                        .collect(Collectors.toSet());
        return ReleasedInterfaceTest.scenarios().stream()
                .filter(name -> !builtIn.contains(meaningOf(read(name))));
    }

    private static Scenario read(String name) {
        return ScenarioCatalogue.find(SCENARIOS_DIR.resolve(name).toString(), new TreeMap<>());
    }

    /// Returns all that decides the run of a scenario.
    private static List<String> meaningOf(Scenario scenario) {
        return ScenarioFormatter.contentOf(scenario)
                .lines()
                .filter(line -> !line.startsWith("about = "))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"one-seed, --seed=7", "many-seeds, --seeds=5..6"})
    void sim_writes_the_released_files_and_json_fields(
            String sample, String seedOption, @TempDir Path outputDir) throws IOException {
        CliResult.run("sim", "kill-master", seedOption, "--out", outputDir.toString())
                .assertSuccess();

        Path released = RELEASED_DIR.resolve("output").resolve(sample);
        assertThat(outputDir.toFile().list())
                .containsAll(Files.readAllLines(released.resolve("files.txt")));
        assertThat(fieldPaths(Files.readString(outputDir.resolve("figures.json"))))
                .containsAll(fieldPaths(Files.readString(released.resolve("figures.json"))));
    }

    @Test
    void review_prints_the_released_json_fields() throws IOException {
        var review =
                CliResult.run(
                        "review", RELEASED_DIR.resolve("cluster-nodes.txt").toString(), "--json");

        assertThat(review.exitCode()).isEqualTo(1);
        assertThat(fieldPaths(review.output()))
                .containsAll(
                        fieldPaths(Files.readString(RELEASED_DIR.resolve("output/review.json"))));
    }

    @Test
    void sim_prints_the_json_fields_of_d8e96002() throws IOException {
        assertThat(
                        fieldPaths(
                                JsonResult.run("sim", "kill-master", "--seed=7")
                                        .assertSuccess()
                                        .toString()))
                .containsAll(
                        fieldPaths(Files.readString(RELEASED_DIR.resolve("d8e96002/sim.json"))));
    }

    @Test
    void released_claim_file_keeps_its_verdict() {
        assertThat(
                        CliResult.run(
                                        "claim",
                                        RELEASED_DIR.resolve("C10.conf").toString(),
                                        "--seeds=1")
                                .assertSuccess())
                .containsIgnoringCase("holds");
    }

    @Test
    void released_places_file_names_machines_and_zones() {
        var review =
                CliResult.run(
                        "review",
                        RELEASED_DIR.resolve("cluster-nodes.txt").toString(),
                        "--places=" + RELEASED_DIR.resolve("places.txt"));

        assertThat(review.exitCode()).as(review.output()).isEqualTo(1);
        assertThat(review.output()).contains("node-1", "node-2", "dc1");
    }

    /// The stored finding lacks only its page and traces.
    @Test
    void search_of_d8e96002_resumes_and_replays_its_finding(@TempDir Path directory)
            throws IOException {
        Path saved = RELEASED_DIR.resolve("d8e96002/search");
        Path search = directory.resolve("search");
        copyFolder(saved, search);
        String finding = "lists-the-masters-and-in-one-shard-288f/1";

        assertThat(CliResult.run("search", "--runs=1", "--seed=3", "--out=" + search).output())
                .contains("11 runs", finding);
        assertThat(search.resolve(finding + "/story.conf"))
                .hasSameBinaryContentAs(saved.resolve(finding + "/story.conf"));
        assertThat(CliResult.run("replay", search.resolve(finding).toString()).output())
                .contains(
                        "VIOLATED members-agree",
                        "Another version of Hearsay recorded this run",
                        "metrics are the same",
                        "7000 lists the masters 7000 and 7001 in one shard");
    }

    /// The release ran the seeds 1 and 2. Another version may repeat them, because its results can
    /// differ.
    @ParameterizedTest
    @ValueSource(strings = {"6e5424234", "8fc7ff73a", "6cb25b603"})
    void released_sweep_continues_with_its_columns_and_json_fields(
            String commit, @TempDir Path directory) throws IOException {
        Path release = RELEASED_DIR.resolve(commit);
        Path saved = release.resolve("sweep");
        Path sweep = directory.resolve("sweep");
        copyFolder(saved, sweep);

        var json =
                JsonResult.run(
                                "sim",
                                release.resolve("study.conf").toString(),
                                "--sweep=timeout=500ms,1s",
                                "--seeds=3",
                                "--out=" + sweep)
                        .assertSuccess();

        assertThat(fieldPaths(json.toString()))
                .containsAll(fieldPaths(Files.readString(release.resolve("sweep.json"))));
        assertThat(Files.readAllLines(sweep.resolve("runs.csv"))).hasSize(1 + 2 * 3);
        assertThat(columnsOf(sweep.resolve("runs.csv")))
                .containsAll(columnsOf(saved.resolve("runs.csv")));
        assertThat(sweep.resolve("sweep.journal"))
                .content()
                .startsWith(Files.readString(saved.resolve("sweep.journal")));
    }

    /// The stored folder lacks only its plots.
    @ParameterizedTest
    @ValueSource(strings = {"8fc7ff73a", "6cb25b603"})
    void released_campaign_continues_with_its_journal_and_json_fields(
            String commit, @TempDir Path directory) throws IOException {
        Path saved = RELEASED_DIR.resolve(commit).resolve("campaign");
        Path campaign = directory.resolve("campaign");
        copyFolder(saved, campaign);

        String output =
                CliResult.run(
                                "sim",
                                saved.resolveSibling("study.conf").toString(),
                                "--seeds=2",
                                "--out=" + campaign)
                        .assertSuccess();

        assertThat(output).contains("saved runs are not reused").doesNotContain("damaged");
        assertThat(campaign.resolve("sweep.journal"))
                .content()
                .startsWith(Files.readString(saved.resolve("sweep.journal")));
        assertThat(fieldPaths(Files.readString(campaign.resolve("figures.json"))))
                .containsAll(fieldPaths(Files.readString(saved.resolve("figures.json"))));
    }

    /// The stored folders lack only their logs and traces.
    @ParameterizedTest
    @ValueSource(strings = {"8fc7ff73a/steps", "6cb25b603/run"})
    void released_run_replays_with_its_json_fields(String folder) throws IOException {
        Path saved = RELEASED_DIR.resolve(folder);

        var json = JsonResult.run("replay", saved.toString()).assertSuccess();

        assertThat(fieldPaths(json.toString()))
                .containsAll(fieldPaths(Files.readString(saved.resolve("figures.json"))));
    }

    @Test
    void sim_writes_the_files_and_request_columns_of_6cb25b603(@TempDir Path outputDir)
            throws IOException {
        Path saved = RELEASED_DIR.resolve("6cb25b603/run");

        CliResult.run("sim", saved.resolve("story.conf").toString(), "--out=" + outputDir)
                .assertSuccess();

        assertThat(outputDir.toFile().list())
                .containsAll(
                        Files.readAllLines(saved.resolve(".hearsay-files")).stream()
                                .map(line -> line.substring(line.indexOf(' ') + 1))
                                .toList());
        assertThat(columnsOf(outputDir.resolve("requests.csv")))
                .containsAll(columnsOf(saved.resolve("requests.csv")));
    }

    @Test
    void check_protocol_prints_the_json_fields_of_6cb25b603() throws IOException {
        Path release = RELEASED_DIR.resolve("6cb25b603");

        var json =
                JsonResult.run("check", "protocol", release.resolve("saved/steps.conf").toString())
                        .assertSuccess();

        assertThat(fieldPaths(json.toString()))
                .containsAll(fieldPaths(Files.readString(release.resolve("protocol.json"))));
    }

    private static List<String> columnsOf(Path csv) throws IOException {
        return List.of(Files.readAllLines(csv).getFirst().split(",", -1));
    }

    private static void copyFolder(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) Files.copy(file, to.resolve(from.relativize(file)));
        }
    }

    /// Returns the paths of all JSON fields, without array indexes, for example `/failures/kind`.
    private static Set<String> fieldPaths(String json) throws IOException {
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

    /// The scenario had `node = any replica`, which that release saved as `all replicas`.
    @Test
    void saved_steps_of_6e5424234_keep_their_meaning() {
        var result = CliResult.run("replay", RELEASED_DIR.resolve("6e5424234/steps").toString());

        assertThat(result.exitCode()).as(result.output()).isZero();
    }
}
