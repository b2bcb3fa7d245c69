package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
        List<Restart> restarts = findRestarts(result);
        if (restarts.isEmpty()) return List.of();
        List<Operation> lostWrites = LostWrites.of(result.history());
        var emptiedNodes = new LinkedHashSet<EmptyRestart>();
        for (Restart restart : restarts) {
            if (hasLost(restart, lostWrites) && !hasPersistence(result, restart.node))
                confirm(restart, result).ifPresent(emptiedNodes::add);
        }
        return List.copyOf(emptiedNodes);
    }

    /// Returns whether a master went on after a restart without even the first write that it had
    /// acknowledged, whatever its persistence.
    static boolean hasEmptiedShard(RunResult result) {
        List<Restart> restarts =
                findRestarts(result).stream()
                        .filter(restart ->
                                !restart.wasFinalHealing && confirm(restart, result).isPresent())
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
        long start = result.shards().startNanos();
        return hasAof(result, restart.node)
                || Stream.of(State.Saved.class, State.FullySynced.class)
                        .anyMatch(type ->
                                result.service().whole().next(start, restart.node, type)
                                        <= restart.crashedNanos);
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
        return findRestarts(result).stream()
                .filter(restart ->
                        !hasAof(result, restart.node) && confirm(restart, result).isPresent())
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
    private static Optional<EmptyRestart> confirm(Restart restart, RunResult result) {
        Timeline timeline = result.service().whole();
        long demotedNanos = timeline.next(restart.crashedNanos, restart.node, State.Replica.class);
        boolean wasCopied =
                timeline.all(State.FullySynced.class).stream()
                        .anyMatch(sync ->
                                sync.state().peer().equals(restart.node)
                                        && sync.beganIn(restart.crashedNanos, demotedNanos));
        return wasCopied || demotedNanos == Span.OPEN
                ? Optional.of(new EmptyRestart(restart.node, wasCopied, restart.wasFinalHealing))
                : Optional.empty();
    }

    private static boolean hasPersistence(RunResult result, String node) {
        return !result.scenario()
                .world()
                .durabilityOf(Integer.parseInt(node))
                .equals(Durability.NONE);
    }

    /// Returns the masters that restarted before they were replaced.
    private static List<Restart> findRestarts(RunResult result) {
        ShardHistory shards = result.shards();
        return result.service().whole().all(State.Down.class).stream()
                .filter(down -> shards.isMasterAt(down.subject(), down.untilNanos()))
                .map(down ->
                        new Restart(
                                down.subject(),
                                down.fromNanos(),
                                down.untilNanos() >= shards.healedNanos()))
                .toList();
    }
}
