package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the result, sweep and search folders, the claims and the places that releases have stored.
@ComputeOnly
class StoredResultsIT {

    private final Path directory;

    StoredResultsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    /// The scenario of 6e5424234 had `node = any replica`, which that release saved as `all
    /// replicas`.
    @ParameterizedTest
    @ValueSource(strings = {"6e5424234", "8fc7ff73a", "6cb25b603", "428715858"})
    void run_replays_with_its_seed_steps_and_invariants(String release) throws IOException {
        Path saved = StoredData.path("results/" + release);
        var stored = new JSONObject(Files.readString(saved.resolve("figures.json")));

        JSONObject replay = JsonResult.run("replay", saved.toString()).assertSuccess();

        assertThat(replay.get("seed")).isEqualTo(stored.get("seed"));
        assertThat(valuesOf(replay, "verdicts", "invariant"))
                .containsAll(valuesOf(stored, "verdicts", "law"))
                .isNotEmpty();
        assertThat(replay.optJSONArray("steps", new JSONArray()))
                .hasSameSizeAs(stored.optJSONArray("steps", new JSONArray()));
        assertThat(valuesOf(replay, "limits", "limit"))
                .isEqualTo(
                        valuesOf(stored, "limits", "limit").stream()
                                .map(limit ->
                                        limit.toString().replace("failover", "first failover"))
                                .toList());
    }

    private static List<String> valuesOf(JSONObject json, String array, String field) {
        List<String> values = new ArrayList<>();
        for (Object element : json.optJSONArray(array, new JSONArray()))
            values.add(((JSONObject) element).getString(field));
        return values;
    }

    @Test
    void new_result_replaces_the_files_of_a_stored_one_and_no_others() throws IOException {
        StoredData.copy("results/428715858", directory);
        Path notes = Files.writeString(directory.resolve("notes.txt"), "mine");
        String scenario = StoredData.path("results/428715858/story.conf").toString();

        CliResult.run("sim", scenario, "--seed=1", "--second-runs=0", "--out=" + directory)
                .assertSuccess();

        assertThat(directory.toFile().list()).contains("events.txt").doesNotContain("diary.txt");
        assertThat(notes).hasContent("mine");
    }

    @ParameterizedTest
    @CsvSource({"d8e96002, 10, 7001", "428715858, 6, 7002"})
    void search_resumes_and_replays_its_finding(String release, int runCount, int secondMaster)
            throws IOException {
        Path saved = StoredData.path("searches/" + release);
        Path search = StoredData.copy("searches/" + release, directory);
        String finding = "lists-the-masters-and-in-one-shard-288f/1";

        assertThat(CliResult.run("search", "--runs=1", "--seed=3", "--out=" + search).output())
                .contains((runCount + 1) + " runs", finding);
        assertThat(search.resolve("search.jsonl"))
                .content()
                .startsWith(Files.readString(saved.resolve("search.jsonl")));
        assertThat(search.resolve(finding + "/story.conf"))
                .hasSameBinaryContentAs(saved.resolve(finding + "/story.conf"));
        assertThat(CliResult.run("replay", search.resolve(finding).toString()).output())
                .contains(
                        "VIOLATED members-agree",
                        "lists the masters 7000 and %s in one shard".formatted(secondMaster));
    }

    @Test
    void replay_compares_the_metrics_of_a_run_with_another_kind_of_hash() {
        Path finding =
                StoredData.path("searches/d8e96002/lists-the-masters-and-in-one-shard-288f/1");

        assertThat(CliResult.run("replay", finding.toString()).output())
                .contains("Another version of Hearsay recorded this run", "metrics are the same");
    }

    /// The release ran the seeds 1 and 2. Another version repeats them, because its results can
    /// differ.
    @ParameterizedTest
    @ValueSource(strings = {"6e5424234", "8fc7ff73a", "6cb25b603", "428715858"})
    void sweep_continues_and_keeps_its_journal(String release) throws IOException {
        assertContinues(release, "sweep", "--sweep=timeout=500ms,1s", "--seeds=3");

        assertThat(Files.readAllLines(directory.resolve("runs.csv"))).hasSize(1 + 2 * 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"8fc7ff73a", "6cb25b603", "428715858"})
    void run_of_many_seeds_continues_and_keeps_its_journal(String release) throws IOException {
        assertContinues(release, "seeds", "--seeds=2");
    }

    private void assertContinues(String release, String folder, String... options)
            throws IOException {
        Path saved = StoredData.path("sweeps/" + release);
        StoredData.copy("sweeps/" + release + "/" + folder, directory);
        var arguments =
                new ArrayList<>(List.of("sim", saved + "/study.conf", "--out=" + directory));
        arguments.addAll(List.of(options));

        String output = CliResult.run(arguments.toArray(String[]::new)).assertSuccess();

        assertThat(output).contains("saved runs are not reused").doesNotContain("damaged");
        assertThat(directory.resolve("sweep.journal"))
                .content()
                .startsWith(Files.readString(saved.resolve(folder + "/sweep.journal")));
    }

    @Test
    void claim_file_keeps_its_verdict() {
        String file = StoredData.path("claims/6dde047e/C10.conf").toString();

        assertThat(CliResult.run("check", "claim", file, "--seeds=1").assertSuccess())
                .containsIgnoringCase("holds");
    }

    @Test
    void places_file_names_machines_and_zones() {
        Path saved = StoredData.path("places/6dde047e");

        var review =
                CliResult.run(
                        "review",
                        saved + "/cluster-nodes.txt",
                        "--places=" + saved + "/places.txt");

        assertThat(review.exitCode()).as(review.output()).isEqualTo(1);
        assertThat(review.output()).contains("node-1", "node-2", "dc1");
    }
}
