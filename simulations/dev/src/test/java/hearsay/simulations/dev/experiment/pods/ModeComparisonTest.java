package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModeComparisonTest {

    private static final FailureMode BROKEN = mode(false);
    private static final Timeline RUN = SimulatedPods.run(BROKEN, ServerVersion.DEFAULT, 1);

    @Test
    void times_may_differ_by_a_fifth() {
        assertThat(compare(stretch(RUN, 1.2)).agrees()).isTrue();
        assertThat(compare(stretch(RUN, 1.3)).agrees()).isFalse();
    }

    @Test
    void different_outcomes_are_both_shown() {
        ModeComparison comparison =
                compare(SimulatedPods.run(mode(true), ServerVersion.DEFAULT, 1));

        assertThat(comparison.agrees()).isFalse();
        assertThat(comparison.describeOutcome())
                .contains(
                        "real: redis-0 knows 6 of 6 nodes",
                        "simulated: redis-0 knows 1 of 6 nodes");
    }

    private static ModeComparison compare(Timeline real) {
        return new ModeComparison(BROKEN, List.of(real), List.of(RUN));
    }

    private static Timeline stretch(Timeline timeline, double factor) {
        return new Timeline(
                timeline.moments().stream()
                        .map(moment ->
                                new Timeline.Moment(
                                        Math.round(moment.millis() * factor), moment.pods()))
                        .toList());
    }

    private static FailureMode mode(boolean isFixed) {
        return FailureModes.ALL.stream()
                .filter(mode -> mode.name().equals("returns-empty") && mode.isFixed() == isFixed)
                .findFirst()
                .orElseThrow();
    }
}
