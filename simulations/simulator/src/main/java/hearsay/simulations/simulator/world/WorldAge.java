package hearsay.simulations.simulator.world;

/// The time for which a world has run when its scenario starts.
public enum WorldAge {
    /// Each seed draws the phase of every timer, and the age of cached names and of snapshots.
    DRAWN,
    /// The processes have only just started, and all together. A step then meets their timers in
    /// nearly the same phase with every seed.
    YOUNG
}
