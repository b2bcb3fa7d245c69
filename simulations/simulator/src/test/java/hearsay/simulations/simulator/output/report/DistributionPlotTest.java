package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.Test;

class DistributionPlotTest {
    @Test
    void metrics_that_differ_only_in_capitals_have_their_own_files() {
        assertThat(DistributionPlot.fileNameOf(MetricId.MOVED_REPLIES))
                .isEqualTo("moved-replies.png");
        assertThat(DistributionPlot.fileNameOf(MetricId.ASK_REPLIES)).isEqualTo("ask-replies.png");
    }

    @Test
    void name_has_the_whole_metric_in_lower_case() {
        assertThat(DistributionPlot.fileNameOf(MetricId.CONFIRMED_WRITES))
                .isEqualTo("writes-confirmed-by-wait.png");
    }
}
