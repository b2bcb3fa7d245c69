package hearsay.simulations.simulator.answer;

import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.history.OtherWrites;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Summarizes runs as an answer to "what happens when …?": how long clients could not write, and
/// what was lost.
///
/// ```
/// The shard of slot 0 refuses writes for 4.4 s (median; 5.3 s at worst, with seed 17).
/// Its replica takes over after 4.2 s (median; 5.0 s at worst, with seed 17).
/// Nothing that was acknowledged was lost.
/// ```
public final class OutcomeReport {

    private static final int MAX_LISTED_GUARANTEES = 8;

    /// Harm counts in all runs, as in the headline. Only `runs`, the conclusive ones, can show its
    /// absence or measure a time.
    private final List<RunSummary> all;

    private final List<RunSummary> runs;

    /// The readings of `runs`, which the table of limits shows too.
    private final List<RunRow> rows;

    private final List<String> sentences = new ArrayList<>();

    private final Scenario scenario;
    private final WorldPlan world;

    /// Whether the headline has the longest outage and the all-clear already.
    private final boolean isServiceStated;

    private OutcomeReport(
            Scenario scenario,
            List<RunSummary> all,
            List<RunRow> allRows,
            boolean isServiceStated) {
        this.scenario = scenario;
        this.isServiceStated = isServiceStated;
        world = scenario.world();
        this.all = all;
        runs = all.stream().filter(run -> !run.verdict().hasGap()).toList();
        rows = allRows.stream().filter(row -> !row.hasGap()).toList();
    }

    /// Returns the sentences of the answer to one run.
    public static List<String> of(RunResult result) {
        return Answer.of(result).sentences();
    }

    /// Describes one or more runs of a scenario with different seeds.
    public static Findings findings(
            Scenario scenario, List<RunSummary> runs, List<RunRow> rows, boolean isServiceStated) {
        var report = new OutcomeReport(scenario, List.copyOf(runs), rows, isServiceStated);
        return new Findings(
                report.collect(report::reportServers),
                report.collect(report::reportClients),
                List.of(),
                report.collect(report::reportDetails));
    }

    private List<String> collect(Runnable section) {
        sentences.clear();
        section.run();
        return List.copyOf(sentences);
    }

    private void reportServers() {
        reportAlarms();
        if (!recovery().areDetails()) recovery().sentences().forEach(this::addSentence);
        guarantees().stream().filter(each -> !isMinor(each)).forEach(this::reportGuarantee);
        reportUpgrade();
        reportOperations();
        reportMissedFailovers();
        reportFailovers();

        memory().peak().ifPresent(peak -> addSentence(peak.describe()));
    }

    private void reportClients() {
        memory().sentences(all.size() > 1 ? "up to " : "").forEach(this::addSentence);
        reportOutages();
        reportOtherShards();
        reportRequests();
        reportConnections();
        reportLosses();
        reportWorkloadSubjects();
    }

    /// Beside an alarm, which names its own cause, lesser findings are details.
    private boolean hasAlarms() {
        return all.stream().anyMatch(run -> !run.alarms().isEmpty());
    }

    private RecoveryFindings recovery() {
        return new RecoveryFindings(all);
    }

    private void reportDetails() {
        if (recovery().areDetails()) recovery().sentences().forEach(this::addSentence);
        guarantees().stream().filter(this::isMinor).forEach(this::reportGuarantee);
        reportLostShare();

        runs.stream()
                .filter(run -> run.lost().orElse(0) > 0 && run.emptyRestarts().isEmpty())
                .findFirst()
                .ifPresent(run ->
                        addSentence(
                                "The number of lost writes depends on the load: here "
                                        + ClientLoad.describe(
                                                scenario.workloads(), run.blockedRate())
                                        + "."));
        List<String> ideas = all.isEmpty() ? List.of() : ideasOf(Courses.worstOf(all));
        if (!ideas.isEmpty())
            addSentence("Ideas that were not tried: " + String.join(", or ", ideas) + ".");
    }

    private List<String> ideasOf(RunSummary run) {
        return Stream.concat(
                        run.alarms().stream().map(alarm -> AlarmText.of(alarm, world).remedy()),
                        run.missedFailover().map(missed -> missed.remedy(world)).stream())
                .filter(idea -> !idea.isEmpty())
                .distinct()
                .toList();
    }

