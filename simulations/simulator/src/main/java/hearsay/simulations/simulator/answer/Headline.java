package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The first lines of an [Answer]: the verdict, its reason, and any [Harm].
///
/// @param label the verdict in capitals, such as `LIMIT EXCEEDED`; "" if there was nothing to pass
///   and no harm
/// @param reason follows the label and a colon, and ends with a period
public record Headline(Tone tone, String label, String reason) {

    /// @param missedGoals the harm that the goals of a study forbid
    static Headline of(
            WorldPlan world,
            Verdict verdict,
            List<RunSummary> runs,
            List<RunRow> rows,
            List<Harm> missedGoals) {
        List<Harm> harms = new ArrayList<>(Harms.worstIn(runs));
        String harm = Harms.describe(runs);
        if (verdict.outcome() != Outcome.PASSED) {
            Headline failure =
                    ofFailedRuns(
                            verdict,
                            explainStoppedUpgrade(world, verdict, runs)
                                    .orElseGet(() -> explainFailure(verdict)),
                            rows);
            return harms.stream().anyMatch(each -> each.kind().isSerious())
                    ? failure.plus("Serious harm: " + harm + ".")
                    : failure;
        }
        harms.addAll(missedGoals);
        harm =
                Harm.join(
                        Stream.concat(Stream.of(harm), missedGoals.stream().map(Harm::clause))
                                .filter(clause -> !clause.isEmpty())
                                .toList());
        Optional<String> passed = describePassed(verdict);
        String reason;
        if (passed.isPresent())
            reason = passed.get() + (harms.isEmpty() ? "" : ", but " + harm) + ".";
        else if (harms.isEmpty()) reason = describeCourse(runs) + describeService(rows) + ".";
        else reason = harm + ". No limit is set, and no invariant forbids this.";
        return ofPass(passed.isPresent(), harms, verdict, Words.capitalize(reason));
    }

    /// Labels an answer whose exit code is 0. Only one without harm and warnings is plainly
    /// `PASSED`.
    ///
    /// @param hasCriteria whether there was a limit or a step to pass
    public static Headline ofPass(
            boolean hasCriteria, List<Harm> harms, Verdict verdict, String reason) {
        if (!harms.isEmpty()) {
            if (hasCriteria) return new Headline(Tone.CAUTION, "PASSED WITH HARM", reason);
            return harms.getFirst().kind().isSerious()
                    ? new Headline(Tone.BAD, "SERIOUS HARM", reason)
                    : new Headline(Tone.CAUTION, "WENT WRONG", reason);
        }
        List<Doubt> warnings = verdict.doubts(Doubt.Level.WARNING);
        if (warnings.isEmpty())
            return hasCriteria
                    ? new Headline(Tone.GOOD, "PASSED", reason)
                    : new Headline(Tone.PLAIN, "", reason);
        return new Headline(Tone.CAUTION, hasCriteria ? "PASSED WITH A WARNING" : "", reason)
                .plus(firstSentenceOf(warnings.getFirst().text()));
    }

    /// Labels an answer whose exit code is not 0.
    public static Headline ofFailure(Verdict verdict, String reason) {
        String label = verdict.outcome().name();
        if (verdict.violated().contains(Invariants.STEPS.name())) label = "STEP FAILED";
        else if (!verdict.violated().isEmpty()) label = "INVARIANT VIOLATED";
        else if (verdict.outcome() == Outcome.VIOLATED) label = "LIMIT EXCEEDED";
        return new Headline(Tone.of(verdict.outcome()), label, reason);
    }

    /// A stopped upgrade leaves every limit undecided, so no single limit is the reason.
    private static Optional<String> explainStoppedUpgrade(
            WorldPlan world, Verdict verdict, List<RunSummary> runs) {
        if (verdict.outcome() != Outcome.UNDECIDED || decidingLimit(verdict).isEmpty())
            return Optional.empty();
        return runs.stream()
                .flatMap(run -> run.upgrade().stream())
                .filter(UpgradeOutcome::aborted)
                .map(upgrade -> upgrade.describe(world))
                .findFirst();
    }

