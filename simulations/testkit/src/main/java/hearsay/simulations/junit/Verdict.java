package hearsay.simulations.junit;

/// The judgement of an experiment, which the commands give as their exit code.
public enum Verdict {
    PASSED,

    /// The runs did not do what was asked, or their evidence does not decide.
    UNDECIDED,

    /// An invariant was violated, a step failed, or a limit was exceeded.
    VIOLATED
}
