package hearsay.simulations.workers;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.Reading;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.runner.SeedResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Builds that do not know their commit cannot tell each other's campaigns and agents apart.
class EarlierRunsTest {

    @Test
    void run_of_an_earlier_release_opens_without_any_exact_reading() throws IOException {

        SeedResult run = SeedsCommand.Json.MAPPER.readValue(releasedRun(), SeedResult.class);

        assertThat(run.metrics()).isNotEmpty();
        for (Metric metric : run.metrics()) {
            Reading reading = run.readings().of(metric.id());
            assertThat(reading.seen()).isEqualTo(metric.value());
            if (metric.id().isLowWorse()) assertThat(reading.low()).isZero();
            else assertThat(reading.high()).isInfinite();
        }
    }

    @Test
    void inconclusive_run_of_an_earlier_release_stays_so() throws IOException {
        String old = releasedRun().replace("\"gaps\":[]", "\"gaps\":[\"It hit no node.\"]");
        var mapper = SeedsCommand.Json.MAPPER;

        SeedResult run = mapper.readValue(old, SeedResult.class);

        assertThat(run.verdict().gaps()).containsExactly("It hit no node.");
        assertThat(run.verdict().has(Kind.EARLIER_RELEASE)).isTrue();
        assertThat(mapper.readValue(mapper.writeValueAsString(run), SeedResult.class).verdict())
                .isEqualTo(run.verdict());
    }

    private static String releasedRun() throws IOException {
        String line =
                Files.readAllLines(
                                Path.of(
                                        "src/test/resources/released/8fc7ff73a/sweep/sweep.journal"))
                        .getLast();
        return line.substring(line.indexOf('{'));
    }
}
