package hearsay.simulations.claims.claim;

import hearsay.simulations.simulator.judge.limit.Bound;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// A single test of a claim. A claim that holds on a condition has one trial with the condition and
/// one without.
///
/// @param name distinguishes the trial from the claim's other trials; empty if it is the only one
/// @param subject the scenario or measurement to run
/// @param bound the limit that the claim puts on a metric
record Trial(String name, Subject subject, Bound bound) {

    /// The scenario or measurement that a trial runs.
    sealed interface Subject {}

    /// A scenario run in virtual time.
    ///
    /// @param name the scenario's name in the catalogue; empty for the scenario in the claim's own
    ///   file
    /// @param settings values for the scenario's parameters
    record Simulated(String name, SortedMap<String, String> settings) implements Subject {
        Simulated {
            settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        }
    }

    /// A measurement of real processes, both Hearsay and redis-server.
    ///
    /// @param measurement the measurement's name; see
    ///   [hearsay.simulations.claims.measure.Measurements]
    record Measured(String measurement) implements Subject {}
}
