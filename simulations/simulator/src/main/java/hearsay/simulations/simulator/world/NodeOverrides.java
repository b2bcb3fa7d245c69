package hearsay.simulations.simulator.world;

import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// Settings for a single node.
///
/// @param machine the node's machine; empty to let the [Layout] choose
/// @param zone the machine's zone; empty to let the layout choose
/// @param directives the node's redis.conf directives, in addition to the common ones
/// @param server the name or path of the node's own real server
/// @param memory the node's own memory limit in bytes
/// @param capacity the values that replace those of the world's capacity
public record NodeOverrides(
        String machine,
        String zone,
        SortedMap<String, String> directives,
        Optional<String> server,
        OptionalLong memory,
        CapacityPlan capacity) {

    public static final String VERSION_DIRECTIVE = "hearsay-version";

    public static final NodeOverrides NONE = new NodeOverrides("", "", new TreeMap<>());

    public NodeOverrides {
        directives = Collections.unmodifiableSortedMap(new TreeMap<>(directives));
    }

    public NodeOverrides(String machine, String zone, SortedMap<String, String> directives) {
        this(machine, zone, directives, Optional.empty(), OptionalLong.empty(), CapacityPlan.NONE);
    }

    NodeOverrides withCapacityTimes(double factor) {
        return new NodeOverrides(machine, zone, directives, server, memory, capacity.times(factor));
    }

    /// Returns the node's own version. Such a node is modelled, whatever the others run.
    public Optional<String> version() {
        return Optional.ofNullable(directives.get(VERSION_DIRECTIVE));
    }

    /// Returns whether the node has its own version or server.
    public boolean choosesServer() {
        return server.isPresent() || version().isPresent();
    }
}
