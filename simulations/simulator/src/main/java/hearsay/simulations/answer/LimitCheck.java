package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Unit;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.limit.Criteria;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.limit.Share;
import hearsay.simulations.statistics.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// Judges one limit, and collects what the runs have shown about it.
final class LimitCheck {

    private static final double DEFAULT_CONFIDENCE = 0.95;

    private final Limit limit;
    private final Criteria criteria;
    private final List<RunRow> runs;
    private final List<RunRow> unneeded;
    private final List<String> details = new ArrayList<>();
    private Optional<LimitResult.Evidence> evidence = Optional.empty();
    private boolean isVacuous;
    private OptionalInt seedsNeeded = OptionalInt.empty();
    private Optional<Doubt> warning = Optional.empty();

    private LimitCheck(Limit limit, Criteria criteria, List<RunRow> runs) {
        this.limit = limit;
        this.criteria = criteria;
        this.runs = runs.stream().filter(run -> run.needs(limit.metric())).toList();
        unneeded = runs.stream().filter(run -> !run.needs(limit.metric())).toList();
    }

    /// @param plannedCount the number of runs that should have been made
    static LimitResult of(Limit limit, Criteria criteria, List<RunRow> runs, int plannedCount) {
        var check = new LimitCheck(limit, criteria, runs);
        Outcome outcome = check.judge(plannedCount);
        return new LimitResult(
                limit.text(),
                limit.aggregate().name(),
                outcome,
                String.join("; ", check.details),
                check.evidence,
                check.seedsNeeded,
                check.warning,
                check.isVacuous);
    }

    private Outcome judge(int plannedCount) {
        MetricId metric = limit.metric();
        double[] values =
                runs.stream()
                        .mapToDouble(run -> run.valueOf(metric))
                        .filter(value -> !Double.isNaN(value))
                        .toArray();
        int missingCount = plannedCount - unneeded.size() - values.length;
        Share beyond = shareBeyond(values);
        if (missingCount > 0) {
            details.add(
                    "%s of %s runs did not measure it, or were inconclusive"
                            .formatted(missingCount, plannedCount));
            if (beyond.count() > 0 && limit.appliesToEachRun())
                details.add("%s of the others %s it".formatted(beyond.count(), verb()));
            return beyond.count() > 0
                            && !holds(values)
                            && limit.allowedShare().isEmpty()
                            && limit.isBrokenByOneRun()
                    ? Outcome.VIOLATED
                    : Outcome.UNDECIDED;
        }
        if (runs.isEmpty()) {
            Optional<String> doubt = findIncompleteOperation().or(this::findHiddenHarm);
            isVacuous = doubt.isEmpty();
            return undecided("no run needed a failover" + doubt.map("; "::concat).orElse(""));
        }
        describe(limit.aggregate().of(Sample.of(values)), beyond);
        if (MemoryLimitCheck.isTooCloseFor(limit, runs))
            return undecided("the memory is too close to its limit to tell");
        if (!unneeded.isEmpty())
            details.add("%s more runs needed no failover".formatted(unneeded.size()));
        Outcome outcome =
                criteria.confidence().isPresent()
                        ? judgeAllSeeds(holds(values), beyond, criteria.confidence().getAsDouble())
                        : judgeTheseRuns(holds(values));
        if (outcome != Outcome.PASSED) return outcome;
        Optional<String> doubt = findIncompleteOperation().or(this::findHiddenHarm);
        if (doubt.isPresent()) return undecided(doubt.get());
        List<Doubt> warnings = findWarnings(beyond);
        Optional<Doubt> rejected =
                warnings.stream().filter(each -> criteria.rejects(each.kind())).findFirst();
        warning = rejected.or(() -> warnings.stream().findFirst());
        return rejected.isPresent()
                ? undecided("strict mode accepts no limit with a warning")
                : Outcome.PASSED;
    }

    private boolean holds(double[] values) {
        return limit.bound().holds(limit.aggregate().of(Sample.of(values)));
    }

    private Share shareBeyond(double[] values) {
        return new Share(
                (int) DoubleStream.of(values).filter(value -> !limit.bound().holds(value)).count(),
                values.length);
    }

    private Optional<String> findIncompleteOperation() {
        return Stream.concat(runs.stream(), unneeded.stream())
                .filter(run -> run.incomplete().isPresent())
                .findFirst()
                .map(run ->
                        "but %s with seed %s"
                                .formatted(run.incomplete().orElseThrow().summary(), run.seed()));
    }

    /// Judges the limit again, with the highest values that the runs cannot rule out.
    private Optional<String> findHiddenHarm() {
        MetricId metric = limit.metric();
        Predicate<RunRow> mayExceed =
                run ->
                        run.highestOf(metric) >= limit.bound().limit()
                                && run.highestOf(metric) != run.valueOf(metric);
        List<RunRow> counted =
                Stream.concat(runs.stream(), unneeded.stream().filter(mayExceed)).toList();
        if (counted.isEmpty()) return Optional.empty();
        double[] highest = counted.stream().mapToDouble(run -> run.highestOf(metric)).toArray();
        boolean isShown =
                criteria.confidence().stream()
                        .allMatch(level ->
                                shareBeyond(highest)
                                        .isShownBelow(limit.allowedShare().orElse(0), level));
        if (holds(highest) && isShown) return Optional.empty();
        return counted.stream()
                .filter(mayExceed)
                .findFirst()
                .map(run -> "but with seed %s %s".formatted(run.seed(), run.describeDoubt(metric)));
    }

