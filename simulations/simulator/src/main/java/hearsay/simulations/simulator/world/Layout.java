package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Latency;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The placement of a world's processes on machines and zones.
///
/// Like an operator, it keeps copies of the same data on different machines and in different zones
/// where possible, and spreads processes evenly. Three masters with a replica each on three
/// machines:
///
/// ```
/// machine 1        machine 2        machine 3
/// 7000 master A    7001 master B    7002 master C
/// 7005 replica C   7003 replica A   7004 replica B
/// ```
///
/// @param machines the number of machines, named 1, 2, 3; 0 for one machine per process
/// @param zones the zone names; empty if all machines are in one place
/// @param betweenZones the packet latency between nodes in different zones; empty for the same as
///   within a zone
/// @param sentinels the places of the first Sentinels; an empty name lets the layout choose
public record Layout(
        int machines,
        List<String> zones,
        Optional<Latency> betweenZones,
        List<Location> sentinels) {

    /// Each process has a machine of its own, and there are no zones.
    public static final Layout NONE = new Layout(0, List.of(), Optional.empty());

    private static final long SHARED_MACHINE_COST = 1L << 40;
    private static final long SHARED_ZONE_COST = 1L << 20;

    private static final int MAX_MACHINES = 1_000_000;

    public Layout {
        if (machines < 0) throw new IllegalArgumentException("machines cannot be negative");
        ArgumentChecks.requireAtMost("machines", machines, MAX_MACHINES);
        zones = List.copyOf(zones);
        sentinels = List.copyOf(sentinels);
        if (new HashSet<>(zones).size() < zones.size())
            throw new IllegalArgumentException("two zones have the same name");
        if (machines > 0 && machines < zones.size())
            throw new IllegalArgumentException(
                    "%s zones need %s machines at least, not %s"
                            .formatted(zones.size(), zones.size(), machines));
        if (betweenZones.isPresent() && zones.size() < 2)
            throw new IllegalArgumentException(
                    "a latency between zones needs two zones, as in zones = 2");
    }

    public Layout(int machines, List<String> zones, Optional<Latency> betweenZones) {
        this(machines, zones, betweenZones, List.of());
    }

    /// @param shards the shard number of each process
    /// @param overrides the stated places of the first processes
    List<Location> of(List<Integer> shards, List<Location> overrides) {
        List<Location> locations = of(shards);
        Map<String, String> zoneByMachine = new HashMap<>();
        for (int i = 0; i < overrides.size(); i++) {
            String machine = overrides.get(i).machine();
            String zone = overrides.get(i).zone();
            if (machine.isEmpty()) machine = locations.get(i).machine();
            if (zone.isEmpty()) zone = zoneByMachine.getOrDefault(machine, locations.get(i).zone());
            else if (zones.isEmpty())
                throw new IllegalArgumentException(
                        "there is no zone '%s'; name the zones first, as in world { zones = a b }"
                                .formatted(zone));
            else if (!zones.contains(zone))
                throw new IllegalArgumentException(
                        "there is no zone '%s'; the zones are %s"
                                .formatted(zone, String.join(", ", zones)));
            String other = zoneByMachine.putIfAbsent(machine, zone);
            if (other != null && !other.equals(zone))
                throw new IllegalArgumentException(
                        "machine %s cannot be in zone %s and in zone %s"
                                .formatted(machine, other, zone));
            locations.set(i, new Location(machine, zone));
        }
        return locations;
    }

    private List<Location> of(List<Integer> shards) {
        List<Location> locations = new ArrayList<>();
        if (machines > 0) {
            for (int machine : distribute(shards, machines))
                locations.add(new Location(machineName(machine), zoneOf(machine)));
        } else {
            for (int zone : distribute(shards, Math.max(1, zones.size())))
                locations.add(new Location(machineName(locations.size()), zoneOf(zone)));
        }
        return locations;
    }

    private static String machineName(int machine) {
        return Integer.toString(machine + 1);
    }

    private String zoneOf(int machine) {
        return zones.isEmpty() ? "" : zones.get(machine % zones.size());
    }

    /// Assigns each process to the lowest-cost machine or zone, breaking ties round-robin.
    private List<Integer> distribute(List<Integer> shards, int binCount) {
        Map<Integer, List<Integer>> copies = new HashMap<>();
        var load = new int[binCount];
        List<Integer> assignments = new ArrayList<>();
        int last = binCount - 1;
        for (int shard : shards) {
            var replicaBins = copies.computeIfAbsent(shard, _ -> new ArrayList<>());
            int best = last;
            long minCost = Long.MAX_VALUE;
            for (int step = 1; step <= binCount; step++) {
                int bin = (last + step) % binCount;
                long cost = load[bin] + colocationCost(bin, replicaBins);
                if (cost >= minCost) continue;
                best = bin;
                minCost = cost;
            }
            load[best]++;
            replicaBins.add(best);
            assignments.add(best);
            last = best;
        }
        return assignments;
    }

    private long colocationCost(int bin, List<Integer> copies) {
        long cost = 0;
        for (int other : copies) {
            if (other == bin) cost += SHARED_MACHINE_COST;
            if (zoneOf(other).equals(zoneOf(bin))) cost += SHARED_ZONE_COST;
        }
        return cost;
    }
}