    private void reportAlarms() {
        List<RunSummary> alarmedRuns = all.stream().filter(run -> !run.alarms().isEmpty()).toList();
        if (alarmedRuns.isEmpty()) return;
        RunSummary first = alarmedRuns.getFirst();
        List<String> alarms =
                first.alarms().stream()
                        .map(alarm -> AlarmText.of(alarm, world).sentence())
                        .toList();
        if (all.size() == 1) alarms.forEach(this::addSentence);
        else
            addSentence(
                    "%s of %s runs went wrong. With seed %s: %s"
                            .formatted(
                                    alarmedRuns.size(),
                                    all.size(),
                                    first.seed(),
                                    String.join(" ", alarms)));
    }

    /// Includes the runs with a gap, because a full node may be why no write was acknowledged.
    private MemoryFindings memory() {
        return all.stream()
                .map(RunSummary::memory)
                .reduce(MemoryFindings.NONE, MemoryFindings::max);
    }

    /// Returns the results of each guarantee. A run lacks those of sandboxed code that never
    /// started.
    private Collection<List<GuaranteeRun>> guarantees() {
        Map<String, List<GuaranteeRun>> byKey = new LinkedHashMap<>();
        for (RunSummary run : all) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            for (GuaranteeResult result : run.guarantees()) {
                String text = result.description();
                byKey.computeIfAbsent(
                                text + counts.merge(text, 1, Integer::sum), _ -> new ArrayList<>())
                        .add(new GuaranteeRun(run, result));
            }
        }
        return byKey.values().stream()
                .filter(results -> results.stream().anyMatch(GuaranteeRun::isEvidence))
                .toList();
    }

    /// A long list of guarantees that were kept would bury those that were not.
    private boolean isMinor(List<GuaranteeRun> results) {
        return results.stream()
                .allMatch(each ->
                        each.result().isSatisfied()
                                && each.run().guarantees().size() > MAX_LISTED_GUARANTEES);
    }

    private record GuaranteeRun(RunSummary run, GuaranteeResult result) {
        boolean isEvidence() {
            return !result.isSatisfied() || !run.verdict().hasGap();
        }
    }

    private void reportGuarantee(List<GuaranteeRun> results) {
        Map<RunSummary, GuaranteeResult> violations = new IdentityHashMap<>(); // never iterated
        List<RunSummary> violatingRuns = new ArrayList<>();
        for (var each : results) {
            if (each.result().isSatisfied()) continue;
            violations.put(each.run(), each.result());
            violatingRuns.add(each.run());
        }
        if (violatingRuns.isEmpty()) {
            addSentence(results.getFirst().result().description());
            return;
        }
        Function<RunSummary, GuaranteeResult> resultOf =
                run -> Objects.requireNonNull(violations.get(run));
        RunSummary worst = worst(violatingRuns, run -> resultOf.apply(run).durationNanos());
        GuaranteeResult guarantee = resultOf.apply(worst);
        if (all.size() == 1) {
            addSentence(guarantee.violation() + guarantee.formatDetails("") + ".");
            return;
        }
        String detail = guarantee.violation().substring(0, 1).toLowerCase(Locale.ROOT);
        detail += guarantee.violation().substring(1);
        addSentence(
                "in %s of %s runs %s: at worst%s."
                        .formatted(
                                violatingRuns.size(),
                                all.size(),
                                detail,
                                guarantee.formatDetails(", with seed " + worst.seed())));
    }

    private void reportUpgrade() {
        var outcomes = runs.stream().flatMap(run -> run.upgrade().stream()).toList();
        var aborted = outcomes.stream().filter(UpgradeOutcome::aborted).toList();
        if (!aborted.isEmpty())
            addSentence(runCountPrefix(aborted.size()) + aborted.getFirst().describe(world));
        else if (!outcomes.isEmpty()) addSentence(outcomes.getFirst().describe(world));
    }

    /// An operation that was not completed has a warning instead.
    private void reportOperations() {
        for (OperationResult operation :
                Verdict.ofAll(runs.stream().map(RunSummary::verdict).toList()).operations())
            if (operation.isCompleted() && !operation.state().equals(OperationState.COMPLETED))
                addSentence(
                        runCountPrefix(Math.min(operation.count(), runs.size()))
                                + operation.describe());
    }

    /// An outage that never ends is reported as an alarm instead.
    private void reportOutages() {
        List<RunSummary> recovered = withOutage(0, false);
        if (recovered.isEmpty()) return;
        List<Outage> outages = recovered.stream().map(run -> run.outages().getFirst()).toList();
        boolean isOneShard =
                outages.stream()
                                .map(outage -> world.isCluster() ? outage.slot() : outage.shard())
                                .distinct()
                                .count()
                        == 1;
        String shard = isOneShard ? outages.getFirst().describeShard(world) : "one shard";
        boolean isExplained = outages.stream().noneMatch(outage -> outage.causes().isEmpty());
        boolean hasOneCause = outages.stream().map(Outage::causes).distinct().count() == 1;
        String effect =
                isExplained ? shard + " refuses writes" : "clients cannot write to " + shard;
        String cause = hasOneCause && !hasAlarms() ? outages.getFirst().describeCause() : "";
        addSentence(
                isServiceStated && all.size() == 1
                        ? "During the outage, %s%s.".formatted(effect, cause)
                        : "%s%s for %s%s."
                                .formatted(
                                        runCountPrefix(recovered.size()),
                                        effect,
                                        describeOutages(recovered),
                                        cause));
    }

    /// An outage without an upper bound is stated by its certain part.
    private String describeOutages(List<RunSummary> recovered) {
        Map<Long, Double> minNanosBySeed = new LinkedHashMap<>();
        for (RunRow row : rows) {
            var outage = row.reading(MetricId.OUTAGE);
            if (outage.isMeasured() && !outage.isNever() && Double.isInfinite(outage.high()))
                minNanosBySeed.put(row.seed(), outage.low() * 1e6);
        }
        return (minNanosBySeed.isEmpty() ? "" : "at least ")
                + describe(
                        recovered,
                        run ->
                                minNanosBySeed.getOrDefault(
                                        run.seed(), (double) run.outages().getFirst().nanos()));
    }

    private void reportOtherShards() {
        List<RunSummary> othersDown = withOutage(1, true);
        List<RunSummary> othersRecovered = withOutage(1, false);
        if (!othersDown.isEmpty())
            addSentence(
                    runCountPrefix(othersDown.size())
                            + "more than one shard refuses writes until the end.");
        else if (!othersRecovered.isEmpty())
            addSentence(
                    "Other shards refuse writes for %s."
                            .formatted(
                                    describe(
                                            othersRecovered, run -> run.outages().get(1).nanos())));
    }

    /// @param rank 0 for the worst shard of a run
    private List<RunSummary> withOutage(int rank, boolean isOngoing) {
        return runs.stream()
                .filter(run ->
                        run.outages().size() > rank
                                && run.outages().get(rank).isOngoing() == isOngoing)
                .toList();
    }

    /// Includes the errors of runs with a gap, which may be why no write was acknowledged.
    private void reportRequests() {
        List<RunSummary> failing =
                all.stream().filter(run -> run.failedOperations().count() > 0).toList();
        List<RunSummary> writing =
                runs.stream().filter(run -> run.slowestWriteNanos() > 0).toList();
        if (!failing.isEmpty()) {
            RunSummary worst = worst(failing, run -> run.failedOperations().count());
            String seed = all.size() == 1 ? "" : "At worst, with seed %s, ".formatted(worst.seed());
            addSentence(seed + worst.failedOperations().describe() + ".");
        } else if (!writing.isEmpty() && rows.stream().allMatch(OutcomeReport::hasServedAll))
            addSentence(
                    "No request fails, and the slowest write takes %s."
                            .formatted(describe(writing, RunSummary::slowestWriteNanos)));
    }

    /// An unfinished operation leaves every reading open, but what the run has seen still holds.
    private static boolean hasServedAll(RunRow row) {
        return row.incomplete().isPresent()
                ? row.valueOf(MetricId.AVAILABILITY) == 100
                : row.reading(MetricId.AVAILABILITY).low() == 100;
    }

    private void reportFailovers() {
        int count = withFailover().size();
        if (count == 0) return;
        List<RunSummary> timed =
                runs.stream().filter(run -> run.failoverMillis().isPresent()).toList();
        var missed = timed.stream().flatMap(run -> run.missedFailover().stream()).toList();
        boolean hasMissed = !missed.isEmpty();
        // The timeline of a single run has its failover.
        if (all.size() == 1 && mostFailovers() == 1 && !hasMissed) return;
        boolean wereOrdered =
                missed.stream().filter(MissedFailover::neededOperator).count() == count;
        String condition = wereOrdered ? "at an operator's order, " : "otherwise, ";
        String sentence = (hasMissed ? condition : runCountPrefix(count)) + "a replica takes over";
        if (!timed.isEmpty())
            sentence +=
                    " after " + describe(timed, run -> run.failoverMillis().orElseThrow() * 1e6);
        addSentence(sentence + "." + describeLaterFailovers());
    }

    private String describeLaterFailovers() {
        if (mostFailovers() < 2) return "";
        String longest =
                RunRow.worst(MetricId.FAILOVER, withFailover())
                        .filter(reading -> reading.isExact() && !reading.isNever())
                        .map(MetricId.FAILOVER::format)
                        .map(time -> ", and the longest takes " + time)
                        .orElse("");
        return " %s %s failovers%s."
                .formatted(
                        runs.size() == 1 ? "The run has" : "A run has up to",
                        Unit.COUNT.format(mostFailovers()),
                        longest);
    }

    private List<RunRow> withFailover() {
        return rows.stream().filter(row -> row.valueOf(MetricId.FAILOVERS) > 0).toList();
    }

    private double mostFailovers() {
        return withFailover().stream()
                .mapToDouble(row -> row.valueOf(MetricId.FAILOVERS))
                .max()
                .orElse(0);
    }

    private void reportMissedFailovers() {
        var missed = runs.stream().filter(run -> run.missedFailover().isPresent()).toList();
        if (missed.isEmpty()) return;
        String reason = missed.getFirst().missedFailover().orElseThrow().describe(world);
        addSentence(
                runs.size() == 1
                        ? reason
                        : "%s of %s runs had no failover for some lost master. With seed %s: %s"
                                .formatted(
                                        missed.size(),
                                        runs.size(),
                                        missed.getFirst().seed(),
                                        reason));
    }

    /// Reports one run: the first with a violation, or else the first with anything to report.
    private void reportConnections() {
        runs.stream()
                .filter(run -> !run.connections().sentences().isEmpty())
                .min(Comparator.comparing(run -> run.verdict().violated().isEmpty()))
                .ifPresent(run -> {
                    if (all.size() == 1) run.connections().sentences().forEach(this::addSentence);
                    else
                        addSentence(
                                "With seed %s: %s"
                                        .formatted(
                                                run.seed(),
                                                String.join(" ", run.connections().sentences())));
                });
    }

    private void reportLosses() {
        ToDoubleFunction<RunSummary> lost = run -> run.lost().orElse(0);
        List<RunSummary> lossyRuns =
                all.stream().filter(run -> lost.applyAsDouble(run) > 0).toList();
        if (lossyRuns.isEmpty()) {
            if (!isServiceStated
                    && Harms.worstIn(all).stream().noneMatch(harm -> harm.kind().isLoss())
                    && runs.stream().anyMatch(run -> run.acknowledgedWrites().orElse(0) > 0)
                    && rows.stream().allMatch(OutcomeReport::hasLostNothing))
                addSentence("Nothing that was acknowledged was lost.");
            else reportUncheckedWrites();
            return;
        }
        RunSummary worst = worst(lossyRuns, lost);
        worst.firstUndone().ifPresent(write -> addSentence(describeUndone(write, worst)));
        reportLossCauses(lossyRuns, worst);
    }

    /// The headline has the number of lost writes, so their share is a detail.
    private void reportLostShare() {
        List<RunSummary> lossyRuns = all.stream().filter(run -> run.lost().orElse(0) > 0).toList();
        if (lossyRuns.isEmpty()) return;
        RunSummary worst = worst(lossyRuns, run -> run.lost().orElse(0));
        String writes =
                String.format(
                        Locale.ROOT,
                        "%,.0f of %,.0f acknowledged writes",
                        worst.lost().orElse(0),
                        worst.acknowledgedWrites().orElse(0));
        addSentence(
                all.size() == 1
                        ? writes + " were lost."
                        : "%sacknowledged writes were lost: at worst %s, with seed %s."
                                .formatted(
                                        runCountPrefix(lossyRuns.size(), all.size()),
                                        writes,
                                        worst.seed()));
    }

    private String describeUndone(OtherWrites.Lost write, RunSummary run) {
        return "%sthe %s on %s was undone."
                .formatted(
                        all.size() == 1 ? "" : "With seed %s, ".formatted(run.seed()),
                        write.command(),
                        write.node());
    }

    /// Says why a run that has found no loss gives no all-clear.
    private void reportUncheckedWrites() {
        if (rows.stream().anyMatch(row -> row.valueOf(MetricId.EMPTIED_SHARDS) > 0)) return;
        rows.stream()
                .filter(row -> row.incomplete().isEmpty())
                .filter(row -> row.valueOf(MetricId.ACKNOWLEDGED_WRITES) > 0)
                .map(row -> row.reading(MetricId.LOST_WRITES))
                .filter(lost -> lost.high() > 0)
                .max(Comparator.comparingDouble(Reading::high))
                .ifPresent(lost ->
                        addSentence(
                                "No write is known to be lost, but %s may be: %s."
                                        .formatted(
                                                Double.isInfinite(lost.high())
                                                        ? "some"
                                                        : "up to " + Unit.COUNT.format(lost.high()),
                                                lost.why())));
    }

    private void reportWorkloadSubjects() {
        String prefix = runs.size() > 1 ? "up to " : "";
        RunRow.worst(MetricId.MISSED_MESSAGES, rows)
                .filter(missed -> missed.seen() > 0 || missed.isExact())
                .ifPresent(missed ->
                        addSentence(
                                "Subscribers missed %s messages."
                                        .formatted(
                                                (missed.high() == 0 ? "" : prefix)
                                                        + MetricId.MISSED_MESSAGES.format(
                                                                missed))));
        boolean usesWait =
                rows.stream().anyMatch(row -> row.valueOf(MetricId.CONFIRMED_WRITES) > 0);
        if (usesWait && all.stream().anyMatch(run -> run.lost().orElse(0) > 0))
            RunRow.worst(MetricId.LOST_CONFIRMED_WRITES, rows)
                    .ifPresent(lost ->
                            addSentence(
                                    "WAIT had confirmed %s of the lost writes."
                                            .formatted(
                                                    lost.high() == 0
                                                            ? "none"
                                                            : prefix
                                                                    + MetricId.LOST_CONFIRMED_WRITES
                                                                            .format(lost))));
    }

    private static boolean hasLostNothing(RunRow run) {
        boolean wasEmptied = run.valueOf(MetricId.EMPTIED_SHARDS) > 0;
        return !wasEmptied && run.reading(MetricId.LOST_WRITES).high() == 0;
    }

    private void reportLossCauses(List<RunSummary> lossyRuns, RunSummary worst) {
        var emptiedNodes = new TreeSet<String>();
        // A loss that violates the invariant has none of the usual causes.
        var restarts =
                lossyRuns.stream()
                        .filter(run ->
                                !run.verdict()
                                        .violated()
                                        .contains(Invariants.ACKNOWLEDGED_WRITES.name()))
                        .flatMap(run -> run.emptyRestarts().stream())
                        .toList();
        boolean wasCopied =
                restarts.stream().anyMatch(EmptyRestartDetector.EmptyRestart::wasCopied);
        for (var restart : restarts)
            if (restart.wasCopied() == wasCopied) emptiedNodes.add(restart.node());
        Optional<StaleMaster> staleMaster =
                runs.size() == 1 ? worst.staleMaster() : Optional.empty();
        if (emptiedNodes.isEmpty()) {
            staleMaster.ifPresent(cause -> addSentence(cause.describe()));

            return;
        }
        if (restarts.stream().allMatch(EmptyRestartDetector.EmptyRestart::wasFinalHealing)) {
            addSentence(
                    "After the end, Hearsay restarted %s, which had saved nothing%s."
                            .formatted(
                                    String.join(", ", emptiedNodes),
                                    wasCopied
                                            ? ", and the replicas copied the empty data set"
                                            : ""));
            return;
        }
        if (!wasCopied) {
            addSentence(String.join(", ", emptiedNodes) + " restarted empty.");
            return;
        }
        boolean isSingle = emptiedNodes.size() == 1;
        addSentence(
                "%s restarted empty before a replica had taken over, and %s replicas copied the empty data set."
                        .formatted(String.join(", ", emptiedNodes), isSingle ? "its" : "their"));
    }

    /// Formats nanoseconds as `8.7 s (median; 9.6 s at worst, with seed 3)`.
    private static String describe(List<RunSummary> runs, ToDoubleFunction<RunSummary> nanosOf) {
        var nanos = new Distribution();
        for (RunSummary run : runs) nanos.add(nanosOf.applyAsDouble(run), run.seed());
        Sample sample = nanos.sample();
        String median = Durations.formatNanos(sample.median());
        if (sample.size() == 1) return median;
        return "%s (median; %s at worst, with seed %s)"
                .formatted(median, Durations.formatNanos(sample.max()), nanos.max().seed());
    }

    /// Returns the run with the largest value. Ties go to the lowest seed.
    private static RunSummary worst(List<RunSummary> runs, ToDoubleFunction<RunSummary> value) {
        return Collections.min(
                runs,
                Comparator.comparingDouble(value).reversed().thenComparingLong(RunSummary::seed));
    }

    private String runCountPrefix(int count) {
        return runCountPrefix(count, runs.size());
    }

    private static String runCountPrefix(int count, int total) {
        return count == total ? "" : "in %s of %s runs ".formatted(count, total);
    }

    private void addSentence(String sentence) {
        sentences.add(Words.capitalize(sentence));
    }
}
