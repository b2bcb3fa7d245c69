package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.review.oracle.ReviewComparison.Agreement;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks `review` against real servers: they are reviewed, and then a machine or zone is killed or
/// frozen to test the prediction.
///
/// `-Dhearsay.deployments=1-200` chooses the seeds, and `-Dhearsay.recordings=DIR` keeps the
/// recordings.
@Randomized
class RealDeploymentsIT {

    /// Number of concurrent deployments, which keeps the number of servers at or below 32.
    private static final int PARALLELISM = 4;

    @TempDir private Path directory;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void review_never_predicts_false_recovery() throws Exception {
        String[] seedRange = System.getProperty("hearsay.deployments", "1-1").split("-", 2);
        Path recordingsDir =
                Path.of(System.getProperty("hearsay.recordings", directory.toString()));
        List<Callable<List<ReviewComparison>>> tasks = new ArrayList<>();
        for (long seed = Long.parseLong(seedRange[0]);
                seed <= Long.parseLong(seedRange[1]);
                seed++) {
            DeploymentSpec spec = DeploymentSpec.of(seed);
            Path program = ExternalTools.requireServer(spec.version());
            tasks.add(() -> compare(spec, program, recordingsDir));
        }

        List<ReviewComparison> comparisons =
                ParallelTasks.run(PARALLELISM, tasks).stream().flatMap(List::stream).toList();

        System.out.println(ReviewComparison.formatReport(comparisons));
        assertThat(comparisons)
                .noneMatch(comparison -> comparison.agreement() == Agreement.FALSE_SAFE);
        List<ReviewComparison> live =
                comparisons.stream()
                        .filter(comparison -> comparison.output().equals(Recording.LIVE_FILE))
                        .toList();
        assertThat(live)
                .allMatch(comparison ->
                        comparison.verdict().exitCode() == comparison.recording().liveExitCode());
        assertThat(ReviewComparison.count(live, Agreement.FALSE_UNSAFE))
                .isLessThanOrEqualTo(live.size() * 2L / 100);
        assertThat(ReviewComparison.count(live, Agreement.CANNOT_TELL))
                .isLessThanOrEqualTo(live.size() * 5L / 100);
    }

    private List<ReviewComparison> compare(DeploymentSpec spec, Path program, Path recordingsDir)
            throws InterruptedException {
        Recording recording;
        try {
            recording =
                    DeploymentRecorder.record(
                            spec, program, directory.resolve("servers-" + spec.seed()));
            recording.writeTo(recordingsDir);
        } catch (Exception | AssertionError e) {
            throw new AssertionError("could not run " + spec, e);
        }
        System.out.println(recording + ": " + recording.failure() + ", " + recording.outcome());
        return ReviewComparison.of(recording, new ReviewEffort(1, false, true));
    }
}
