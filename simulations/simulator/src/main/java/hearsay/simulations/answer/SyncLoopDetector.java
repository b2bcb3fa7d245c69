package hearsay.simulations.answer;
import hearsay.simulations.timeline.Transfers;
import hearsay.simulations.timeline.State;

import hearsay.simulations.check.History;
import hearsay.simulations.check.Operation;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.ByteSizes;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.DataPlan;
import hearsay.simulations.world.FullSyncTime;
import hearsay.simulations.world.WorldPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds a replica that is or was stuck in a full-sync loop, by counting the full syncs that its
/// master caused by dropping it.
final class SyncLoopDetector implements MechanismDetector {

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

    @Override
    public List<Mechanism> mechanisms() {
        return replicas.stream()
                .filter(this::isInLoop)
                .max(Comparator.comparingInt(replica -> dropsOf(replica).size()))
                .map(this::describe)
                .stream()
                .toList();
    }

    /// Describes a drop that caused a full sync, if no replica loops.
    Optional<String> describeSingleDrop() {
        if (!mechanisms().isEmpty()) return Optional.empty();
        return replicas.stream()
                .filter(replica -> !dropsOf(replica).isEmpty())
                .findFirst()
                .map(replica ->
                        "Replica %s needed a full sync: its master dropped it, because %s."
                                .formatted(replica.node(), describe(dropsOf(replica).getLast())));
    }

    private static String describe(State.Drop drop) {
        return drop == State.Drop.BUFFER_OVERFLOW ? "its output buffer overflowed" : "it timed out";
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

    private Mechanism describe(Transfers replica) {
        List<State.Drop> drops = dropsOf(replica);
        boolean isOverflow = drops.getLast() == State.Drop.BUFFER_OVERFLOW;

        return new Mechanism(
                Mechanism.Kind.SYNC_LOOP,
                "Replica %s %s: its master dropped it %s times, %sbecause %s.%s"
                        .formatted(
                                replica.node(),
                                hasRecovered(replica)
                                        ? "was in a full-sync loop until a sync succeeded"
                                        : "is in a full-sync loop",
                                drops.size(),
                                drops.stream().distinct().count() > 1 ? "most recently " : "",
                                describe(drops.getLast()),
                                describeOthers(replica)),
                isOverflow ? describeBufferNeed() : "a higher repl-timeout");
    }

    private String describeOthers(Transfers worst) {
        List<String> others =
                replicas.stream()
                        .filter(this::isInLoop)
                        .map(Transfers::node)
                        .filter(name -> !name.equals(worst.node()))
                        .toList();
        return others.isEmpty() ? "" : " %s looped too.".formatted(Words.list(others));
    }

    private String describeBufferNeed() {
        var data = world.platform().data().orElse(DataPlan.EMPTY);
        if (data.writes() == 0) return "a higher client-output-buffer-limit replica";
        if (outrunsLink(data.writes()))
            return "a link that carries more than the %s of writes a second to each replica"
                    .formatted(ByteSizes.format(data.writes()));
        var time = FullSyncTime.of(world);
        return "a hard and soft client-output-buffer-limit replica above %s, the writes during a sync of up to %s"
                .formatted(
                        ByteSizes.format(data.writes() * (time.toMillis() / 1e3)),
                        Durations.format(time));
    }

    /// The replicas share the bandwidth of their master, whereas a fault limits each path.
    private boolean outrunsLink(double writes) {
        long shared = world.hardware().bandwidth();
        return (shared > 0 && shared <= writes * Math.max(1, world.replicas()))
                || run.injectedFaults().stream()
                        .anyMatch(each ->
                                each.fault() instanceof Fault.Bandwidth(long limit)
                                        && limit <= writes);
    }
}
