package hearsay.simulations.answer;

import hearsay.simulations.check.History;
import hearsay.simulations.check.LostWrites;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.status.Durability;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Finds masters that lost their data in a crash and restarted before a replica took over. Their
/// replicas then copy the empty data set.
final class EmptyRestartDetector {

    /// Minimum number of lost writes for a master to count as having restarted empty, rather than
    /// having lost only its latest write.
    private static final int MIN_LOST_WRITES = 2;

    private record Restart(String node, long crashedNanos, boolean wasFinalHealing) {}

    /// @param wasCopied whether a replica then fetched all its data
    /// @param wasFinalHealing whether the scenario itself had left the master down
    record EmptyRestart(String node, boolean wasCopied, boolean wasFinalHealing) {}

    private EmptyRestartDetector() {}

    /// Returns the masters that restarted empty, and went on as masters.
    static List<EmptyRestart> of(RunResult result) {
        List<Restart> restarts = findRestarts(result.eventLog().entries(), result.shards());
        if (restarts.isEmpty()) return List.of();
        List<Operation> lostWrites = LostWrites.of(result.history());
        var emptiedNodes = new LinkedHashSet<EmptyRestart>();
        for (Restart restart : restarts) {
            if (hasLost(restart, lostWrites) && !hasPersistence(result, restart.node))
                confirm(restart, result.eventLog().entries()).ifPresent(emptiedNodes::add);
        }
        return List.copyOf(emptiedNodes);
    }

    /// Returns whether a master went on after a restart without even the first write that it had
    /// acknowledged, whatever its persistence.
    static boolean hasEmptiedShard(RunResult result) {
        var entries = result.eventLog().entries();
        List<Restart> restarts =
                findRestarts(entries, result.shards()).stream()
                        .filter(restart ->
                                !restart.wasFinalHealing && confirm(restart, entries).isPresent())
                        .toList();
        if (restarts.isEmpty()) return false;
        List<Operation> lost = LostWrites.of(result.history());
        return restarts.stream()
                .anyMatch(restart ->
                        (hasLost(restart, lost)
                                        && !keepsFirstWrite(restart, result.history(), lost))
                                || (hasLostOtherWrites(restart, result.history())
                                        && !hasSaved(restart, result)));
    }

    /// Looks at the writes of workers and of the scenario, which the history lacks.
    private static boolean hasLostOtherWrites(Restart restart, History history) {
        return history.otherWrites().stream()
                        .flatMap(writes -> writes.lost().stream())
                        .filter(write ->
                                write.node().equals(restart.node)
                                        && write.nanos() <= restart.crashedNanos)
                        .count()
                >= MIN_LOST_WRITES;
    }

    private static boolean hasSaved(Restart restart, RunResult result) {
        var saves =
                EnumSet.of(
                        ServerEvent.SAVE_FINISHED,
                        ServerEvent.FINAL_SAVE_STARTED,
                        ServerEvent.FULL_SYNC_LOADED);
        return hasAof(result, restart.node)
                || result.eventLog().entries().stream()
                        .filter(entry ->
                                entry.isFrom(restart.node) && entry.nanos() <= restart.crashedNanos)
                        .anyMatch(entry ->
                                result.clock().nanos(entry.nanos()) >= 0
                                        && saves.contains(entry.serverEvent()));
    }

    private static boolean keepsFirstWrite(Restart restart, History history, List<Operation> lost) {
        Set<Operation> lostWrites = Set.copyOf(lost); // never iterated
        return IntStream.range(0, history.size())
                .mapToObj(history::get)
                .filter(each ->
                        each.isOk() && each.call().writes() && each.node().equals(restart.node))
                .filter(write -> write.completedNanos() <= restart.crashedNanos)
                .findFirst()
                .filter(lostWrites::contains)
                .isEmpty();
    }

    /// Returns whether all lost writes were those of masters that only the final healing emptied.
    static boolean lostOnlyAtFinalHealing(RunResult result, List<EmptyRestart> restarts) {
        if (restarts.isEmpty() || !restarts.stream().allMatch(EmptyRestart::wasFinalHealing))
            return false;
        List<String> nodes = restarts.stream().map(EmptyRestart::node).toList();
        // A master that was replaced once may have discarded writes then.
        return result.shards().failovers().stream().noneMatch(each -> nodes.contains(each.master()))
                && LostWrites.of(result.history()).stream()
                        .allMatch(write -> nodes.contains(write.node()));
    }

    /// Returns whether a master without an AOF went on with less data after a restart. It may have
    /// had an old snapshot.
    static boolean lackedAof(RunResult result) {
        var entries = result.eventLog().entries();
        return findRestarts(entries, result.shards()).stream()
                .filter(restart ->
                        !hasAof(result, restart.node) && confirm(restart, entries).isPresent())
                .anyMatch(restart -> hasLost(restart, LostWrites.of(result.history())));
    }

    private static boolean hasAof(RunResult result, String node) {
        return "yes"
                .equalsIgnoreCase(
                        result.scenario()
                                .world()
                                .directivesOf(Integer.parseInt(node))
                                .get("appendonly"));
    }

    private static boolean hasLost(Restart restart, List<Operation> lostWrites) {
        return lostWrites.stream()
                        .filter(write -> write.node().equals(restart.node))
                        .filter(write -> write.completedNanos() <= restart.crashedNanos)
                        .count()
                >= MIN_LOST_WRITES;
    }

    /// A master that is replaced after all has emptied nobody.
    private static Optional<EmptyRestart> confirm(Restart restart, List<EventLogEntry> entries) {
        for (EventLogEntry entry : entries) {
            if (entry.nanos() < restart.crashedNanos || !entry.isFrom(restart.node)) continue;
            if (entry.serverEvent() == ServerEvent.FULL_SYNC_SERVED)
                return Optional.of(new EmptyRestart(restart.node, true, restart.wasFinalHealing));
            if (entry.is(WorldEvent.BECOMES_REPLICA)) return Optional.empty();
        }
        return Optional.of(new EmptyRestart(restart.node, false, restart.wasFinalHealing));
    }

    private static boolean hasPersistence(RunResult result, String node) {
        return !result.scenario()
                .world()
                .durabilityOf(Integer.parseInt(node))
                .equals(Durability.NONE);
    }

    /// Returns the masters that restarted before they were replaced.
    private static List<Restart> findRestarts(List<EventLogEntry> entries, ShardHistory shards) {
        Map<String, Long> crashTimes = new LinkedHashMap<>();
        List<Restart> restarts = new ArrayList<>();
        for (EventLogEntry entry : entries) {
            String node = entry.source();
            if (NodeStatuses.isExit(entry)) crashTimes.put(node, entry.nanos());
            if (!entry.is(WorldEvent.START) && !entry.is(WorldEvent.RESTART)) continue;
            Long crashTime = crashTimes.remove(node);
            if (crashTime != null && shards.isMasterAt(node, entry.nanos()))
                restarts.add(new Restart(node, crashTime, entry.nanos() >= shards.healedNanos()));
        }
        return restarts;
    }
}
