package hearsay.simulations.workers;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.Reading;
import hearsay.simulations.runner.SeedResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Builds that do not know their commit cannot tell each other's campaigns and agents apart.
class EarlierRunsTest {

    @Test
    void run_of_an_earlier_release_opens_without_any_exact_reading() throws IOException {
        String line =
                Files.readAllLines(
                                Path.of(
                                        "src/test/resources/released/8fc7ff73a/sweep/sweep.journal"))
                        .getLast();

        SeedResult run =
                SeedsCommand.Json.MAPPER.readValue(
                        line.substring(line.indexOf('{')), SeedResult.class);

        assertThat(run.metrics()).isNotEmpty();
        for (Metric metric : run.metrics()) {
            Reading reading = run.readings().of(metric.id());
            assertThat(reading.seen()).isEqualTo(metric.value());
            if (metric.id().isLowWorse()) assertThat(reading.low()).isZero();
            else assertThat(reading.high()).isInfinite();
        }
    }
}
