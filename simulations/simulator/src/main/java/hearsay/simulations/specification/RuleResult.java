package hearsay.simulations.specification;

import hearsay.gossip.version.Release;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.page.StepsData;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.step.KnownFailure;
import hearsay.simulations.step.Step;
import hearsay.simulations.step.StepReport;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of one test on one server.
///
/// @param diagram the page data of the run, if there was one
record RuleResult(Status status, long seed, String detail, Optional<JsonObject> diagram) {

    /// Of several seeds, the one with the last of these is reported.
    enum Status {
        PASSED,
        /// The test is marked as failing on this release, but has passed.
        PASSED_DESPITE_MARK,
        KNOWN_DIFFERENCE,
        KNOWN_BUG,
        CANNOT_TELL,
        FAILED;

        String label() {
            return ScenarioSection.keyword(this).replace('-', ' ');
        }
    }

    /// A mark excuses only a failure of the step that has it.
    static RuleResult of(RunResult run, Release release, boolean needsDiagram) {
        Function<Step, Optional<KnownFailure>> markOf =
                step -> step.knownFailure().filter(mark -> mark.appliesTo(release));
        BiFunction<Status, String, RuleResult> result =
                (status, detail) ->
                        new RuleResult(
                                status,
                                run.seed(),
                                detail,
                                needsDiagram ? Optional.of(StepsData.of(run)) : Optional.empty());
        var known =
                run.steps()
                        .failure()
                        .filter(failure -> failure.status() == StepReport.Status.FAILED)
                        .map(StepReport.Result::step)
                        .flatMap(markOf);
        List<InvariantResult> failures =
                run.verdicts().stream().filter(InvariantResult::isFailure).toList();
        if (known.isPresent() && (known.get().isBug() || failures.size() == 1))
            return result.apply(
                    known.get().isBug() ? Status.KNOWN_BUG : Status.KNOWN_DIFFERENCE,
                    known.get().reason());
        Outcome outcome = Verdict.of(failures, run.coverageGaps()).outcome();
        if (outcome != Outcome.PASSED)
            return result.apply(
                    outcome == Outcome.VIOLATED ? Status.FAILED : Status.CANNOT_TELL,
                    Stream.concat(
                                    failures.stream()
                                            .map(RuleResult::describe)
                                            .map(run.eventLog().names()::replaceIds),
                                    run.coverageGaps().stream())
                            .collect(Collectors.joining("\n")));
        return run.steps().results().stream()
                .flatMap(each -> markOf.apply(each.step()).stream())
                .findFirst()
                .map(mark -> result.apply(Status.PASSED_DESPITE_MARK, mark.describe()))
                .orElseGet(() -> result.apply(Status.PASSED, ""));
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

    /// Returns the worst result of several seeds, and says so if they disagree.
    static RuleResult worstOf(List<RuleResult> results) {
        RuleResult worst =
                Collections.max(
                        results,
                        Comparator.comparing(RuleResult::status)
                                .thenComparing(RuleResult::seed, Comparator.reverseOrder()));
        long count = results.stream().filter(each -> each.status == worst.status).count();
        return count == results.size()
                ? worst
                : new RuleResult(
                        worst.status,
                        worst.seed,
                        "Only in %s of %s seeds.\n%s"
                                .formatted(count, results.size(), worst.detail),
                        worst.diagram);
    }
}
