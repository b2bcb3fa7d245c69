package hearsay.simulations.dev.experiment.pods;

import java.util.OptionalLong;
import java.util.function.Function;

/// A disruption of a StatefulSet, and what is compared between real and simulated runs of it.
///
/// @param isFixed true for the second variant of a failure mode, with the setting that fixes it
/// @param seconds the length of the observation
/// @param outcome describes the result; the texts of two runs must be equal
/// @param milestone completes "the time until"
/// @param time the milliseconds from the disruption until the milestone; empty if it is not reached
record FailureMode(
        String name,
        boolean isFixed,
        PodSpec spec,
        Disruption disruption,
        int seconds,
        Function<Timeline, String> outcome,
        String milestone,
        Function<Timeline, OptionalLong> time) {

    String title() {
        return isFixed ? name + ", fixed" : name;
    }
}
