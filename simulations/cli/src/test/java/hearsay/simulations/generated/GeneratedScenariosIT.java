package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Examines drawn scenarios with all oracles. CONTRIBUTING.md explains the properties.
@ComputeOnly
@Randomized
@Timeout(7200)
class GeneratedScenariosIT {

    private static final int SCALE = Integer.getInteger("hearsay.draw.scale", 1);
    private static final String FIXED_SEEDS = "1.." + 100 * SCALE;

    @Test
    void no_oracle_contradicts_an_answer(@TempDir Path directory) {
        String seeds = System.getProperty("hearsay.draw.seeds", FIXED_SEEDS);
        String file = System.getProperty("hearsay.draw.save");
        var draw = new Draw(new Cli(directory));
        List<String> saved = new ArrayList<>();
        for (long seed : parse(seeds)) {
            var run = draw.examine(seed).run();
            if (file != null && run.isPresent())
                saved.add(SavedOutcomes.of(run.get()).json().toString());
        }
        if (file != null) TextFiles.write(Path.of(file), saved);
        draw.printSummary(Boolean.parseBoolean(System.getProperty("hearsay.draw.shrink", "true")));

        assertThat(draw.failures().stream().filter(failure -> !failure.isKnown())).isEmpty();
        if (seeds.equals(FIXED_SEEDS))
            assertThat(draw.warnings().percent()).as("%s", draw.warnings()).isLessThanOrEqualTo(20);
    }

    /// Parses a list of seeds and ranges, such as `7,100..199`.
    static long[] parse(String seeds) {
        return Stream.of(seeds.split(","))
                .map(range -> range.split("\\.\\."))
                .flatMapToLong(ends ->
                        LongStream.rangeClosed(
                                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
                .toArray();
    }
}
