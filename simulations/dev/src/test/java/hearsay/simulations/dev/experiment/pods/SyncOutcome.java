package hearsay.simulations.dev.experiment.pods;

/// The result of a full sync under writes. A kill takes precedence over a loop.
enum SyncOutcome {
    SYNCS,
    LOOPS,
    KILLED
}
