package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Transfers;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds a replica that is or was stuck in a full-sync loop, by counting the full syncs that its
/// master caused by dropping it.
final class SyncLoopDetector {

    /// One full sync is normal after a start, and another one after a fault.
    private static final int THRESHOLD = 3;

    private final RunResult run;
    private final WorldPlan world;
    private final List<Transfers> replicas;

    /// The time of the clients' last request. A later sync succeeds only because the load is gone.
    private final long loadEndNanos;

    SyncLoopDetector(RunResult run) {
        this.run = run;
        replicas = Transfers.of(run.service().whole());
        world = run.scenario().world();
        History history = run.history();
        loadEndNanos =
                IntStream.range(0, history.size())
                        .filter(i -> history.client(i) != Operation.READ_BACK)
                        .mapToLong(history::invokedNanos)
                        .max()
                        .orElse(Long.MAX_VALUE);
    }

    Optional<Alarm> find() {
        List<Transfers> looping = replicas.stream().filter(this::isInLoop).toList();
        return looping.stream()
                .max(Comparator.comparingInt(replica -> dropsOf(replica).size()))
                .map(worst ->
                        new Alarm.SyncLoop(
                                worst.node(),
                                dropsOf(worst),
                                hasRecovered(worst),
                                looping.stream()
                                        .filter(other -> other != worst)
                                        .map(Transfers::node)
                                        .toList(),
                                outrunsLink()));
    }

    /// Returns a drop that caused a full sync, if no replica loops.
    Optional<State.Dropped> findSingleDrop() {
        return replicas.stream()
                .filter(replica -> !dropsOf(replica).isEmpty())
                .findFirst()
                .filter(_ -> find().isEmpty())
                .map(replica -> new State.Dropped(replica.node(), dropsOf(replica).getLast()));
    }

    private static List<State.Drop> dropsOf(Transfers replica) {
        return replica.fullSyncs().stream().flatMap(sync -> sync.cause().stream()).toList();
    }

    /// Large syncs are slow, so a run may end during the attempt that would reach the threshold.
    private boolean isInLoop(Transfers replica) {
        return dropsOf(replica).size() + (hasRecovered(replica) ? 0 : 1) >= THRESHOLD;
    }

    private boolean hasRecovered(Transfers replica) {
        return replica.recoveredNanos() < loadEndNanos;
    }

    /// The replicas share the bandwidth of their master, whereas a fault limits each path.
    private boolean outrunsLink() {
        double writes = world.platform().data().orElse(DataPlan.EMPTY).writes();
        long shared = world.hardware().bandwidth();
        return (shared > 0 && shared <= writes * Math.max(1, world.replicas()))
                || run.injectedFaults().stream()
                        .anyMatch(each ->
                                each.fault() instanceof Fault.Bandwidth(long limit)
                                        && limit <= writes);
    }
}
