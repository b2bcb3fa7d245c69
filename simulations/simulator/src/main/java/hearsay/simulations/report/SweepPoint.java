package hearsay.simulations.report;

import hearsay.simulations.runner.RunRow;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.limit.Estimate;
import hearsay.simulations.limit.Limit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// One combination of settings with its runs, in the order of their seeds.
///
/// @param settings empty without a sweep
public record SweepPoint(Map<String, String> settings, List<Limit> limits, List<RunRow> runs) {

    public record LimitResult(Limit limit, Outcome outcome, String detail) {
        public String describe() {
            return "%s: %s (%s)"
                    .formatted(
                            switch (outcome) {
                                case PASSED -> "Limit met";
                                case VIOLATED -> "LIMIT EXCEEDED";
                                default -> "Limit undecided";
                            },
                            limit.text(),
                            detail);
        }

        public JsonObject toJson() {
            return new JsonObject()
                    .put("limit", limit.text())
                    .put("outcome", outcome.label())
                    .put("detail", detail);
        }
    }

    public static String labelOf(Map<String, String> settings) {
        return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    String label() {
        return labelOf(settings);
    }

    double[] valuesOf(MetricId metric) {
        return runs.stream().mapToDouble(run -> run.valueOf(metric)).toArray();
    }

    /// Is empty unless every run has measured the metric, because those that have not may be the
    /// worst.
    Optional<Estimate> estimate(MetricId metric) {
        double[] values = valuesOf(metric);
        return DoubleStream.of(values).anyMatch(Double::isNaN)
                ? Optional.empty()
                : Optional.of(Estimate.of(metric, values));
    }

    long worstSeed(MetricId metric) {
        int sign = metric.equals(MetricId.AVAILABILITY) ? -1 : 1;
        return Collections.max(runs, Comparator.comparingDouble(run -> sign * run.valueOf(metric)))
                .seed();
    }

    public List<LimitResult> limitResults() {
        return limits.stream().map(this::check).toList();
    }

    private LimitResult check(Limit limit) {
        double[] values = valuesOf(limit.metric());
        Optional<String> doubt = limit.whyUndecided(values);
        if (doubt.isPresent()) return new LimitResult(limit, Outcome.UNDECIDED, doubt.get());
        double value = limit.measure(values);
        return new LimitResult(
                limit,
                limit.bound().holds(value) ? Outcome.PASSED : Outcome.VIOLATED,
                Double.isInfinite(value)
                        ? "it never ended, as with seed " + worstSeed(limit.metric())
                        : ("measured: "
                                        + MetricTable.formatNumber(value)
                                        + " "
                                        + limit.metric().unit())
                                .strip());
    }

    /// As in a campaign, the runs are inconclusive only if each of them is.
    Outcome outcomeOfRuns() {
        return runs.stream()
                .map(RunRow::outcome)
                .filter(each -> each != Outcome.INCONCLUSIVE)
                .max(Comparator.naturalOrder())
                .orElse(Outcome.INCONCLUSIVE);
    }

    public Outcome outcome() {
        return Stream.concat(
                        Stream.of(outcomeOfRuns()),
                        limitResults().stream().map(LimitResult::outcome))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
