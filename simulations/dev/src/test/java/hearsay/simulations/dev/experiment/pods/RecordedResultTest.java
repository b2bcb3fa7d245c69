package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.RecordedResult.CLOSE_LOSS_LIMIT;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.FALSE_RECOVERIES;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.LOSS_AT_CLOSE_LIMIT;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.NEEDLESS_REJECTIONS;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.OVERESTIMATED_PEAKS;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.OVERLOAD_AGREEMENTS;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.PEAK_ERROR_PERCENT;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks how the accuracy tests of the soak tier judge their results.
class RecordedResultTest {

    @ParameterizedTest
    @EnumSource
    void page_has_the_row(RecordedResult result) {
        assertThat(result.value()).isNotNegative();
    }

    @Test
    void value_is_the_first_number_of_the_only_row() {
        String row = "| The limit. | 7 | 8 |\n";

        assertThat(CLOSE_LOSS_LIMIT.valueIn("| Another row. | 6 |\n" + row)).isEqualTo(7);
        for (String page : List.of("", row + row, "| The limit. | 7.5 |\n"))
            assertThatIllegalStateException().isThrownBy(() -> CLOSE_LOSS_LIMIT.valueIn(page));
    }

    @Test
    void recorded_result_replaces_only_a_missed_target_of_the_default_settings() {
        int most = FALSE_RECOVERIES.value();
        assertThat(FALSE_RECOVERIES.upperBound(most - 1, true)).isEqualTo(most);
        assertThat(FALSE_RECOVERIES.upperBound(most + 1, true)).isEqualTo(most + 1);
        assertThat(FALSE_RECOVERIES.upperBound(most - 1, false)).isEqualTo(most - 1);

        int least = OVERLOAD_AGREEMENTS.value();
        assertThat(OVERLOAD_AGREEMENTS.lowerBound(least + 1, true)).isEqualTo(least);
        assertThat(OVERLOAD_AGREEMENTS.lowerBound(least - 1, true)).isEqualTo(least - 1);
        assertThat(OVERLOAD_AGREEMENTS.lowerBound(least + 1, false)).isEqualTo(least + 1);
    }

    @Test
    void advice_fails_with_one_more_needless_rejection() {
        var trials = new ArrayList<>(nCopies(NEEDLESS_REJECTIONS.value(), trial(false, 5, 0)));
        trials.add(trial(true, 5, 0));
        trials.add(trial(false, 5, 5));
        AdviceTrial.assertAccurate(trials, true);

        trials.add(trial(false, 5, 0));
        assertFails(() -> AdviceTrial.assertAccurate(trials, true));
    }

    @Test
    void only_the_recorded_approval_may_exceed_its_limit() {
        int limit = CLOSE_LOSS_LIMIT.value();
        int lost = LOSS_AT_CLOSE_LIMIT.value();
        AdviceTrial.assertAccurate(List.of(trial(true, limit, lost)), true);

        assertFails(() -> AdviceTrial.assertAccurate(List.of(trial(true, limit, lost + 1)), true));
        assertFails(() -> AdviceTrial.assertAccurate(List.of(trial(true, limit, lost)), false));
        assertFails(() -> AdviceTrial.assertAccurate(List.of(trial(true, 5, 5)), true));
        assertFails(() -> AdviceTrial.assertAccurate(nCopies(2, trial(true, limit, lost)), true));
    }

    @Test
    void peaks_fail_with_a_further_larger_or_low_miss() {
        int error = PEAK_ERROR_PERCENT.value();
        var recorded = new ArrayList<>(nCopies(OVERESTIMATED_PEAKS.value(), peak(error)));
        recorded.add(peak(-10));
        PeakComparison.assertAccurate(recorded, true);

        assertFails(() -> PeakComparison.assertAccurate(recorded, false));
        assertFails(() -> PeakComparison.assertAccurate(List.of(peak(error + 1)), true));
        assertFails(() -> PeakComparison.assertAccurate(List.of(peak(-error)), true));
        recorded.add(peak(error));
        assertFails(() -> PeakComparison.assertAccurate(recorded, true));
    }

    private static AdviceTrial trial(boolean isApproved, int limit, double lost) {
        return new AdviceTrial(
                "deployment",
                "1",
                "",
                isApproved,
                Map.of(AdviceSetting.LOST, limit),
                Map.of(AdviceSetting.LOST, lost));
    }

    private static PeakComparison peak(int errorPercent) {
        return new PeakComparison("strings", 100, Reading.exact(100 + errorPercent));
    }

    private static void assertFails(ThrowingCallable judgement) {
        assertThatThrownBy(judgement).isInstanceOf(AssertionError.class);
    }
}
