package hearsay.simulations.launcher.workers;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Today's model no longer repeats the runs in the journal of commit 6dde047e, so only a result
/// that is built from the stored values shows that they are read correctly.
class EarlierJournalTest {

    /// The first row has the values that the journal stores for seed 1.
    @ParameterizedTest
    @CsvSource({
        "0x6c102d9598f82ce5, 30, views-converge, 1",
        "0x6c102d9598f82ce5, 31, views-converge, 1",
        "0,                  30, views-converge, 1",
        "0,                  31, views-converge, 0",
        "0x6c102d9598f82ce5, 30, epochs-differ,  0"
    })
    void seed_is_the_same_if_it_has_the_stored_verdicts_and_the_hash_or_metrics(
            long hash, int operationCount, String violated, int sameCount, @TempDir Path directory)
            throws IOException {
        StoredData.copy(
                "campaigns/6dde047e/tiny.seeds", directory.resolve("tiny-0123456789ab.seeds"));
        var spec = new CampaignSpec("tiny", "", 1, "", List.of());
        var journal = EarlierJournal.findAll(CampaignJournal.of(directory, spec), spec).getFirst();
        var verdict = new InvariantResult.Violated(new Invariant(violated, ""), "", 0, "");

        journal.compare(
                new SeedResult(
                        1, List.of(verdict), metrics(operationCount), hash, 1, Optional.empty()));

        assertThat(journal.describeComparison()).startsWith(sameCount + " of 1 seeds");
    }

    private static List<Metric> metrics(int count) {
        return DoubleStream.of(
                        1,
                        1,
                        1,
                        count,
                        0,
                        0,
                        886.382592,
                        1.127436,
                        886.382592,
                        886.382592,
                        0,
                        25,
                        0,
                        0,
                        25,
                        0,
                        0,
                        0,
                        0)
                .mapToObj(value -> new Metric("any", value, ""))
                .toList();
    }
}
