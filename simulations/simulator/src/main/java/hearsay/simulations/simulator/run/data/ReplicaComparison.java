package hearsay.simulations.simulator.run.data;

import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.data.Dataset.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Checks `replicas-equal-master` by reading all data, in any topology and while faults are active.
///
/// A replica is in sync if its link is up, and it has the replication ID and the offset of a
/// master. That includes the replicas of replicas. A write or an expiry can fall between two reads,
/// so a difference counts only if it is still there in the last attempt, and no offset has moved
/// meanwhile.
public final class ReplicaComparison {
    private static final Invariant INVARIANT = Invariants.EQUAL_REPLICAS;
    private static final Map<Kind, Long> COMPARED =
            Map.of(
                    Kind.TYPE,
                    0L,
                    Kind.CONTENT,
                    0L,
                    Kind.KEY_EXPIRY,
                    0L,
                    Kind.COUNT,
                    0L,
                    Kind.FUNCTION,
                    0L);

    /// The pauses between attempts. Their sum exceeds the second for which a master may hold its
    /// stream back after a diskless sync.
    private static final List<Integer> PAUSES_MILLIS = List.of(10, 110, 410, 1010);

    /// @param history the replication ID
    private record Position(boolean isMaster, String history, String offset) {}

    private final ScenarioTestbed testbed;
    private final ScenarioClock clock;
    private final boolean needsAllInSync;

    /// The result of the latest attempt that says something about each replica.
    private final SortedMap<Integer, InvariantResult> results = new TreeMap<>();

    private boolean isOver;

    private ReplicaComparison(
            ScenarioTestbed testbed, ScenarioClock clock, boolean needsAllInSync) {
        this.testbed = testbed;
        this.clock = clock;
        this.needsAllInSync = needsAllInSync;
    }

    /// @param needsAllInSync whether a connected replica that stays out of sync leaves the
    ///   invariant undecided
    public static ReplicaComparison begin(
            ScenarioTestbed testbed, ScenarioClock clock, boolean needsAllInSync) {
        var comparison = new ReplicaComparison(testbed, clock, needsAllInSync);
        comparison.attempt(0);
        return comparison;
    }

    public boolean isOver() {
        return isOver;
    }

    public CheckResults addTo(CheckResults others) {
        return new CheckResults(
                Stream.concat(others.verdicts().stream(), Stream.of(verdict())).toList(),
                others.metrics());
    }

    private InvariantResult verdict() {
        long count =
                results.values().stream()
                        .filter(InvariantResult.Satisfied.class::isInstance)
                        .count();
        return find(InvariantResult.Violated.class)
                .or(() -> find(InvariantResult.Unknown.class))
                .orElse(
                        count == 0
                                ? new InvariantResult.NotExercised(INVARIANT)
                                : new InvariantResult.Satisfied(INVARIANT, count));
    }

    private Optional<InvariantResult> find(Class<? extends InvariantResult> type) {
        return results.values().stream().filter(type::isInstance).findFirst();
    }

    private void attempt(int index) {
        var _ =
                new Attempt()
                        .run()
                        .whenComplete((_, _) -> {
                            isOver =
                                    index == PAUSES_MILLIS.size()
                                            || results.values().stream()
                                                    .allMatch(
                                                            InvariantResult.Satisfied.class
                                                                    ::isInstance);
                            if (!isOver)
                                testbed.at(
                                        testbed.nanos()
                                                + TimeUnit.MILLISECONDS.toNanos(
                                                        PAUSES_MILLIS.get(index)),
                                        () -> attempt(index + 1));
                        });
    }

    /// Returns nothing for a replica without a link.
    private CompletableFuture<Optional<Position>> readPosition(int port) {
        var pipeline = new Pipeline(testbed, port);
        Map<String, String> info = new TreeMap<>();
        pipeline.add(
                List.of("INFO", "replication"),
                reply ->
                        Pipeline.bytesOf(reply)
                                .lines()
                                .map(line -> line.split(":", 2))
                                .forEach(pair -> info.put(pair[0], pair[pair.length - 1])));
        return pipeline.flush()
                .whenComplete((_, _) -> pipeline.close())
                .thenApply(_ -> positionOf(info));
    }

