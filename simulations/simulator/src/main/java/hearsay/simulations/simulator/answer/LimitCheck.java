package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Judges one limit, and collects what the runs have shown about it.
final class LimitCheck {

    private static final double DEFAULT_CONFIDENCE = 0.95;

    private record Run(RunRow row, Reading reading, Judgement judgement) {}

    private final Limit limit;
    private final Criteria criteria;
    private final List<Run> all;

    /// The runs that needed what the metric times.
    private final List<Run> runs;

    private final List<String> details = new ArrayList<>();
    private Optional<LimitResult.Evidence> evidence = Optional.empty();
    private boolean isVacuous;
    private OptionalInt seedsNeeded = OptionalInt.empty();

    private LimitCheck(Limit limit, Criteria criteria, List<RunRow> rows) {
        this.limit = limit;
        this.criteria = criteria;

        all = new ArrayList<>();
        for (RunRow row : rows) {
            Reading reading = row.reading(limit.metric());
            all.add(new Run(row, reading, limit.bound().judge(reading)));
        }
        runs = all.stream().filter(run -> run.reading.needed()).toList();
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
                check.isVacuous);
    }

    private Outcome judge(int plannedCount) {
        List<Run> measured = runs.stream().filter(run -> run.reading.isMeasured()).toList();
        int unneededCount = all.size() - runs.size();
        int missingCount = plannedCount - unneededCount - measured.size();
        if (missingCount > 0) return judgeWithMissing(measured, missingCount, plannedCount);
        if (runs.isEmpty()) {
            Optional<String> doubt = findIncompleteOperation().or(this::findUndecidedRun);
            isVacuous = doubt.isEmpty();
            return undecided(
                    (isAboutFailover()
                                    ? "no run needed a failover"
                                    : "no run had anything to measure")
                            + doubt.map("; "::concat).orElse(""));
        }
        Share beyond = shareBeyond(runs);
        describe(limit.statisticOf(readingsOf(runs)).value(), beyond);
        if (unneededCount > 0)
            details.add(
                    unneededCount
                            + " more runs "
                            + (isAboutFailover()
                                    ? "needed no failover"
                                    : "had nothing to measure"));
        Judgement judgement = limit.judge(readingsOf(all));
        boolean mayHold = judgement != Judgement.FAILS;
        Outcome outcome =
                criteria.confidence().isPresent()
                        ? judgeAllSeeds(mayHold, beyond, criteria.confidence().getAsDouble())
                        : judgeTheseRuns(mayHold);
        if (outcome != Outcome.PASSED) return outcome;
        Optional<String> incomplete = findIncompleteOperation();
        if (incomplete.isPresent()) return undecided(incomplete.get());
        if (judgement == Judgement.UNDECIDED || !isConfidentAtWorst())
            return undecided(
                    findUndecidedRun()
                            .orElseGet(() -> "but " + limit.statisticOf(readingsOf(all)).why()));
        return Outcome.PASSED;
    }

    private Outcome judgeWithMissing(List<Run> measured, int missingCount, int plannedCount) {
        details.add(
                "%s of %s runs did not measure it, or did not do what was asked"
                        .formatted(missingCount, plannedCount));
        runs.stream()
                .filter(run ->
                        !run.reading.isMeasured() && !run.reading.equals(Reading.unmeasured()))
                .findFirst()
                .ifPresent(run -> details.add(explain(run)));
        int beyondCount = shareBeyond(measured).count();
        if (beyondCount > 0 && limit.appliesToEachRun())
            details.add("%s of the others %s it".formatted(beyondCount, verb()));
        boolean isSettled =
                beyondCount > 0 && limit.allowedShare().isEmpty() && limit.isBrokenByOneRun();
        return isSettled && limit.judge(readingsOf(measured)) == Judgement.FAILS
                ? Outcome.VIOLATED
                : Outcome.UNDECIDED;
    }

    private boolean isAboutFailover() {
        return List.of(MetricId.FAILOVER, MetricId.FIRST_FAILOVER, MetricId.TIME_TO_FIRST_WRITE)
                .contains(limit.metric());
    }

    private static List<Reading> readingsOf(List<Run> runs) {
        return runs.stream().map(Run::reading).toList();
    }

    private static Share shareBeyond(List<Run> runs) {
        return new Share(
                (int) runs.stream().filter(run -> run.judgement == Judgement.FAILS).count(),
                runs.size());
    }

    /// Returns the share of the runs that are not shown to be within the bound.
    private Share shareAtWorst() {
        List<Run> counted = all.stream().filter(run -> limit.counts(run.reading)).toList();
        return new Share(
                (int) counted.stream().filter(run -> run.judgement != Judgement.HOLDS).count(),
                counted.size());
    }

    private boolean isConfidentAtWorst() {
        return criteria.confidence().stream()
                .allMatch(level ->
                        shareAtWorst().isShownBelow(limit.allowedShare().orElse(0), level));
    }

    private Optional<String> findIncompleteOperation() {
        return all.stream()
                .map(Run::row)
                .filter(run -> run.incomplete().isPresent())
                .findFirst()
                .map(run ->
                        "but %s with seed %s"
                                .formatted(run.incomplete().orElseThrow().summary(), run.seed()));
    }

    private Optional<String> findUndecidedRun() {
        return all.stream()
                .filter(run -> run.judgement == Judgement.UNDECIDED && limit.counts(run.reading))
                .findFirst()
                .map(run -> "but " + explain(run));
    }

    private static String explain(Run run) {
        return "with seed %s %s".formatted(run.row.seed(), run.reading.why());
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
        double maxShare = shareAtWorst().upperBound(confidence);
        evidence =
                Optional.of(
                        new LimitResult.Evidence(
                                value, format(value), beyond, maxShare, confidence));
        details.add(limit.aggregate().name() + ": " + format(value));
        if (limit.text().startsWith("all ") && limit.metric().unit() != Unit.COUNT)
            details.add("all means the sum");
        if (!limit.appliesToEachRun() || all.size() == 1) return;
        String count = "%s of %s runs %s it".formatted(beyond.count(), beyond.runCount(), verb());
        details.add(
                maxShare == 1 || (beyond.count() > 0 && limit.isBrokenByOneRun())
                        ? count
                        : "%s, so at most %s %% of all seeds would"
                                .formatted(count, Share.formatPercent(Share.roundUp(maxShare))));
        if (runs.size() > 1)
            runs.stream()
                    .filter(run -> run.judgement == Judgement.FAILS)
                    .max(
                            Comparator.comparingDouble(
                                    run -> Math.abs(run.reading.low() - limit.bound().limit())))
                    .ifPresent(run -> details.add("see seed " + run.row.seed()));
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