    private List<Doubt> findWarnings(Share beyond) {
        List<Doubt> warnings = new ArrayList<>();
        limit.findWeakness(beyond.count() > 0).map(Kind.WEAK_LIMIT::of).ifPresent(warnings::add);
        if (runs.getFirst().uncertainty().guessesTimeout())
            warnings.add(
                    Kind.GUESSED_TIMEOUT.of(
                            "the copy may not have your cluster-node-timeout, on which the result depends. Set node-timeout"));
        if (limit.metric().equals(MetricId.AVAILABILITY)
                && runs.getFirst().uncertainty().mayEndEarly())
            warnings.add(
                    Kind.EARLY_END.of(
                            "these runs end when they are healthy, so their availability depends on their length. Limit the outage, or set ends-when-healthy=off"));
        if (limit.metric().equals(MetricId.FAILOVER)
                && !holds(
                        runs.stream()
                                .mapToDouble(run -> run.valueOf(MetricId.LONGEST_FAILOVER))
                                .toArray()))
            warnings.add(
                    Kind.LATER_FAILOVER.of(
                            "it is about the first failover of each run, and later ones exceed it. Limit the longest failover"));
        return warnings;
    }

    private Outcome judgeTheseRuns(boolean holds) {
        int needed = limit.aggregate().minRunCount();
        if (runs.size() >= needed) return holds ? Outcome.PASSED : Outcome.VIOLATED;
        seedsNeeded = OptionalInt.of(needed);
        return undecided("it needs at least %s seeds, but had %s".formatted(needed, runs.size()));
    }

    /// One rare run can move a maximum or a mean by any amount, so only a percentile can be
    /// established.
    private Outcome judgeAllSeeds(boolean holds, Share beyond, double confidence) {
        if (limit.allowedShare().isEmpty())
            return holds || !limit.isBrokenByOneRun()
                    ? undecided(
                            "no number of seeds establishes a %s, so write a percentile or leave out the confidence"
                                    .formatted(limit.aggregate().name()))
                    : Outcome.VIOLATED;
        double allowed = limit.allowedShare().getAsDouble();
        if (holds && beyond.isShownBelow(allowed, confidence)) return Outcome.PASSED;
        if (beyond.isShownAbove(allowed, confidence))
            return holds
                    ? undecided("too many runs have another value, so write <= or >=")
                    : Outcome.VIOLATED;
        seedsNeeded = beyond.runsNeeded(allowed, confidence);
        if (seedsNeeded.isEmpty())
            return undecided(
                    "that share is just what the %s allows, so try at least twice the seeds"
                            .formatted(limit.aggregate().name()));
        return undecided(
                "%s %% confidence needs %s %s seeds"
                        .formatted(
                                Share.formatPercent(confidence),
                                beyond.count() == 0 ? "at least" : "about",
                                seedsNeeded.getAsInt()));
    }

    private Outcome undecided(String reason) {
        details.add(reason);
        return Outcome.UNDECIDED;
    }

    private void describe(double value, Share beyond) {
        double confidence = criteria.confidence().orElse(DEFAULT_CONFIDENCE);
        double maxShare = beyond.upperBound(confidence);
        evidence =
                Optional.of(
                        new LimitResult.Evidence(
                                value, format(value), beyond, maxShare, confidence));
        details.add(limit.aggregate().name() + ": " + format(value));
        if (limit.text().startsWith("all ") && limit.metric().unit() != Unit.COUNT)
            details.add("all means the sum, and worst every run");
        if (!limit.appliesToEachRun()) return;
        String count = "%s of %s runs %s it".formatted(beyond.count(), beyond.runCount(), verb());
        details.add(
                maxShare == 1
                        ? count
                        : "%s, so at most %s %% of all seeds would"
                                .formatted(count, Share.formatPercent(Share.roundUp(maxShare))));
        if (runs.size() > 1)
            runs.stream()
                    .filter(run -> !limit.bound().holds(run.valueOf(limit.metric())))
                    .max(
                            Comparator.comparingDouble(run ->
                                    Math.abs(run.valueOf(limit.metric()) - limit.bound().limit())))
                    .ifPresent(run -> details.add("see seed " + run.seed()));
    }

    private String verb() {
        return limit.bound().excludesLowValues()
                        && !(limit.bound().excludesHighValues() && limit.bound().limit() == 0)
                ? "miss"
                : "exceed";
    }

    private String format(double value) {
        return limit.metric().unit().formatAgainst(value, limit.bound().limit());
    }
}
