package hearsay.simulations.workers;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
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

        SeedResult run =
                SeedsCommand.Json.MAPPER.readValue(lastRunOf("8fc7ff73a"), SeedResult.class);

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
        String old =
                lastRunOf("8fc7ff73a").replace("\"gaps\":[]", "\"gaps\":[\"It hit no node.\"]");
        var mapper = SeedsCommand.Json.MAPPER;

        SeedResult run = mapper.readValue(old, SeedResult.class);

        assertThat(run.verdict().gaps()).containsExactly("It hit no node.");
        assertThat(run.verdict().has(Kind.EARLIER_RELEASE)).isTrue();
        assertThat(mapper.readValue(mapper.writeValueAsString(run), SeedResult.class).verdict())
                .isEqualTo(run.verdict());
    }

    @Test
    void run_of_6cb25b603_opens_with_its_verdict_and_exact_readings() throws IOException {
        String json = lastRunOf("6cb25b603");

        SeedResult run = SeedsCommand.Json.MAPPER.readValue(json, SeedResult.class);

        assertThat(run.verdict().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(run.readings().of(MetricId.FAILOVERS)).isEqualTo(Reading.exact(1));
        assertThat(run.readings().of(MetricId.LOST_WRITES)).isEqualTo(Reading.exact(0));
    }

    private static String lastRunOf(String commit) throws IOException {
        Path journal = Path.of("../stored/sweeps", commit, "sweep/sweep.journal");
        String line = Files.readAllLines(journal).getLast();
        return line.substring(line.indexOf('{'));
    }
}
