package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.Comparator;

/// Chooses the period whose routine messages a page shows. It begins shortly before the first
/// fault.
final class RoutinePeriod {
    /// The heartbeats grow with the square of the nodes, so the lead shrinks with their number.
    private static final Duration LEAD_OF_ONE_NODE = Duration.ofSeconds(60);

    private RoutinePeriod() {}

    /// Returns its start in the scenario's time, which may be negative.
    static Duration startOf(Scenario scenario) {
        return scenario.faults().stream()
                .map(fault -> earliest(fault.when()))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .minus(LEAD_OF_ONE_NODE.dividedBy(scenario.world().nodeCount()));
    }

    private static Duration earliest(When when) {
        return switch (when) {
            case When.At at -> at.time();
            case When.Every every -> every.from();
            case When.Between between -> between.from();
            case When.On on -> on.from();
        };
    }
}
