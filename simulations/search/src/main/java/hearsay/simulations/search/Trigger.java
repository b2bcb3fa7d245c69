package hearsay.simulations.search;

import java.util.List;
import java.util.function.Predicate;

/// The sorts of steps that a run needs for its symptom. It stands for the cause, which a search
/// cannot see: two causes of one symptom usually need different steps.
///
/// @param actions sorted values of [StepKind#action]
record Trigger(List<String> actions) {

    static Trigger of(Trial trial) {
        return new Trigger(
                trial.steps().stream()
                        .map(step -> step.kind().action())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// Returns a trial without the sorts of steps that its symptom does not need. A sort may be
    /// needed only as long as another one is there, so the passes repeat until one removes nothing.
    static Trial reduce(Trial trial, Predicate<Trial> hasSymptom) {
        Trial reduced = trial;
        for (String action : of(trial).actions()) {
            var candidate =
                    new Trial(
                            reduced.setting(),
                            reduced.steps().stream()
                                    .filter(step -> !step.kind().action().equals(action))
                                    .toList(),
                            reduced.seed());
            if (hasSymptom.test(candidate)) reduced = candidate;
        }
        return reduced.equals(trial) ? trial : reduce(reduced, hasSymptom);
    }

    /// Tests whether this trigger suffices for a run that has another. Such a run may keep a step
    /// only because its removal would change the timing.
    boolean explains(Trigger other) {
        return other.actions.containsAll(actions);
    }

    @Override
    public String toString() {
        return actions.isEmpty() ? "no step" : String.join(" + ", actions);
    }
}
