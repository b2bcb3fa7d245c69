package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.RecordedResult.FALSE_RECOVERIES;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.OVERLOAD_AGREEMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares whether Lettuce, ioredis, Jedis and redis-py recover from a fault of plain servers with
/// the simulator's answer. The property `hearsay.overloads.results` names a directory that keeps
/// the plain results, so that a changed model can be compared without running them again.
@Soak
class OverloadAccuracyIT {

    private static final int DEFAULT_COUNT = 32;

    @Test
    void outcomes_meet_the_target_or_are_as_recorded(@TempDir Path temporary) throws Exception {
        long seed = Long.getLong("hearsay.overloads.seed", 1);
        var random = new SplittableRandom(seed);
        int count = Integer.getInteger("hearsay.overloads.count", DEFAULT_COUNT);
        var settings =
                IntStream.range(0, count).mapToObj(i -> OverloadSetting.draw(random, i)).toList();

        var shares = plainServers(temporary).finalShares(settings);
        List<OverloadComparison> comparisons = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            comparisons.add(OverloadComparison.of(settings.get(i), shares.get(i).get()));
            System.out.println(comparisons.getLast());
        }

        long collapses = comparisons.stream().filter(OverloadComparison::collapses).count();
        long agreements = comparisons.stream().filter(OverloadComparison::agrees).count();
        long falselyFine = comparisons.stream().filter(OverloadComparison::isFalselyFine).count();
        System.out.printf(
                "Of %s settings, %s stay down and %s collapse. The answer agrees in %s, is undecided in %s, and is falsely fine in %s.%n",
                count,
                comparisons.stream().filter(OverloadComparison::staysDown).count(),
                collapses,
                agreements,
                comparisons.stream().filter(OverloadComparison::isUndecided).count(),
                falselyFine);
        boolean hasDefaultSettings = seed == 1 && count == DEFAULT_COUNT;
        assertThat(falselyFine)
                .as("falsely fine")
                .isLessThanOrEqualTo(FALSE_RECOVERIES.upperBound(1, hasDefaultSettings));
        assertThat(agreements)
                .as("equal outcomes")
                .isGreaterThanOrEqualTo(
                        OVERLOAD_AGREEMENTS.lowerBound(
                                Math.ceilDiv(9 * count, 10), hasDefaultSettings));
        assertThat(collapses).as("collapses").isGreaterThanOrEqualTo(count / 3);
    }

    private static PlainOverload plainServers(Path temporary) throws Exception {
        return new PlainOverload(
                Path.of(System.getProperty("hearsay.overloads.results", temporary.toString()))
                        .toAbsolutePath());
    }
}
