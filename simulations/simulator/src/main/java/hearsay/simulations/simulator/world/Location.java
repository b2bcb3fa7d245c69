package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.TargetSelector;

/// The machine and zone of a process.
///
/// @param machine the machine's name; a power cut kills all its processes
/// @param zone the machine's zone; empty if there are no zones
public record Location(String machine, String zone) {

    public String name(TargetSelector.Area area) {
        return switch (area) {
            case MACHINE -> machine;
            case ZONE -> zone;
        };
    }
}
