package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Reproduces public reports of sync loops. Each file in `reports` cites its source.
class ReportedSyncLoopsTest {

    private static final String OVERFLOW = "overcoming of output buffer limits";

    @Test
    void five_gigabytes_of_data_need_a_buffer_of_ten() throws IOException {
        assertLoops(run("rtfm", Map.of()), 3);
        assertLoops(run("rtfm", Map.of("buffer", "4194990176 0 0")), 37);
        assertSyncs(run("rtfm", Map.of("buffer", "10gb 0 0")));
    }

    @Test
    void a_diskless_sync_ends_before_the_soft_limit_acts() throws IOException {
        assertLoops(run("xiemx", Map.of()), (194 + 173) / 2.0);
        assertSyncs(run("xiemx", Map.of("diskless", "yes")));
    }

    @Test
    void a_larger_buffer_outlasts_a_slow_snapshot() throws IOException {
        assertLoops(run("redis-4093", Map.of()), 66);
        assertSyncs(run("redis-4093", Map.of("buffer", "16gb", "timeout", "600")));
    }

    @Test
    void the_buffer_must_last_until_the_replica_has_loaded() throws IOException {
        assertLoops(run("gitlab", Map.of()), 94);
        assertSyncs(run("gitlab", Map.of("buffer", "4gb")));
    }

    /// @param reportedSeconds from the start of a sync until the master drops the replica
    private static void assertLoops(RunResult run, double reportedSeconds) {
        // The first sync belongs to the setup of the world.
        double start = secondsOf("Starting BGSAVE for SYNC", run).get(1);
        List<Double> overflows = secondsOf(OVERFLOW, run);
        assertThat(overflows).hasSizeGreaterThan(1);
        assertThat(overflows.getFirst() - start).isCloseTo(reportedSeconds, withinPercentage(20));
    }

    private static void assertSyncs(RunResult run) {
        assertThat(secondsOf(OVERFLOW, run)).isEmpty();
        assertThat(ScenarioFixture.metric(MetricId.FULL_SYNCS, run)).isEqualTo(1);
        assertThat(ScenarioFixture.metric(MetricId.LONGEST_FULL_SYNC, run)).isPositive();
    }

    private static List<Double> secondsOf(String text, RunResult run) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.text().contains(text))
                .map(entry -> entry.nanos() / 1e9)
                .toList();
    }

    private static RunResult run(String report, Map<String, String> parameters) throws IOException {
        String name = report + ".conf";
        try (var in = ReportedSyncLoopsTest.class.getResourceAsStream("reports/" + name)) {
            String text =
                    new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return SeedRuns.of(QuickScenario.read(text, name, new TreeMap<>(parameters)), 1);
        }
    }
}
