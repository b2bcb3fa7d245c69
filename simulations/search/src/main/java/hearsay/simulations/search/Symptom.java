package hearsay.simulations.search;

import hearsay.simulations.campaign.RunFeatures;
import hearsay.simulations.check.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A violation without the names and numbers of its run, by which findings are grouped.
record Symptom(String invariant, String text) {

    private static final Pattern QUOTED = Pattern.compile("\".*");

    /// Returns the first violation, which the order of the invariants makes the most basic one.
    static Optional<Verdict.Violated> violationIn(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(Verdict.Violated.class::isInstance)
                .map(Verdict.Violated.class::cast)
                .min((first, second) -> Long.compare(first.nanos(), second.nanos()));
    }

    static Optional<Symptom> of(List<Verdict> verdicts) {
        return violationIn(verdicts)
                .map(violation -> {
                    String line = violation.text().lines().findFirst().orElse("");
                    return new Symptom(
                            violation.invariant().name(),
                            RunFeatures.withoutNames(QUOTED.matcher(line).replaceFirst(""))
                                    .strip());
                });
    }

    @Override
    public String toString() {
        return invariant + ": " + text;
    }
}
