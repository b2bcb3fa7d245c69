package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.SyncSetting.MB;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Compares the peak memory of each data type on plain servers with the prediction from their INFO.
@EnabledOnOs(OS.LINUX)
@Soak
class PeakMemoryAccuracyIT {

    private static final int CONCURRENT_SYNCS = 5;

    @Test
    void peak_is_within_15_percent_or_its_range_or_as_recorded(@TempDir Path directory)
            throws Exception {
        long seed = Long.getLong("hearsay.peaks.seed", 1);
        var random = new SplittableRandom(seed);
        List<TypedData> draws =
                IntStream.range(0, Integer.getInteger("hearsay.peaks.count", 18))
                        .mapToObj(index -> TypedData.draw(index, random))
                        .toList();
        // A missing server can skip the test only from the test's own thread.
        draws.forEach(data -> ExternalTools.requireServer(data.version()));
        List<Future<PeakComparison>> futures = new ArrayList<>();
        try (var pool = Executors.newFixedThreadPool(CONCURRENT_SYNCS)) {
            for (TypedData data : draws) {
                Path own = Files.createDirectory(directory.resolve("sync-" + futures.size()));
                futures.add(pool.submit(() -> compare(data, own)));
            }
        }

        List<PeakComparison> comparisons = new ArrayList<>();
        for (var future : futures) comparisons.add(future.get());
        PeakComparison.assertAccurate(comparisons, seed == 1);
    }

    /// The simulator gets the INFO, and the speeds of the machine.
    private static PeakComparison compare(TypedData data, Path directory) throws Exception {
        TypedSync.Result plain = TypedSync.run(data, directory);
        Files.writeString(directory.resolve("info.txt"), plain.info());
        String text =
                """
                about = "An empty replica syncs under writes."
                world {
                  like = info.txt, masters = 1, replicas = 1, node-timeout = 60s
                  data { snapshot = %sb, load = %sb }
                  redis-conf { repl-diskless-sync-delay = 0, client-output-buffer-limit = replica 1gb 0 0 }
                }
                lasts = %ss, settles = 1s
                faults = [{ at = 1s, crash = 7001, for = 1s }]
                """
                        .formatted(
                                (long) (plain.size() / plain.snapshotSeconds()),
                                (long) (plain.size() / plain.loadSeconds()),
                                (long) (plain.snapshotSeconds() + plain.loadSeconds() + 10));
        Path file = Files.writeString(directory.resolve("sync.conf"), text);
        RunResult run = SeedRuns.of(ScenarioFile.read(text, file.toString(), new TreeMap<>()), 1);
        var comparison =
                new PeakComparison(
                        data.toString(),
                        (double) plain.peak() / MB,
                        new Readings(run.metrics(), List.of(Evidence.values()))
                                .of(MetricId.PEAK_MEMORY));
        System.out.println(comparison);
        return comparison;
    }
}
