package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.limit.Aggregate;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A limit that a world implies. [LimitCheck] judges it like a written one; this class says when it
/// applies, and words its result.
public enum ImpliedLimit {
    MEMORY("the nodes' memory", "worst oom kills = 0"),
    CAPACITY("the nodes' capacity", "worst shards that stay down = 0");

    private final String label;
    private final String text;

    ImpliedLimit(String label, String text) {
        this.label = label;
        this.text = text;
    }

    /// Returns the text by which results name this limit.
    public String label() {
        return label;
    }

    /// Returns empty if the world does not imply it, or a written limit takes its place.
    Optional<LimitResult> check(Criteria criteria, List<RunRow> all) {
        List<RunRow> runs =
                all.stream().filter(this::appliesTo).map(ImpliedLimit::withoutGap).toList();
        if (runs.isEmpty()) return Optional.empty();
        Limit limit = Limit.parse(text);
        if (criteria.limits().stream()
                .anyMatch(written ->
                        written.metric().equals(limit.metric())
                                && isReplacedBy(written.bound(), runs))) return Optional.empty();
        LimitResult result = LimitCheck.of(limit, Criteria.NONE, runs, runs.size());
        String detail = describe(limit, runs, result.outcome());
        if (result.outcome() == Outcome.PASSED
                && criteria.confidence().isPresent()
                && !criteria.isReplay()) {
            result = LimitCheck.of(asPercentile(limit, criteria), criteria, runs, runs.size());
            if (result.seedsNeeded().isPresent())
                detail +=
                        "; %s %% confidence needs at least %s seeds"
                                .formatted(
                                        Share.formatPercent(criteria.confidence().getAsDouble()),
                                        result.seedsNeeded().getAsInt());
        }
        return Optional.of(
                new LimitResult(
                        label,
                        limit.aggregate().name(),
                        result.outcome(),
                        detail,
                        Optional.empty(),
                        result.seedsNeeded(),
                        false));
    }

    boolean isExceededBy(RunRow run) {
        Limit limit = Limit.parse(text);
        return appliesTo(run)
                && limit.bound().judge(run.reading(limit.metric())) == Judgement.FAILS;
    }

    private boolean appliesTo(RunRow run) {
        return switch (this) {
            case MEMORY -> run.readings().has(MetricId.OOM_KILLS);
            case CAPACITY -> run.recovery().filter(RecoverySummary::required).isPresent();
        };
    }

    /// A kill or a collapse counts, whatever else the run has failed to try.
    private static RunRow withoutGap(RunRow run) {
        return new RunRow(
                run.seed(),
                run.outcome(),
                /* hasGap= */ false,
                run.readings(),
                run.incomplete(),
                run.recovery(),
                run.breakdowns());
    }

    /// A scenario may allow the kills that it has, or demand a collapse.
    private boolean isReplacedBy(Bound written, List<RunRow> runs) {
        return switch (this) {
            case MEMORY ->
                    killedCount(runs) > 0
                            && written.judge(Reading.atLeast(1, "")) != Judgement.FAILS;
            case CAPACITY -> written.judge(Reading.exact(0)) == Judgement.FAILS;
        };
    }

    /// No number of seeds establishes a maximum. They must establish the highest percentile that
    /// the user has asked for, or else that of the confidence, as in a 95/95 tolerance limit.
    private static Limit asPercentile(Limit limit, Criteria criteria) {
        double allowedShare =
                criteria.limits().stream()
                        .flatMapToDouble(written -> written.allowedShare().stream())
                        .min()
                        .orElse(1 - criteria.confidence().orElseThrow());
        var percentile =
                new Aggregate("p" + Share.formatPercent(Math.max(0.5, 1 - allowedShare)) + " ");
        return new Limit(limit.text(), percentile, limit.metric(), limit.bound());
    }

    private String describe(Limit limit, List<RunRow> runs, Outcome outcome) {
        Function<RunRow, Judgement> judgement =
                run -> limit.bound().judge(run.reading(limit.metric()));
        RunRow worst =
                Collections.max(runs, Comparator.comparing(judgement).thenComparing(bySeverity()));
        String finding =
                outcome == Outcome.UNDECIDED
                        ? worst.incomplete()
                                .map(operation -> findingOf(worst) + ", but " + operation.summary())
                                .orElse(worst.reading(limit.metric()).why())
                        : findingOf(worst);
        if (outcome == Outcome.PASSED && this == CAPACITY)
            return finding
                    + (runs.size() > 1 && worstShard(worst).millis() > 0 ? " at worst" : "")
                    + ", "
                    + RecoveryFindings.AS_DECLARED
                    + describeMargin(runs);
        if (outcome == Outcome.PASSED) return "with these sizes and rates, " + finding;
        if (runs.size() == 1) return finding;
        long alikeCount =
                runs.stream().map(judgement).filter(judgement.apply(worst)::equals).count();
        String count =
                switch (this) {
                    case MEMORY ->
                            "; %s of %s runs had a kill".formatted(killedCount(runs), runs.size());
                    case CAPACITY -> " in %s of %s runs".formatted(alikeCount, runs.size());
                };
        return finding + count + "; see seed " + worst.seed();
    }

    private static String describeMargin(List<RunRow> runs) {
        return RunRow.worst(MetricId.CAPACITY_MARGIN, runs)
                .filter(Reading::hasValue)
                .map(margin -> "; capacity margin " + MetricId.CAPACITY_MARGIN.format(margin))
                .orElse("");
    }

    private Comparator<RunRow> bySeverity() {
        return switch (this) {
            case MEMORY ->
                    Comparator.comparingDouble(run -> MemoryMetrics.needPercent(run.readings()));
            case CAPACITY -> Comparator.comparing(ImpliedLimit::worstShard, Recovery.BY_SEVERITY);
        };
    }

    private String findingOf(RunRow run) {
        return switch (this) {
            case MEMORY -> MemoryMetrics.describeNeed(MemoryMetrics.needPercent(run.readings()));
            case CAPACITY -> "the service " + worstShard(run).describe();
        };
    }

    private static long killedCount(List<RunRow> runs) {
        return runs.stream().filter(run -> MemoryMetrics.hasKills(run.readings())).count();
    }

    private static Recovery worstShard(RunRow run) {
        return run.recovery().orElseThrow().worst();
    }
}
