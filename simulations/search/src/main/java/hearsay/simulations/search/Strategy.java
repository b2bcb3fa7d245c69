package hearsay.simulations.search;

import java.util.Locale;

/// How a search chooses its next run.
enum Strategy {
    /// Branches from the trials that have reached something rare, and draws new ones.
    GUIDED,

    /// Draws each trial from scratch.
    UNGUIDED,

    /// Runs the scenario `random-faults` with one seed after another, for comparison.
    RANDOM_FAULTS;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
