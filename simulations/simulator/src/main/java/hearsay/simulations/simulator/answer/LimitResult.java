package hearsay.simulations.simulator.answer;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.Optional;
import java.util.OptionalInt;

/// The result of one limit on the runs of a scenario.
///
/// @param limit as it was written
/// @param detail the evidence in words
/// @param evidence empty if some run has not measured the metric
/// @param seedsNeeded the number of seeds that would decide it, if that is known
/// @param isVacuous whether it is about a failover that no run needed
public record LimitResult(
        String limit,
        String statistic,
        Outcome outcome,
        String detail,
        Optional<Evidence> evidence,
        OptionalInt seedsNeeded,
        boolean isVacuous) {

    /// @param value of the statistic; infinite for a recovery that never came
    /// @param maxShare the largest share of runs beyond the bound that cannot be ruled out with the
    ///   confidence
    public record Evidence(
            double value, String formatted, Share beyond, double maxShare, double confidence) {}

    /// Returns whether no run counts against the limit, and only more seeds could decide it.
    boolean onlyLacksSeeds() {
        boolean isWithinBound = evidence.filter(shown -> shown.beyond.count() == 0).isPresent();
        return isVacuous || (isWithinBound && seedsNeeded.isPresent());
    }

    LimitResult asMet() {
        return new LimitResult(
                limit, statistic, Outcome.PASSED, detail, evidence, seedsNeeded, isVacuous);
    }

    /// @param objection a clause on what other runs have shown
    LimitResult undecidedIfMet(String objection) {
        if (outcome != Outcome.PASSED) return this;
        return new LimitResult(
                limit,
                statistic,
                Outcome.UNDECIDED,
                detail + "; but " + objection,
                evidence,
                OptionalInt.empty(),
                isVacuous);
    }

    public String describe() {
        String result =
                switch (outcome) {
                    case PASSED -> "Limit met";
                    case VIOLATED -> "LIMIT EXCEEDED";
                    case UNDECIDED -> "Limit undecided";
                };
        return "%s: %s (%s).".formatted(result, limit, detail);
    }

    /// Returns the reason why the limit is undecided, if it is.
    Optional<Doubt> doubt() {
        if (outcome != Outcome.UNDECIDED) return Optional.empty();
        return Optional.of(
                Kind.UNDECIDED_LIMIT.about(
                        limit, "The limit '%s' is undecided (%s).".formatted(limit, detail)));
    }

    /// Returns why this limit fails the runs, as the reason of a [Headline].
    String explain() {
        if (!isExceededByValue()) return "%s (%s).".formatted(limit, detail);
        Evidence shown = evidence.orElseThrow();
        return limit
                + " is required, but "
                + (Double.isInfinite(shown.value)
                        ? "the wait lasts until the end."
                        : "the result is " + shown.formatted + ".");
    }

    boolean isExceededByValue() {
        return outcome == Outcome.VIOLATED && evidence.isPresent();
    }

    /// Returns the outcome as a table shows it.
    public String word() {
        return switch (outcome) {
            case PASSED -> "met";
            case VIOLATED -> "EXCEEDED";
            case UNDECIDED -> "undecided";
        };
    }

    public JsonObject toJson() {
        var json =
                new JsonObject()
                        .put("limit", limit)
                        .put("outcome", outcome.label())
                        .put("detail", detail)
                        .put("statistic", statistic);
        evidence.ifPresent(shown ->
                json.put("value", Double.isFinite(shown.value) ? shown.value : null)
                        .put("runs", shown.beyond.runCount())
                        .put("runsBeyond", shown.beyond.count())
                        .put("maxShareBeyond", shown.maxShare)
                        .put("confidence", shown.confidence));
        seedsNeeded.ifPresent(count -> json.put("seedsNeeded", count));

        return json;
    }
}
