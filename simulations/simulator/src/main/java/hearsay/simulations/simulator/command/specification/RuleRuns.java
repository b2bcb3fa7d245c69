package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.specification.RuleResult.Status;
import hearsay.simulations.simulator.experiment.runner.LocalSeedRunner;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The runs of one test on one server. A failure that the test marks as known does not count
/// against its verdict.
public final class RuleRuns {

    private final Scenario scenario;
    private final Optional<Step.Requires> unmet;
    private final TestedServer server;
    private final SeedRange seeds;
    private final boolean needsDiagram;
    private final SortedMap<Long, RuleResult> runs = new ConcurrentSkipListMap<>();
    private final CheckCounts counts = new CheckCounts();
    private final Set<String> consultedRules = new ConcurrentSkipListSet<>();

    /// The records of the first seed if it did not pass. Other seeds are run again when needed.
    private volatile @Nullable RunEvidence firstEvidence;

    /// @throws hearsay.simulations.syntax.InvalidScenarioException if the test cannot run on the
    ///   server
    public RuleRuns(Scenario test, TestedServer server, SeedRange seeds, boolean needsDiagram) {
        unmet =
                test.expectations().requirements().stream()
                        .filter(each ->
                                !each.isMetBy(server.releaseIn(test), server.program().isPresent()))
                        .findFirst();
        scenario =
                unmet.isPresent()
                        ? test.withoutCriteria()
                        : server.apply(test).withCriteria(test.criteria());
        this.server = server;
        this.seeds = seeds;
        this.needsDiagram = needsDiagram;
    }

    public Variant variant() {
        return Variant.of(scenario, seeds).simulatedBy(this::simulate);
    }

    private SeedResult simulate(long seed) {
        if (unmet.isPresent())
            return new SeedResult(seed, List.of(), List.of(), 0, 0, Optional.empty());
        try {
            RunResult plain = excuseUnusedRules(SeedRuns.of(scenario, seed));
            RunResult run = server.doubt(server.label()).map(plain::withDoubt).orElse(plain);
            SeedResult summary = SeedResult.of(run);
            scenario.world().rules().map(summary::consultedRules).ifPresent(consultedRules::addAll);
            RuleResult result = RuleResult.of(run, summary.verdict(), server.releaseIn(scenario));
            counts.add(run, result.status());
            if (seed == seeds.from() && result.status() != Status.PASSED)
                firstEvidence = RunEvidence.of(run);

            runs.put(
                    seed,
                    needsDiagram && seed == seeds.from() ? result.withDiagramOf(run) : result);
            return result.status().isKnownFailure() ? SeedResult.of(run.excused()) : summary;
        } catch (ServerException e) {
            counts.add(e, seed);
            if (seed == seeds.from()) firstEvidence = RunEvidence.of(e);
            runs.put(seed, new RuleResult(Status.UNDECIDED, seed, String.valueOf(e.getMessage())));
            return LocalSeedRunner.failed(seed, e);
        }
    }

    /// Returns the records of a run.
    RunEvidence evidenceOf(long seed) {
        RunEvidence first = firstEvidence;
        if (first != null && seed == seeds.from()) return first;
        try {
            return RunEvidence.of(SeedRuns.of(scenario, seed));
        } catch (ServerException e) {
            return RunEvidence.of(e);
        }
    }

    /// Frees the records of the runs, of which a suite would otherwise keep hundreds.
    void discardEvidence() {
        firstEvidence = null;
    }

    /// Makes the counts record which events the servers log. Call it before the first run.
    void countLoggedEvents() {
        counts.recordLoggedEvents();
    }

    /// Returns the notes that other tests may have about the methods that this one has called.
    Stream<Doubt> settledDoubts() {
        return scenario.world().rules().stream()
                .flatMap(rules -> consultedRules.stream().map(rules::untested));
    }

    /// Most tests have nothing to do with a given rule, which does not make them undecided.
    private RunResult excuseUnusedRules(RunResult run) {
        boolean hasNoOtherGap =
                Doubts.gaps(run.doubts()).stream()
                        .map(Doubt::kind)
                        .toList()
                        .equals(List.of(Kind.UNUSED_RULES));
        return hasNoOtherGap && run.verdicts().stream().noneMatch(InvariantResult::isFailure)
                ? run.excused()
                : run;
    }

    /// Presents the verdict on the [#variant], with the first of its worst runs.
    public RuleResult resultOf(VariantResults results) {
        return resultOf(results, Optional.empty());
    }

    /// @param shownSeed the run to describe in place of the worst
    RuleResult resultOf(VariantResults results, Optional<Long> shownSeed) {
        if (unmet.isPresent())
            return new RuleResult(Status.NOT_APPLICABLE, seeds.from(), unmet.get().describe());
        Verdict verdict = results.verdict();
        Optional<RulesPlan> rules = scenario.world().rules();
        if (rules.isPresent() && consultedRules.isEmpty() && verdict.outcome() == Outcome.PASSED)
            return new RuleResult(
                    Status.NOT_APPLICABLE, seeds.from(), rules.get().neverConsulted());
        RuleResult worst = shownSeed.map(runs::get).orElseGet(() -> worstRunOf(results));
        List<String> lines = new ArrayList<>();
        long count = runs.values().stream().filter(run -> run.status() == worst.status()).count();
        if (count < runs.size()) lines.add("Only in %s of %s seeds.".formatted(count, runs.size()));
        if (!worst.detail().isEmpty()) lines.add(worst.detail());
        // CI servers show the first line, so it must be the reason for a failure.
        for (LimitResult limit : verdict.limits()) {
            boolean decides =
                    limit.outcome() != Outcome.PASSED && limit.outcome() == verdict.outcome();
            lines.add(decides ? 0 : lines.size(), limit.describe());
        }
        verdict.acceptAdvice().ifPresent(lines::add);
        var result =
                new RuleResult(
                        statusOf(verdict), worst.seed(), String.join("\n", lines), worst.diagram());
        if (!needsDiagram || worst.seed() == seeds.from()) return result;
        try {
            return result.withDiagramOf(SeedRuns.of(scenario, worst.seed()));
        } catch (ServerException _) {
            return result;
        }
    }

    /// Completes the counts of the checks with the verdict on the [#variant]. Call it once.
    CheckCounts finishCounts(Verdict verdict) {
        verdict.limits().forEach(counts::add);
        if (unmet.isEmpty()
                && (runs.size() < seeds.count()
                        || Status.of(verdict.outcome()) == Status.UNDECIDED)) counts.addUndecided();
        return counts;
    }

    private RuleResult worstRunOf(VariantResults results) {
        RuleResult worst = Collections.max(runs.values(), Comparator.comparing(RuleResult::status));
        List<Limit> limits = results.scenario().criteria().limits();
        for (int i = 0; i < limits.size() && worst.status() != Status.FAILED; i++)
            if (results.verdict().limits().get(i).outcome() == Outcome.VIOLATED)
                return runs.getOrDefault(results.worstSeed(limits.get(i).metric()), worst);
        return worst;
    }

    private Status statusOf(Verdict verdict) {
        if (verdict.outcome() != Outcome.PASSED) return Status.of(verdict.outcome());
        return runs.values().stream()
                .map(RuleResult::status)
                .filter(status -> status != Status.UNDECIDED)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
