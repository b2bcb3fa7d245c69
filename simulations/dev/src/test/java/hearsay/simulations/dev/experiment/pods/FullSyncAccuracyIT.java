package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.SyncSetting.MB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Compares the outcome and the peak memory of full syncs on plain servers with the simulator's.
@EnabledOnOs(OS.LINUX)
class FullSyncAccuracyIT {

    private static final int CONCURRENT_SYNCS = 6;

    @Test
    void clear_settings_have_the_predicted_outcome_and_peak(@TempDir Path directory)
            throws Exception {
        var fewWrittenKeys =
                new SyncSetting("redis-7.2", 60_000, 1000, 300, 1000, 5 * MB, 64 * MB, 100 * MB);
        var manyWrittenKeys =
                new SyncSetting("redis-7.2", 60_000, 1000, 60_000, 1500, 5 * MB, 64 * MB, 100 * MB);
        var smallBuffer =
                new SyncSetting("valkey-9.1", 60_000, 1000, 300, 1000, 5 * MB, 2 * MB, 100 * MB);
        var slowLink =
                new SyncSetting(
                        "valkey-9.1", 60_000, 1000, 300, 1000, 3 * MB / 2, 64 * MB, 90 * MB);

        var comparisons =
                compare(List.of(fewWrittenKeys, manyWrittenKeys, smallBuffer, slowLink), directory);

        assertThat(comparisons)
                .allMatch(SyncComparison::outcomeAgrees)
                .allMatch(SyncComparison::peakAgrees);
        assertThat(comparisons)
                .extracting(SyncComparison::predicted)
                .containsExactly(
                        SyncOutcome.SYNCS,
                        SyncOutcome.KILLED,
                        SyncOutcome.LOOPS,
                        SyncOutcome.KILLED);
    }

    @Soak
    @Test
    void nine_of_ten_drawn_settings_agree_and_none_is_falsely_fine(@TempDir Path directory)
            throws Exception {
        var random = new SplittableRandom(Long.getLong("hearsay.syncs.seed", 1));
        int count = Integer.getInteger("hearsay.syncs.count", 40);

        var comparisons =
                compare(
                        Stream.generate(() -> SyncSetting.draw(random)).limit(count).toList(),
                        directory);

        long outcomes = comparisons.stream().filter(SyncComparison::outcomeAgrees).count();
        long falselyFine = comparisons.stream().filter(SyncComparison::isFalselyFine).count();
        long peaks = comparisons.stream().filter(SyncComparison::peakAgrees).count();
        System.out.printf(
                "Of %s settings: outcome agrees in %s, falsely fine in %s, peak within 10 %% in %s%n",
                count, outcomes, falselyFine, peaks);
        int required = Math.ceilDiv(9 * count, 10);
        assertThat(falselyFine).as("falsely fine settings").isZero();
        assertThat(outcomes).as("equal outcomes").isGreaterThanOrEqualTo(required);
        assertThat(peaks).as("close peaks").isGreaterThanOrEqualTo(required);
    }

    private static List<SyncComparison> compare(List<SyncSetting> settings, Path directory)
            throws Exception {
        // A missing server can skip the test only from the test's own thread.
        settings.forEach(setting -> ExternalTools.requireServer(setting.version()));
        List<Future<PlainSync.Result>> results = new ArrayList<>();
        try (var pool = Executors.newFixedThreadPool(CONCURRENT_SYNCS)) {
            for (SyncSetting setting : settings) {
                Path own = Files.createDirectory(directory.resolve("sync-" + results.size()));
                results.add(pool.submit(() -> PlainSync.run(setting, own)));
            }
        }
        List<SyncComparison> comparisons = new ArrayList<>();
        for (int i = 0; i < settings.size(); i++)
            comparisons.add(SyncComparison.of(settings.get(i), results.get(i).get()));
        comparisons.forEach(System.out::println);
        return comparisons;
    }
}