    private static Headline ofFailedRuns(Verdict verdict, String reason, List<RunRow> rows) {
        Headline headline = ofFailure(verdict, reason);
        long count = rows.stream().filter(row -> row.outcome() == verdict.outcome()).count();
        if (rows.size() < 2 || count == 0) return headline;
        return headline.plus(
                "%s of %s runs %s."
                        .formatted(
                                count,
                                rows.size(),
                                verdict.outcome() == Outcome.VIOLATED
                                        ? "failed"
                                        : (count == 1 ? "is " : "are ")
                                                + verdict.outcome().label()));
    }

    /// Returns the reason for an outcome other than [Outcome#PASSED].
    public static String explainFailure(Verdict verdict) {
        if (verdict.hasGap()) return verdict.gaps().getFirst();
        for (InvariantResult failure : verdict.failures())
            if (failure instanceof InvariantResult.Violated step
                    && step.invariant().equals(Invariants.STEPS)) return firstLineOf(step.text());
        if (!verdict.violated().isEmpty()) return String.join(", ", verdict.violated()) + ".";
        Optional<LimitResult> limit = decidingLimit(verdict);
        if (limit.isPresent()) return limit.get().explain();
        List<Doubt> undecided = verdict.doubts(Doubt.Level.UNDECIDED);
        if (!undecided.isEmpty()) return firstLineOf(undecided.getFirst().text());
        return "Strict mode does not accept the warning below (%s)."
                .formatted(namesOf(verdict.rejected()));
    }

    /// Returns the limit that the headline gives as its reason.
    static Optional<LimitResult> decidingLimit(Verdict verdict) {
        Outcome outcome = verdict.outcome();
        if (outcome == Outcome.PASSED || !verdict.violated().isEmpty() || verdict.hasGap())
            return Optional.empty();
        return verdict.limits().stream().filter(limit -> limit.outcome() == outcome).findFirst();
    }

    private static Optional<String> describePassed(Verdict verdict) {
        List<String> passed = new ArrayList<>();
        if (verdict.held().containsKey(Invariants.STEPS.name())) passed.add("all steps passed");
        if (!verdict.limits().isEmpty()) passed.add("all limits are met");
        return passed.stream().reduce((steps, limits) -> steps + ", and " + limits);
    }

    /// Without a limit, the reader has to judge the figures.
    private static String describeService(List<RunRow> rows) {
        List<String> facts = new ArrayList<>();

        worst(MetricId.OUTAGE, rows)
                .filter(outage -> outage.value() * 1e6 >= Outage.MIN_OUTAGE_NANOS)
                .ifPresent(outage ->
                        facts.add("the longest outage is " + MetricId.OUTAGE.format(outage)));
        if (facts.isEmpty()) facts.add("no invariant was violated");
        if (worst(MetricId.LOST_WRITES, rows).filter(lost -> lost.high() == 0).isPresent())
            facts.add("no acknowledged write was lost");
        return Words.capitalize(String.join(", and ", facts));
    }

    private static String describeCourse(List<RunSummary> runs) {
        if (runs.isEmpty()) return "";
        RunSummary worst = Courses.worstOf(runs);
        String headline = worst.course().headline();
        if (headline.isEmpty()) return "";
        if (runs.size() == 1) return headline + " ";
        return runs.stream().allMatch(run -> run.course().headline().equals(headline))
                ? "In every run: " + headline + " "
                : "In the worst run: " + headline + " ";
    }

    private static Optional<Reading> worst(MetricId metric, List<RunRow> rows) {
        return RunRow.worst(metric, rows.stream().filter(row -> !row.hasGap()).toList());
    }

    private static String firstLineOf(String text) {
        return text.lines().findFirst().orElse("").replaceFirst("[.:]?$", ".");
    }

    private static String firstSentenceOf(String text) {
        return firstLineOf(text.split("(?<=[^.])\\. (?=[A-Z])|; ", 2)[0]);
    }

    private static String namesOf(List<Doubt> doubts) {
        return doubts.stream()
                .map(doubt -> doubt.kind().keyword())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /// Returns true if this headline of runs has their longest outage and any all-clear.
    boolean statesService() {
        return label.isEmpty();
    }

    public Headline plus(String sentence) {
        return new Headline(tone, label, reason + " " + sentence);
    }

    public String text() {
        return label.isEmpty() ? reason : label + ": " + reason;
    }
}
