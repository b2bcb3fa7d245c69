package hearsay.simulations.simulator.run.scenario;

import java.util.SortedMap;

/// The change of parameters that a scenario proposes against its failure, to be shown by a second
/// run.
///
/// @param description the change in words, as a sentence fragment
/// @param settings the parameters that change
/// @param scenario the scenario with these parameters
public record Fix(String description, SortedMap<String, String> settings, Scenario scenario) {}
