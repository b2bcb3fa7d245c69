package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The contradictions that one oracle has found in one scenario.
final class Findings {

    private final Map<String, String> detailsByKind = new TreeMap<>();
    private final List<Range> ranges = new ArrayList<>();

    /// @param kind the same for all scenarios that are likely to show the same fault
    void report(String kind, String detail) {
        detailsByKind.putIfAbsent(kind, detail);
    }

    void requireEqual(String kind, Object expected, Object actual) {
        if (!expected.equals(actual))
            report(kind, "expected %s, but was %s".formatted(expected, actual));
    }

    /// Reports the limits whose outcomes contradict a range. An undecided limit contradicts none.
    void checkLimits(Answer answer, Range range) {
        ranges.add(range);
        for (Rung limit : answer.limitsOn(range.metric())) {
            String outcome = answer.outcomeOf(limit);
            boolean isFalsePass = outcome.equals(Answer.MET) && range.refutes(limit);
            if (isFalsePass || (outcome.equals(Answer.EXCEEDED) && range.confirms(limit)))
                report(
                        (isFalsePass ? "false pass of " : "false alarm of ") + range.metric(),
                        answer.describe(limit) + ", but the oracle has " + range);
        }
    }

    /// Checks the limits, and also the printed value.
    void checkValue(Answer answer, Range range) {
        checkLimits(answer, range);
        double figure = answer.figure(range.metric());
        if (range.excludes(figure))
            report("wrong value of " + range.metric(), figure + ", but the oracle has " + range);
    }

    /// Adds a range without a safety margin. It can explain a changed outcome, but raises no alarm.
    void addEstimate(Range range) {
        ranges.add(range);
    }

    void retainKindsOf(Findings other) {
        detailsByKind.keySet().retainAll(other.detailsByKind.keySet());
    }

    Map<String, String> byKind() {
        return Collections.unmodifiableMap(detailsByKind);
    }

    /// Returns whether a check would have failed if the metric were always 0.
    boolean hasDemandedValue(String metric) {
        return ranges.stream().anyMatch(range -> range.metric().equals(metric) && range.low() > 0);
    }

    /// Returns whether a checked range shows that a limit does not hold.
    boolean refutes(Rung limit) {
        return ranges.stream().anyMatch(range -> range.refutes(limit));
    }
}
