package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs scenarios that earlier releases have saved, or have passed.
@ComputeOnly
class SavedScenariosIT {

    private static final Path OLDER = StoredData.path("scenarios/6e5424234");

    private final Path directory;

    SavedScenariosIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "e13f11ed/failover-time.conf",
                "6dde047e/kill-master.conf",
                "d8e96002/failover-time.conf",
                "8fc7ff73a/blocked-client.conf"
            })
    void scenario_without_a_format_still_passes(String name) {
        CliResult.run("sim", StoredData.path("scenarios/" + name).toString()).assertSuccess();
    }

    @Test
    void scenario_with_the_first_words_is_recognized_as_saved() throws IOException {
        String first = Files.readString(StoredData.path("scenarios/6dde047e/kill-master.conf"));
        String faults =
                """
                troubles = [
                  { at = 1s, tell = 7000, command = "PING" }
                  { at = 2s, isolate = 7004, clients = with-aimed, for = 1s }
                """;
        Path file = write("first.conf", first.replace("troubles = [\n", faults));
        Path saved = directory.resolve("saved.conf");

        CliResult.run("sim", file.toString(), "--second-runs=0", "--save=" + saved).assertSuccess();

        assertThat(saved)
                .content()
                .contains("age = young", "send = 7000", "clients = with-targets")
                .contains("crash = master of slot 0");
    }

    /// Each limit is far from the release's result, so another history does not change the exit
    /// code. `dns-young-cache` meets its limit only if the resolver's cache is new at the start.
    @ParameterizedTest
    @MethodSource("exitCodes")
    void scenario_with_a_format_keeps_its_exit_code(String name, int exitCode) {
        String file = StoredData.path("scenarios/" + name).toString();

        var savedSeed = CliResult.run("replay", file);
        var otherSeeds = CliResult.run("sim", file, "--seeds=2..5");

        assertThat(savedSeed.exitCode()).as(savedSeed.output()).isEqualTo(exitCode);
        assertThat(otherSeeds.exitCode()).as(otherSeeds.output()).isEqualTo(exitCode);
    }

    static List<Arguments> exitCodes() throws IOException {
        List<Arguments> cases = new ArrayList<>();
        for (String release : List.of("6cb25b603", "428715858"))
            for (String line :
                    Files.readAllLines(
                            StoredData.path("scenarios/" + release + "/exit-codes.csv"))) {
                if (line.startsWith("#")) continue;
                String[] fields = line.split(", ", -1);
                cases.add(Arguments.of(release + "/" + fields[0], fields[1]));
            }
        return cases;
    }

    @ParameterizedTest
    @ValueSource(strings = {"any-replica", "any-master", "any-sentinel", "replicas-of-slot"})
    void one_node_is_enough_where_each_cannot_be_meant(String name) {
        assertThat(CliResult.run("sim", OLDER.resolve(name + ".conf").toString()).assertSuccess())
                .contains("All steps passed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"results/8fc7ff73a-all-replicas", "scenarios/8fc7ff73a/all-follow.conf"})
    void each_node_is_needed_in_a_newer_folder_and_where_nothing_tells(String name) {
        assertNeedsEach(StoredData.path(name));
    }

    @Test
    void each_node_is_needed_with_a_format_number_or_with_a_second_failover() throws IOException {
        String saved = Files.readString(OLDER.resolve("any-replica.conf"));

        assertNeedsEach(write("a.conf", "format = 1\n" + saved));
        assertNeedsEach(
                write(
                        "b.conf",
                        saved.replace(
                                "{ crash = 7000 }", "{ failover = 7003 }, { failover = 7004 }")));
    }

    @Test
    void saved_scenario_has_a_format_and_a_later_one_is_refused() throws IOException {
        Path saved = directory.resolve("saved.conf");
        CliResult.run("sim", OLDER.resolve("any-replica.conf").toString(), "--save=" + saved)
                .assertSuccess();
        assertThat(saved).content().startsWith("format = 5\n").contains("node = \"any replica\"");

        var later =
                CliResult.run("sim", write("later.conf", "format = 99\nnew-key = 1").toString());

        assertThat(later.exitCode()).isEqualTo(64);
        assertThat(later.output()).contains("use a newer Hearsay").doesNotContain("new-key");
    }

    @Test
    void replay_leaves_a_percentile_open_only_for_a_seed_within_its_bound() {
        String file = OLDER.resolve("p90.conf").toString();

        assertThat(CliResult.run("replay", file).assertSuccess()).contains("Limit not judged: p90");
        assertThat(CliResult.run("replay", file, "--limit", "p90 outage < 1s").exitCode())
                .isEqualTo(4);
    }

    private static void assertNeedsEach(Path path) {
        var result = CliResult.run("replay", path.toString());
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        assertThat(result.output()).contains("if one is enough, write 'any'");
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
