package hearsay.simulations.answer;

import hearsay.simulations.check.LostWrites;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Finds masters that lost their data in a crash and restarted before a replica took over. Their
/// replicas then copy the empty data set.
final class EmptyRestartDetector {

    /// Minimum number of lost writes for a master to count as having restarted empty, rather than
    /// having lost only its latest write.
    private static final int MIN_LOST_WRITES = 2;

    private record Restart(String node, long crashedNanos) {}

    private EmptyRestartDetector() {}

    /// Returns the sorted names of the masters that restarted empty.
    static List<String> of(RunResult result) {
        List<Restart> restarts = findRestarts(result.eventLog().entries());
        if (restarts.isEmpty()) return List.of();
        List<Operation> lostWrites = LostWrites.of(result.history());
        var emptiedNodes = new TreeSet<String>();
        for (Restart restart : restarts) {
            long count =
                    lostWrites.stream()
                            .filter(write -> write.node().equals(restart.node))
                            .filter(write -> write.completedNanos() <= restart.crashedNanos)
                            .limit(MIN_LOST_WRITES)
                            .count();
            if (count == MIN_LOST_WRITES && !hasPersistence(result, restart.node))
                emptiedNodes.add(restart.node);
        }
        return List.copyOf(emptiedNodes);
    }

    private static boolean hasPersistence(RunResult result, String node) {
        var directives = result.scenario().world().directivesOf(Integer.parseInt(node));
        return directives.getOrDefault("appendonly", "no").equals("yes")
                || !directives.getOrDefault("save", "").isBlank();
    }

    /// Returns the masters that restarted before any replica was elected after their crash.
    private static List<Restart> findRestarts(List<EventLogEntry> entries) {
        var masters = new TreeSet<String>();
        Map<String, Long> crashTimes = new LinkedHashMap<>();
        List<Restart> restarts = new ArrayList<>();
        for (EventLogEntry entry : entries) {
            String node = entry.source();
            switch (entry.type()) {
                case WorldEvent.BECOMES_MASTER -> {
                    // A managed service promotes a replica some time before it moves the address.
                    if (masters.add(node) && entry.isPromotion()) crashTimes.clear();
                }
                case WorldEvent.BECOMES_REPLICA -> masters.remove(node);
                case WorldEvent.CRASH, WorldEvent.POWER_CUT, WorldEvent.EXITED -> {
                    if (masters.contains(node)) crashTimes.put(node, entry.nanos());
                }
                case WorldEvent.START, WorldEvent.RESTART -> {
                    Long crashTime = crashTimes.remove(node);
                    if (crashTime != null) restarts.add(new Restart(node, crashTime));
                }
                case EventNames.ELECTED, SentinelMilestoneEvent.SEES_PROMOTION ->
                        crashTimes.clear();
                default -> {}
            }
        }
        return restarts;
    }
}
