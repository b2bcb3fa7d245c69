package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.command.specification.CheckCounts.Check;
import hearsay.simulations.simulator.command.specification.CheckCounts.Count;
import hearsay.simulations.simulator.command.specification.CheckCounts.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.statistics.distribution.HypergeometricDistribution;

/// Compares the runs of one test on a server with those on the baseline.
///
/// A patch changes which random numbers a server draws, so a seed is not the same run on both. The
/// comparison is therefore of how often each check fails, and not seed by seed.
///
/// @param seed that of a run which shows the regression
record BaselineComparison(Change change, String reason, Optional<Long> seed) {

    /// Stands for the runs of the baseline itself, which never fail the command.
    static final BaselineComparison BASELINE = new BaselineComparison(Change.BASELINE, "");

    /// It is strict because a suite makes hundreds of comparisons.
    private static final double SIGNIFICANCE = 0.01;

    /// The kinds of change, in ascending priority.
    enum Change {
        BASELINE,
        UNCHANGED,
        FIXED,
        FAILS_ON_BOTH,
        UNDECIDED,
        REGRESSION;

        String label() {
            return ScenarioSection.keyword(this).replace('-', ' ');
        }

        Outcome outcome() {
            return switch (this) {
                case BASELINE, UNCHANGED, FIXED, FAILS_ON_BOTH -> Outcome.PASSED;
                case UNDECIDED -> Outcome.UNDECIDED;
                case REGRESSION -> Outcome.VIOLATED;
            };
        }
    }

    private BaselineComparison(Change change, String reason) {
        this(change, reason, Optional.empty());
    }

    /// @param lostEvents those whose log line the server has reworded or removed
    static BaselineComparison of(CheckCounts baseline, CheckCounts server, Set<String> lostEvents) {
        List<BaselineComparison> findings = new ArrayList<>();
        for (Check check : server.failed())
            findings.add(
                    compare(check, baseline, server).unlessReworded(check, baseline, lostEvents));
        if (server.hasUndecided())
            findings.add(
                    new BaselineComparison(
                            Change.UNDECIDED,
                            "A run is undecided, so it could hide a regression."));
        for (var unobserved : server.unobservedInvariants().entrySet())
            if (baseline.hasShown(unobserved.getKey()))
                findings.add(
                        new BaselineComparison(
                                Change.UNDECIDED,
                                "The invariant %s holds on the baseline, but is not observable here: %s."
                                        .formatted(unobserved.getKey(), unobserved.getValue())));
        for (Check check : baseline.failed())
            if (server.of(check).passed() > 0)
                findings.add(
                        new BaselineComparison(
                                        Change.FIXED,
                                        check.description() + " only on the baseline.")
                                .unlessReworded(check, baseline, lostEvents));
        if (!server.heldInvariants().containsAll(baseline.heldInvariants()))
            lostEvents.stream()
                    .filter(baseline::hasLogged)
                    .findFirst()
                    .ifPresent(event ->
                            findings.add(
                                    reworded(
                                            "Fewer invariants are confirmed than on the baseline.",
                                            event)));
        return findings.stream()
                .max(Comparator.comparing(BaselineComparison::change))
                .orElse(new BaselineComparison(Change.UNCHANGED, ""));
    }

    private BaselineComparison unlessReworded(
            Check check, CheckCounts baseline, Set<String> lostEvents) {
        if (change != Change.FIXED && change != Change.REGRESSION) return this;
        return lostEvents.stream()
                .filter(event -> baseline.dependsOn(check, event))
                .findFirst()
                .map(event -> reworded(reason, event))
                .orElse(this);
    }

    private static BaselineComparison reworded(String finding, String event) {
        return new BaselineComparison(
                Change.UNDECIDED,
                "%s That may be only because this build has reworded or removed a log line for '%s'. Restore the line to find out."
                        .formatted(finding, event));
    }

    private static BaselineComparison compare(
            Check check, CheckCounts baseline, CheckCounts server) {
        Count after = server.of(check);
        Count before = baseline.of(check);
        if (before.total() == 0) {
            boolean failsEarlier =
                    check.kind() == Kind.STEP
                            && baseline.failed().stream()
                                    .anyMatch(other ->
                                            other.kind() == Kind.STEP
                                                    && other.index() < check.index());
            return failsEarlier
                    ? new BaselineComparison(
                            Change.FAILS_ON_BOTH,
                            check.description() + ", and the baseline fails before it.")
                    : new BaselineComparison(
                            Change.UNDECIDED,
                            check.description() + ", but the baseline has no result for it.");
        }
        String counts =
                before.total() == 1 && after.total() == 1
                        ? check.description()
                                + (before.failed() == 0
                                        ? ", but not on the baseline."
                                        : " on the baseline too.")
                        : "%s in %s of %s runs, and in %s of %s on the baseline."
                                .formatted(
                                        check.description(),
                                        after.failed(),
                                        after.total(),
                                        before.failed(),
                                        before.total());
        if (after.failed() * before.total() <= before.failed() * after.total())
            return new BaselineComparison(Change.FAILS_ON_BOTH, counts);
        return before.failed() == 0 || pValue(before, after) < SIGNIFICANCE
                ? new BaselineComparison(Change.REGRESSION, counts, server.firstFailingSeed(check))
                : new BaselineComparison(
                        Change.UNDECIDED, counts + " That may be random; use more --seeds.");
    }

    /// Returns the probability that at least this many of all failures fall on the server if both
    /// fail equally often (Fisher's exact test).
    private static double pValue(Count before, Count after) {
        Count all = before.plus(after);
        if (all.total() == 0) return 1;
        return HypergeometricDistribution.of(all.total(), all.failed(), after.total())
                .survivalProbability(after.failed() - 1);
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("change", ScenarioSection.keyword(change))
                .put("reason", reason);
    }
}
