package hearsay.simulations.simulator.command.specification;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.output.page.StepsData;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.step.KnownFailure;
import hearsay.simulations.simulator.run.step.NodeFilter;
import hearsay.simulations.simulator.run.step.OccurrencePattern;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of one test on one server.
///
/// @param seed that of the run that the detail describes
/// @param diagram the packed page data of that run, if it was asked for
public record RuleResult(Status status, long seed, String detail, Optional<String> diagram) {

    /// The status of a test, in ascending priority. The seed with the highest status is reported.
    public enum Status {
        PASSED,

        /// The test is marked as failing on this release, but has passed.
        PASSED_DESPITE_MARK,
        /// The test requires another server, so it has not run. Or it never consulted the user's
        /// rules, so it says nothing about them.
        NOT_APPLICABLE,
        KNOWN_DIFFERENCE,
        KNOWN_BUG,
        UNDECIDED,
        FAILED;

        static Status of(Outcome outcome) {
            return switch (outcome) {
                case PASSED -> PASSED;
                case UNDECIDED -> UNDECIDED;
                case VIOLATED -> FAILED;
            };
        }

        public boolean isKnownFailure() {
            return this == KNOWN_DIFFERENCE || this == KNOWN_BUG;
        }

        public String label() {
            return ScenarioSection.keyword(this).replace('-', ' ');
        }
    }

    RuleResult(Status status, long seed, String detail) {
        this(status, seed, detail, Optional.empty());
    }

    /// Describes one run. A mark excuses only the failure of its step, and no invariant.
    static RuleResult of(RunResult run, Verdict verdict, Release release) {
        Function<Step, Optional<KnownFailure>> markOf =
                step ->
                        step.knownFailure()
                                .filter(mark ->
                                        mark.appliesTo(ownRelease(step, run).orElse(release)));
        var known =
                run.steps()
                        .failure()
                        .filter(failure -> failure.status() == StepReport.Status.FAILED)
                        .map(StepReport.Result::step)
                        .flatMap(markOf);
        if (known.isPresent() && verdict.failures().size() == 1)
            return new RuleResult(
                    known.get().isBug() ? Status.KNOWN_BUG : Status.KNOWN_DIFFERENCE,
                    run.seed(),
                    known.get().explanation());
        if (verdict.outcome() != Outcome.PASSED) {
            var failures =
                    verdict.failures().stream()
                            // A crash explains the other failures.
                            .sorted(
                                    Comparator.comparing(failure ->
                                            !failure.invariant()
                                                    .equals(Invariants.NO_SERVER_CRASH)))
                            .map(RuleResult::describe)
                            .map(run.eventLog().names()::replaceIds);
            return new RuleResult(
                    Status.of(verdict.outcome()),
                    run.seed(),
                    Stream.concat(failures, verdict.gaps().stream())
                            .collect(Collectors.joining("\n")));
        }
        return run.steps().results().stream()
                .flatMap(each -> markOf.apply(each.step()).stream())
                .findFirst()
                .map(mark ->
                        new RuleResult(Status.PASSED_DESPITE_MARK, run.seed(), mark.describe()))
                .orElseGet(() -> new RuleResult(Status.PASSED, run.seed(), ""));
    }

    /// Returns the release of the step's node, if the step names one that has its own.
    private static Optional<Release> ownRelease(Step step, RunResult run) {
        NodeFilter nodes =
                step.action() instanceof Step.Send send
                        ? send.nodes()
                        : step.pattern().map(OccurrencePattern::nodes).orElse(NodeFilter.ANY);
        if (nodes.isNegated() || !(nodes.target() instanceof TargetSelector.Port(int port)))
            return Optional.empty();
        NodeOverrides own = run.scenario().world().overridesOf(port);
        return own.server()
                .flatMap(ServerOption::find)
                .map(ServerProgram::release)
                .or(() -> own.version().flatMap(ServerVersion::fromId).map(ServerVersion::release));
    }

    private static String describe(InvariantResult failure) {
        String text =
                failure instanceof InvariantResult.Violated violated
                        ? violated.text()
                        : ((InvariantResult.Unknown) failure).reason();
        return failure.invariant().equals(Invariants.STEPS)
                ? text
                : "The invariant %s is %s: %s"
                        .formatted(failure.invariant(), failure.label(), text);
    }

    RuleResult withDiagramOf(RunResult run) {
        return new RuleResult(status, seed, detail, Optional.of(StepsData.packed(run)));
    }
}
