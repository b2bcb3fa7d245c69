package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.RecordedResult.CLOSE_LOSS_LIMIT;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.LOSS_AT_CLOSE_LIMIT;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.NEEDLESS_REJECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A study's answer for one value of its sweep, and what plain servers did with that value.
///
/// @param limits exclusive upper bounds by metric
/// @param figures the measurements of a [FaultScript]
record AdviceTrial(
        String deployment,
        String value,
        String result,
        boolean isApproved,
        Map<String, Integer> limits,
        Map<String, Double> figures) {

    private static final int TARGET_NEEDLESS_REJECTIONS = 2;

    static void assertAccurate(List<AdviceTrial> trials, boolean hasDefaultSettings) {
        assertThat(trials)
                .filteredOn(AdviceTrial::isApproved)
                .as("approved settings")
                .isNotEmpty()
                .filteredOn(trial -> !trial.wasFine())
                .hasSizeLessThanOrEqualTo(hasDefaultSettings ? 1 : 0)
                .allMatch(AdviceTrial::wasAsRecorded);
        assertThat(trials)
                .filteredOn(trial -> !trial.isApproved && trial.wasFine())
                .as("fine settings without approval")
                .hasSizeLessThanOrEqualTo(
                        NEEDLESS_REJECTIONS.upperBound(
                                TARGET_NEEDLESS_REJECTIONS, hasDefaultSettings));
    }

    boolean wasFine() {
        return keeps(limits);
    }

    /// Like [#wasFine], but the one limit that plain servers are known to exceed allows their
    /// recorded loss.
    private boolean wasAsRecorded() {
        var known = new TreeMap<>(limits);
        known.replace(
                AdviceSetting.LOST, CLOSE_LOSS_LIMIT.value(), LOSS_AT_CLOSE_LIMIT.value() + 1);
        return keeps(known);
    }

    private boolean keeps(Map<String, Integer> bounds) {
        Double peak = figures.get(FaultScript.PEAK_MEGABYTES);
        if (peak != null && peak > Integer.parseInt(value.replace("mb", ""))) return false;
        return !figures.containsKey(FaultScript.STUCK)
                && bounds.entrySet().stream()
                        .allMatch(limit ->
                                figures.getOrDefault(limit.getKey(), Double.NaN)
                                        < limit.getValue());
    }
}
