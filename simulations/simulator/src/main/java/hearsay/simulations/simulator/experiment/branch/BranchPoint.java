package hearsay.simulations.simulator.experiment.branch;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Faults that are added to a scenario from a moment on.
///
/// @param at the time since the scenario's start
/// @param faults in scenario syntax, such as `crash = 7003, for = 5s`; their times are relative to
///   `at`, which is also the default
public record BranchPoint(Duration at, List<String> faults) {
    /// The source name used in error messages for faults given as text.
    private static final String FAULT_SOURCE_NAME = "--fault";

    public BranchPoint {
        faults = List.copyOf(faults);
    }

    /// @throws InvalidScenarioException if a fault cannot be parsed, or the scenario is not running
    ///   at that moment
    public Scenario applyTo(Scenario scenario) {
        if (at.isNegative() || at.compareTo(scenario.duration()) >= 0)
            throw outside(scenario.duration());
        List<InvalidScenarioException.Problem> errors = new ArrayList<>();
        List<ScheduledFault> extraFaults = new ArrayList<>();
        for (String fault : faults) {
            try {
                extraFaults.add(ScenarioFile.parseFault(fault, FAULT_SOURCE_NAME, scenario, at));
            } catch (InvalidScenarioException e) {
                errors.addAll(e.problems());
            }
        }
        if (!errors.isEmpty()) throw new InvalidScenarioException(errors);
        return scenario.withExtraFaults(extraFaults);
    }

    InvalidScenarioException outside(Duration end) {
        String text =
                "%s is not within the scenario; expected a time from 0 s to before its end at %s"
                        .formatted(
                                Durations.formatExactSeconds(at),
                                Durations.formatExactSeconds(end));
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem("--at", 0, text)));
    }
}
