package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.simulator.judge.limit.MedianConfidenceInterval;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("One scenario in several worlds")
class WorldComparisonTest {

    @Test
    void median_interval_of_30_values_spans_ranks_10_to_21() {
        var metrics = new ArrayList<Double>();
        for (int i = 30; i >= 1; i--) metrics.add((double) i);
        assertThat(MedianConfidenceInterval.of(metrics))
                .contains(new MedianConfidenceInterval(10, 21));
        assertThat(MedianConfidenceInterval.of(metrics.subList(0, 6)))
                .contains(new MedianConfidenceInterval(25, 30));
        assertThat(MedianConfidenceInterval.of(metrics.subList(0, 5))).isEmpty();
    }

    @Test
    void table_shows_distributions_and_distance_to_virtual_time() {
        var comparison =
                new WorldComparison(
                        List.of(
                                world("jvms", 30, i -> 4_020 + 10 * i),
                                world("virtual", 100, i -> 4_000 + 3 * i)));
        assertThat(comparison.table().toString())
                .isEqualTo(
                        """
                        metric                    world    runs      median  95 % interval         p90         max  distance  p
                        time to first write (ms)  jvms     30        4165.0  4110 to 4220       4285.0      4310.0  0.07      0.999
                                                  virtual  100       4148.5  4117 to 4180       4268.5      4297.0
                        """);
    }

    @Test
    void summary_reports_accuracy_of_virtual_time() {
        var virtual = world("virtual", 1000, i -> 4_000 + 0.3 * i);
        var similar = world("redis-server", 30, i -> 4_010 + 10 * i);
        assertThat(new WorldComparison(List.of(virtual, similar)).summary())
                .startsWith("For the time to first write, virtual time is accurate to within 2 %")
                .contains("lower than on redis-server", "do not differ significantly");
        var different = world("redis-server", 30, i -> 5_000 + 10 * i);
        assertThat(new WorldComparison(List.of(virtual, similar, different)).summary())
                .as("the first redis-server is the reference")
                .contains("do not differ significantly");
        assertThat(new WorldComparison(List.of(virtual, different)).summary())
                .contains("the distributions differ (p < 0.001)");
    }

    @Test
    void accuracy_is_not_estimated_without_enough_runs() {
        var virtual = world("virtual", 1000, i -> 4_000 + 0.3 * i);
        assertThat(new WorldComparison(List.of(virtual, world("jvms", 3, _ -> 4_000))).summary())
                .startsWith("There are too few runs");
        assertThat(new WorldComparison(List.of(virtual, world("jvms", 0, _ -> 0))).summary())
                .startsWith("The accuracy of virtual time cannot be estimated");
    }

    @Test
    void json_has_every_run_of_every_world() {
        var comparison =
                new WorldComparison(List.of(world("virtual", 2, i -> i), world("jvms", 2, _ -> 7)));
        assertThat(IndentedJson.of(comparison.toJson("kill-master", Map.of("timeout", "2s"))))
                .contains(
                        "\"scenario\": \"kill-master\"",
                        "\"timeout\": \"2s\"",
                        "\"distanceTo\": \"virtual\"",
                        "\"figure\": \"time to first write\"",
                        "\"probability\": 0.333333");
    }

    private static WorldMetrics world(String name, int runCount, IntToDoubleFunction millis) {
        var metrics = new ArrayList<List<Metric>>();
        for (int i = 0; i < runCount; i++)
            metrics.add(List.of(MetricId.TIME_TO_FIRST_WRITE.of(millis.applyAsDouble(i))));
        return new WorldMetrics(name, metrics);
    }
}
