package hearsay.simulations.search;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The sorts of steps and the [DataDirectives] that a run needs for its symptom. It stands for the
/// cause, which a search cannot see: two causes of one symptom usually need different steps.
///
/// @param actions sorted values of [Step#actions], and directives
record Trigger(List<String> actions) {

    static Trigger of(Trial trial) {
        return new Trigger(
                Stream.concat(
                                trial.steps().stream().flatMap(Step::actions),
                                DataDirectives.of(trial.setting()).stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// Returns a trial without the sorts of steps that its symptom does not need. A sort may be
    /// needed only as long as another one is there, so the passes repeat until one removes nothing.
    static Trial reduce(Trial trial, Predicate<Trial> hasSymptom) {
        Trial reduced = trial;
        for (String action : of(trial).actions()) {
            Trial candidate = without(action, reduced);
            if (hasSymptom.test(candidate)) reduced = candidate;
        }
        return reduced.equals(trial) ? trial : reduce(reduced, hasSymptom);
    }

    private static Trial without(String action, Trial trial) {
        Setting setting = trial.setting();
        return new Trial(
                setting.withDirectives(
                        setting.directives().stream()
                                .filter(line -> !line.equals(action))
                                .toList()),
                trial.steps().stream().flatMap(step -> step.without(action).stream()).toList(),
                trial.seed());
    }

    /// Tests whether this trigger suffices for a run that has another. Such a run may keep a step
    /// only because its removal would change the timing, but it needs a held message for its order.
    boolean explains(Trigger other) {
        return other.actions.containsAll(actions) && holdsMessages() == other.holdsMessages();
    }

    private boolean holdsMessages() {
        return actions.stream()
                .anyMatch(action -> action.startsWith(StepKind.HOLD_MESSAGE.action()));
    }

    @Override
    public String toString() {
        return actions.isEmpty() ? "no step" : String.join(" + ", actions);
    }
}
