package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Harms;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Settlement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Some seeds without and with a change. Its methods describe their differences as clauses.
///
/// @param first all runs without the change
/// @param changed the scenario with it
record Comparison(
        VariantResults first, List<SeedResult> before, Scenario changed, List<SeedResult> after) {
    /// Chance alone seldom changes an amount by this factor.
    private static final double CLEAR_FACTOR = 2;

    private static final double CLEAR_OUTAGE_MILLIS = 1_000;

    /// The percentage points by which an availability must differ.
    private static final double CLEAR_POINTS = 5;

    /// Returns whether all changed runs have reached their end and did what they set out to do.
    boolean isConclusive() {
        return after.stream().allMatch(run -> run.runSummary().isPresent() && !run.hasGap());
    }

    /// Returns whether the changed runs decide every limit that the first ones have decided.
    boolean decidesAsMuch() {
        return isConclusive() && turnedLimits((_, is) -> !isDecided(is)).isEmpty();
    }

    /// A limit on a failover that no run needed is no open question.
    static boolean isDecided(LimitResult limit) {
        return limit.outcome() != Outcome.UNDECIDED || limit.isVacuous();
    }

    /// Returns the seeds as a range, or else as a list.
    String seeds() {
        var range = new SeedRange(after.getFirst().seed(), after.getLast().seed());
        return range.count() == after.size()
                ? range.toString()
                : after.stream()
                        .map(run -> Long.toString(run.seed()))
                        .collect(Collectors.joining(","));
    }

    /// Describes the limits whose outcome has changed in a way that the filter accepts.
    List<String> turnedLimits(BiPredicate<LimitResult, LimitResult> filter) {
        return turned(filter).stream().map(Comparison::describe).toList();
    }

    /// Returns the new results of those limits.
    List<LimitResult> turned(BiPredicate<LimitResult, LimitResult> filter) {
        List<LimitResult> turned = new ArrayList<>();
        List<LimitResult> results = judge(changed, after).limits();
        for (LimitResult was : judge(first.scenario(), before).limits())
            for (LimitResult is : results)
                if (is.limit().equals(was.limit())
                        && is.outcome() != was.outcome()
                        && filter.test(was, is)) turned.add(is);
        return turned;
    }

    private static String describe(LimitResult limit) {
        String result =
                limit.isVacuous()
                        ? "has nothing to measure"
                        : "is " + limit.word().toLowerCase(Locale.ROOT);
        return "the limit \"%s\" %s%s"
                .formatted(
                        limit.limit(),
                        result,
                        limit.evidence()
                                .filter(shown -> Double.isFinite(shown.value()))
                                .map(shown -> " with " + shown.formatted())
                                .orElse(""));
    }

    /// Repeats the few runs until they are as many as the first, which a sum or a percentile needs.
    private Verdict judge(Scenario scenario, List<SeedResult> few) {
        int count = first.runs().size();
        List<SeedResult> runs =
                IntStream.range(0, count).mapToObj(i -> few.get(i % few.size())).toList();
        return Verdict.ofRuns(
                runs.stream().map(SeedResult::verdict).toList(),
                runs.stream().map(SeedResult::toRow).toList(),
                count,
                scenario.withCriteria(first.scenario().criteria().lenient()),
                Settlement.NONE);
    }

    /// Describes each serious harm and each violation that no first run has had.
    List<String> newDamage() {
        List<RunSummary> summaries = summariesOf(after);
        List<String> clauses = new ArrayList<>();
        for (Harm harm : Harms.worstIn(summaries))
            if (harm.kind().isSerious()
                    && !harm.isSlight()
                    && Harms.count(harm, first.summaries()) == 0)
                clauses.add(
                        Harms.describeWorst(harm, summaries) + share(Harms.count(harm, summaries)));
        after.stream()
                .flatMap(run -> run.verdict().violated().stream())
                .distinct()
                .filter(invariant -> !first.verdict().violated().contains(invariant))
                .forEach(invariant -> clauses.add(invariant + " is violated"));
        return clauses;
    }

    /// Describes a clear increase of the lost writes, or else of the time without service.
    List<String> increases() {
        List<String> clauses = new ArrayList<>();
        var lost = new Symptom.Amount(MetricId.LOST_WRITES);
        if (Harms.largestSize(Harm.Kind.LOST_WRITES, first.summaries()) > 0
                && exceeds(lost, after, before, lost.resolution()))
            clauses.add(
                    "%s writes are lost instead of %s"
                            .formatted(lost.formatMean(after), lost.formatMean(before)));
        Stream.of(MetricId.OUTAGE, MetricId.CLIENT_OUTAGE, MetricId.AVAILABILITY)
                .map(Symptom.Amount::new)
                .filter(amount ->
                        exceeds(
                                amount,
                                after,
                                before,
                                amount.metric().isLowWorse() ? CLEAR_POINTS : CLEAR_OUTAGE_MILLIS))
                .findFirst()
                .ifPresent(amount ->
                        clauses.add(
                                "%s is %s instead of %s"
                                        .formatted(
                                                amount.name(),
                                                amount.formatMean(after),
                                                amount.formatMean(before))));
        return clauses;
    }

    /// An outage without an end is among the serious harms.
    private static boolean exceeds(
            Symptom symptom, List<SeedResult> worse, List<SeedResult> better, double resolution) {
        double high = Symptom.mean(worse, symptom::least);
        double low = Symptom.mean(better, symptom::most);
        return Double.isFinite(high) && high >= CLEAR_FACTOR * low && high - low >= resolution;
    }

    /// Returns ` in 2 of 10 runs`, or "" for a single run.
    String share(long count) {
        return after.size() == 1 ? "" : " in %s of %s runs".formatted(count, after.size());
    }

    private static List<RunSummary> summariesOf(List<SeedResult> runs) {
        return runs.stream().flatMap(run -> run.runSummary().stream()).toList();
    }
}
