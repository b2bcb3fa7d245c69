package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.limit.Judgement;
import hearsay.simulations.limit.Limit;
import java.util.List;

/// Finds the limits that rest on the estimated fate of requests which waiting clients held back.
public final class AvailabilityEstimate {
    private AvailabilityEstimate() {}

    /// Returns whether the estimate decides a limit that the possible values leave open.
    public static boolean decides(Limit limit, List<RunRow> runs) {
        if (!limit.metric().equals(MetricId.AVAILABILITY) || runs.isEmpty()) return false;
        List<Reading> possible = readingsOf(MetricId.POSSIBLE_AVAILABILITY, runs);
        return limit.judge(possible) == Judgement.UNDECIDED
                && limit.judge(readingsOf(MetricId.AVAILABILITY, runs)) != Judgement.UNDECIDED;
    }

    static Doubt toDoubt(List<RunRow> runs) {
        Reading worst = RunRow.worst(MetricId.POSSIBLE_AVAILABILITY, runs).orElseThrow();
        return Doubt.Kind.REDUCED_LOAD.about(
                MetricId.AVAILABILITY.name(),
                "The availability is an estimate, and may be %s. Waiting clients held requests back, so set arrivals = independent."
                        .formatted(MetricId.AVAILABILITY.unit().formatRange(worst)));
    }

    private static List<Reading> readingsOf(MetricId metric, List<RunRow> runs) {
        return runs.stream().map(run -> run.reading(metric)).toList();
    }
}
