package hearsay.simulations.simulator.output.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Metrics over many seeds")
class MetricTableTest {

    @Test
    void shows_median_percentiles_and_worst_seed() {
        List<SeedResult> summaries = new ArrayList<>();
        for (int seed = 1; seed <= 100; seed++) {
            List<Metric> metrics = new ArrayList<>();
            metrics.add(new Metric("failover", 2000 + (seed * 37) % 100 * 200, "ms"));
            metrics.add(Metric.count("elections", 1));
            if (seed % 10 == 0) metrics.add(Metric.count("lost writes", seed));
            summaries.add(new SeedResult(seed, List.of(), metrics, 1, 1, Optional.empty()));
        }

        assertEquals(
                """
                metric       median  p90     p99     worst   seed  runs
                failover     11.9 s  19.9 s  21.7 s  21.8 s  27    all
                elections    1       1       1       1       any   all
                lost writes  55      95      100     100     100   10
                """,
                new MetricTable(summaries).toTable().toString());
    }

    @Test
    void parses_seed_count_or_range() {
        assertEquals(new SeedRange(1, 1000), SeedRange.parse("1000"));
        assertEquals(new SeedRange(5, 7), SeedRange.parse("5..7"));
        assertEquals(3, SeedRange.parse("5..7").count());
        assertThrows(IllegalArgumentException.class, () -> SeedRange.parse("7..5"));
        assertThrows(IllegalArgumentException.class, () -> SeedRange.parse("many"));
        assertThrows(IllegalArgumentException.class, () -> SeedRange.parse("0"));
    }
}
