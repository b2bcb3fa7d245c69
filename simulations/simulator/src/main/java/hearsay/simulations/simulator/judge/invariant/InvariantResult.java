package hearsay.simulations.simulator.judge.invariant;

/// The result of checking an invariant on a run.
public sealed interface InvariantResult {

    Invariant invariant();

    /// Returns whether the invariant was violated, or could not be decided.
    default boolean isFailure() {
        return this instanceof Violated || this instanceof Unknown;
    }

    /// Returns the result in a word or two, as reports and JSON have it.
    default String label() {
        return switch (this) {
            case Satisfied _ -> "held";
            case Violated _ -> "violated";
            case Unknown _ -> "undecided";
            case NotExercised _ -> "not exercised";
            case NotObservable _ -> "not observable";
        };
    }

    /// @param evidence how many things the check has examined; at least 1
    record Satisfied(Invariant invariant, long evidence) implements InvariantResult {}

    /// @param text describes the violation; may span several lines
    /// @param nanos the time of the first violation, since the scenario's start
    /// @param subject the affected node, client or key
    record Violated(Invariant invariant, String text, long nanos, String subject)
            implements InvariantResult {}

    /// The checker could not decide.
    ///
    /// @param reason what stopped the checker
    record Unknown(Invariant invariant, String reason) implements InvariantResult {}

    /// Nothing happened that the invariant is about.
    record NotExercised(Invariant invariant) implements InvariantResult {}

    /// The run did not show what the check needs.
    ///
    /// @param inEveryRun whether the runtime never shows what the invariant needs
    record NotObservable(Invariant invariant, String reason, boolean inEveryRun)
            implements InvariantResult {
        public NotObservable(Invariant invariant, String reason) {
            this(invariant, reason, false);
        }
    }
}
