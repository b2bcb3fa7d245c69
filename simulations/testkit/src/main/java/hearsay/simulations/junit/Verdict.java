package hearsay.simulations.junit;

/// The judgement of an experiment, which the commands give as their exit code.
public enum Verdict {
    PASSED,

    /// An invariant or a limit could not be decided.
    UNDECIDED,

    /// The runs lacked something that the scenario set out to try.
    INCONCLUSIVE,

    /// An invariant was violated, a step failed, or a limit was exceeded.
    VIOLATED
}
