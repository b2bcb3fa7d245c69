package hearsay.simulations.simulator.judge.limit;

/// The result of comparing a reading with a bound, from the best to the worst.
public enum Judgement {
    /// The bound holds for every value that the reading allows.
    HOLDS,

    UNDECIDED,

    /// The bound holds for none of them.
    FAILS
}
