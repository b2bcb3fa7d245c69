package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.report.EarlierResults;
import hearsay.simulations.clients.report.Results;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the `driver.conf` and `results.json` of releases.
class StoredClientFilesTest {

    @ParameterizedTest
    @CsvSource({"f9cae336, false, 0", "428715858, true, 6"})
    void reads_every_part_of_a_stored_manifest(
            String release, boolean resolvesNames, int fixCount, @TempDir Path directory)
            throws IOException {
        Path driver = Files.createDirectory(directory.resolve("ioredis"));
        StoredData.copy("clients/" + release + "/driver.conf", driver.resolve("driver.conf"));
        Files.createFile(driver.resolve("driver.mjs"));
        Files.createFile(directory.resolve("protocol.mjs"));

        Manifest manifest = Manifests.ofFile(driver.resolve("driver.conf"));

        assertThat(manifest.name()).isEqualTo("ioredis");
        assertThat(manifest.version()).isEqualTo("6.2.0");
        assertThat(manifest.isShared()).isTrue();
        assertThat(manifest.install()).endsWith("ioredis@$VERSION");
        assertThat(manifest.run()).isEqualTo("exec node driver.mjs");
        assertThat(manifest.files()).containsOnlyKeys("driver.mjs", "protocol.mjs");
        assertThat(manifest.needs()).hasSize(2);
        assertThat(manifest.topologies()).hasSize(3);
        assertThat(manifest.settings()).hasSize(3);
        assertThat(manifest.tradeOffs()).hasSize(1);
        assertThat(manifest.causes()).hasSize(6);
        assertThat(manifest.bugs()).hasSize(3);
        assertThat(manifest.resolvesNames()).isEqualTo(resolvesNames);
        assertThat(manifest.fixes()).hasSize(fixCount);
    }

    @ParameterizedTest
    @ValueSource(strings = {"f9cae336", "428715858"})
    void compares_every_cell_of_stored_results(String release) {
        var earlier = EarlierResults.read(StoredData.path("clients/" + release + "/results.json"));
        var same =
                resultsWith(
                        new Judgement(CellVerdict.CORRECT, List.of(), OptionalLong.of(400), ""));

        assertThat(earlier.common(same)).hasSize(2);
        assertThat(earlier.differences(same)).isEmpty();
        assertThat(earlier.otherTimeClasses(same)).isEmpty();
        assertThat(earlier.differences(resultsWith(Judgement.notMeasured("no driver")))).hasSize(2);
    }

    private static Results resultsWith(Judgement judgement) {
        var driver =
                new Driver(
                        Manifests.builtIn("ioredis"),
                        () -> {
                            throw new AssertionError("must not run");
                        });
        var situation = Situations.select(List.of("cluster-moved-to-itself-forever")).getFirst();
        var cells =
                Stream.of(Settings.values())
                        .map(settings -> new Cell(new Client(driver, settings), situation))
                        .toList();
        var results = new Results(cells, List.of());
        for (Cell cell : cells)
            results.add(
                    new CellResult(cell, judgement, "", 0, List.of(), List.of(), List.of(), ""));
        return results;
    }
}
