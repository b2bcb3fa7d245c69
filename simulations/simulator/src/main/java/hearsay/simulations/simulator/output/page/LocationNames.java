package hearsay.simulations.simulator.output.page;

import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Formats the locations of a scenario's nodes for the page: `zone b, machine db1`.
final class LocationNames {

    private LocationNames() {}

    /// Returns the locations by node name; empty for a world with neither zones nor shared
    /// machines.
    static Map<String, String> of(WorldPlan world) {
        boolean hasMachines =
                world.layout().machines() > 0
                        || world.observedNodes().stream()
                                .anyMatch(node -> !node.overrides().machine().isEmpty());
        Map<String, String> names = new TreeMap<>();
        world.locations()
                .forEach((port, location) -> {
                    String name = format(location, hasMachines);
                    if (!name.isEmpty()) names.put(Integer.toString(port), name);
                });
        return names;
    }

    private static String format(Location location, boolean hasMachines) {
        List<String> parts = new ArrayList<>();
        if (!location.zone().isEmpty()) parts.add("zone " + location.zone());
        if (hasMachines) parts.add("machine " + location.machine());
        return String.join(", ", parts);
    }
}
