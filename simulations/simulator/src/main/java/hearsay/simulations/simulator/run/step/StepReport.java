package hearsay.simulations.simulator.run.step;

import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The results of a run's steps.
///
/// @param results one for each step, with groups flattened
/// @param trace the messages and events for a sequence diagram
/// @param doubts the faults without effect, and the pending commands that were rejected
public record StepReport(List<Result> results, List<Occurrence> trace, List<Doubt> doubts) {

    public static final StepReport NONE = new StepReport(List.of(), List.of(), List.of());

    public enum Status {
        PASSED,
        FAILED,
        /// The step's subject could not be observed.
        UNDECIDED,
        NOT_REACHED
    }

    /// @param nanos when a fault or a command was applied, or when another step ended
    /// @param detail what has matched, or what came instead
    public record Result(Step step, Status status, long nanos, String detail) {

        public String describe() {
            return "line %s: %s\n%s".formatted(step.line(), StepFormatter.summary(step), detail);
        }
    }

    /// Returns the step that has ended the run early.
    public Optional<Result> failure() {
        return results.stream()
                .filter(result ->
                        result.status == Status.FAILED || result.status == Status.UNDECIDED)
                .findFirst();
    }

    /// Returns the results of the invariants, preceded by the verdict on the steps if there are
    /// any.
    public CheckResults addTo(CheckResults others, ScenarioClock clock) {
        if (results.isEmpty()) return others;
        return new CheckResults(
                Stream.concat(Stream.of(verdict(clock)), others.verdicts().stream()).toList(),
                others.metrics());
    }

    private InvariantResult verdict(ScenarioClock clock) {
        var failure = failure().orElse(null);
        long checkCount = results.stream().filter(result -> result.step.isCheck()).count();
        if (failure == null)
            return checkCount == 0
                    ? new InvariantResult.NotExercised(Invariants.STEPS)
                    : new InvariantResult.Satisfied(Invariants.STEPS, checkCount);
        if (failure.status == Status.UNDECIDED)
            return new InvariantResult.Unknown(Invariants.STEPS, failure.describe());
        return new InvariantResult.Violated(
                Invariants.STEPS,
                failure.describe()
                        + failure.step
                                .knownFailure()
                                .map(known -> "\n" + known.describe())
                                .orElse(""),
                clock.nanos(failure.nanos),
                "line " + failure.step.line());
    }
}
