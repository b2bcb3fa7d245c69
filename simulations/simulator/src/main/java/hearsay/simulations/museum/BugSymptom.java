package hearsay.simulations.museum;

import hearsay.simulations.check.Invariant;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.scenario.RunResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The symptom by which a bug is detected in a run: a violated invariant, such as `views-converge`,
/// or a metric beyond a threshold, such as `outage > 20000`.
public sealed interface BugSymptom {

    boolean appearsIn(RunResult result);

    /// @throws IllegalArgumentException if the text names an unknown metric or invariant
    static BugSymptom parse(String text) {
        Matcher matcher = Pattern.compile("(.+?) ([<>]) ([0-9.]+)").matcher(text);
        if (matcher.matches())
            return new Threshold(
                    BehaviorTemplate.parseMetric(matcher.group(1)),
                    matcher.group(2).equals(">"),
                    Double.parseDouble(matcher.group(3)));
        Invariant invariant = Invariants.findByName(text);
        if (invariant == null)
            throw new IllegalArgumentException("unknown invariant '" + text + "'");
        return new Violated(invariant);
    }

    /// A metric above or below a limit. A run without the metric does not show the symptom.
    record Threshold(MetricId metric, boolean isAbove, double limit) implements BugSymptom {
        @Override
        public boolean appearsIn(RunResult result) {
            return BehaviorTemplate.value(metric, result).stream()
                    .anyMatch(value -> isAbove ? value > limit : value < limit);
        }
    }

    record Violated(Invariant invariant) implements BugSymptom {
        @Override
        public boolean appearsIn(RunResult result) {
            return result.verdicts().stream()
                    .filter(InvariantResult.Violated.class::isInstance)
                    .anyMatch(verdict -> verdict.invariant().equals(invariant));
        }
    }
}