    private static Optional<Position> positionOf(Map<String, String> info) {
        boolean isMaster = "master".equals(info.get("role"));
        if (!isMaster && !"up".equals(info.get("master_link_status"))) return Optional.empty();
        return Optional.of(
                new Position(
                        isMaster,
                        info.getOrDefault("master_replid", ""),
                        info.getOrDefault("master_repl_offset", "")));
    }

    private final class Attempt {
        final SortedMap<Integer, Position> positions = new TreeMap<>();
        final Map<Integer, CompletableFuture<Dataset>> datasets = new TreeMap<>();

        CompletableFuture<Void> run() {
            results.values().removeIf(InvariantResult.Unknown.class::isInstance);
            List<CompletableFuture<?>> reads = new ArrayList<>();
            for (int port : testbed.ports())
                if (testbed.processes().isUp(port)
                        && !testbed.processes().isPaused(port)
                        && !testbed.roles().isSentinel(port))
                    reads.add(
                            orUndecided(
                                    port,
                                    readPosition(port)
                                            .thenAccept(found ->
                                                    found.ifPresent(position ->
                                                            positions.put(port, position)))));
            return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                    .thenCompose(_ -> compareAll());
        }

        private CompletableFuture<Void> compareAll() {
            List<CompletableFuture<?>> comparisons = new ArrayList<>();
            positions.forEach((port, position) -> {
                if (position.isMaster || results.get(port) instanceof InvariantResult.Satisfied)
                    return;
                results.putIfAbsent(port, outOfSync(port));
                var wanted = new Position(true, position.history, position.offset);
                positions.forEach((master, candidate) -> {
                    if (candidate.equals(wanted))
                        comparisons.add(orUndecided(port, compare(port, master)));
                });
            });
            return CompletableFuture.allOf(comparisons.toArray(CompletableFuture<?>[]::new));
        }

        private InvariantResult outOfSync(int port) {
            return needsAllInSync
                    ? new InvariantResult.Unknown(
                            INVARIANT,
                            "%s has not reached the offset of a master. Raise settles."
                                    .formatted(port))
                    : new InvariantResult.NotExercised(INVARIANT);
        }

        private CompletableFuture<Void> compare(int replica, int master) {
            return read(replica)
                    .thenCombine(
                            read(master),
                            (copy, original) -> copy.describeDifferences(original, COMPARED))
                    .thenCompose(differences -> {
                        if (differences.isPresent())
                            return confirm(replica, master, differences.get());
                        results.put(replica, new InvariantResult.Satisfied(INVARIANT, 1));
                        return CompletableFuture.allOf();
                    });
        }

        private CompletableFuture<Void> confirm(int replica, int master, String differences) {
            String text =
                    "%s has the offset of its master %s, but other data:\n%s"
                            .formatted(replica, master, differences);
            return readPosition(master)
                    .thenAccept(now ->
                            results.put(
                                    replica,
                                    now.equals(Optional.ofNullable(positions.get(master)))
                                            ? new InvariantResult.Violated(
                                                    INVARIANT,
                                                    text,
                                                    clock.nanos(testbed.nanos()),
                                                    Integer.toString(replica))
                                            : new InvariantResult.Unknown(
                                                    INVARIANT,
                                                    "%s differs from its master, which was still writing."
                                                            .formatted(replica))));
        }

        private CompletableFuture<Dataset> read(int port) {
            return datasets.computeIfAbsent(port, _ -> DatasetReader.read(testbed, port, ""));
        }

        private CompletableFuture<?> orUndecided(int port, CompletableFuture<Void> task) {
            return task.exceptionallyCompose(failure -> {
                results.put(
                        port,
                        new InvariantResult.Unknown(INVARIANT, DataException.describe(failure)));
                return CompletableFuture.allOf();
            });
        }
    }
}
