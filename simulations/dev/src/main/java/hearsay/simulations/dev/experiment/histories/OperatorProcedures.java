package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Generates the procedures by which operators change a cluster's membership. Each is a short
/// sequence of steps, and [RandomSteps] may put faults between them.
final class OperatorProcedures {

    private final RandomGenerator rng;
    private final ShardModel shards;
    private final List<TargetProcess> running;
    private final List<TargetProcess> killed;

    OperatorProcedures(
            RandomGenerator rng,
            ShardModel shards,
            List<TargetProcess> running,
            List<TargetProcess> killed) {
        this.rng = rng;
        this.shards = shards;
        this.running = running;
        this.killed = killed;
    }

    List<Step> next() {
        TargetProcess node = pick(_ -> true);
        TargetProcess replica = pick(shards::isReplica);
        return switch (rng.nextInt(12)) {
            case 0, 1 -> List.of(new Step.Replicate(replica, masterOfAnotherShard(replica)));
            case 2, 3 -> List.of(new Step.RepeatFailover(replica, 2 + rng.nextInt(3)));
            case 4, 5 -> {
                TargetProcess lost = killed.isEmpty() ? node : killed.getFirst();
                yield rejoin(new Step.Wipe(lost), lost);
            }
            case 6, 7 -> rejoin(new Step.ResetNode(node, rng.nextBoolean()), node);
            case 8 -> forget(killed.isEmpty() ? node : killed.getFirst());
            case 9, 10 -> drain(shards.masterOf(node));
            default -> createEmptyShard(replica);
        };
    }

    /// Brings a node back after it has lost its view of the cluster.
    private List<Step> rejoin(Step loss, TargetProcess node) {
        List<Step> steps = new ArrayList<>(List.of(loss));
        if (rng.nextBoolean()) steps.add(new Step.Forget(node, Optional.empty()));
        steps.add(meet(node));
        steps.add(
                new Step.Replicate(
                        node, pick(other -> !other.equals(node) && !shards.isReplica(other))));
        return steps;
    }

    private List<Step> forget(TargetProcess node) {
        Optional<TargetProcess> observer =
                rng.nextBoolean() ? Optional.empty() : Optional.of(pickOtherThan(node));
        Step forget = new Step.Forget(node, observer);
        return rng.nextBoolean() ? List.of(forget) : List.of(forget, meet(node));
    }

    /// Without replica migration, the drained master keeps its role and its replicas.
    private List<Step> drain(TargetProcess master) {
        Step drain = new Step.Drain(master, masterOfAnotherShard(master));
        if (rng.nextBoolean()) return List.of(drain);
        return List.of(
                new Step.Set("cluster-allow-replica-migration", "no", Optional.empty()), drain);
    }

    /// Turns two replicas into a shard without slots, and replaces its master.
    private List<Step> createEmptyShard(TargetProcess master) {
        TargetProcess replica = pick(other -> !other.equals(master) && shards.isReplica(other));
        return List.of(
                new Step.ResetNode(master, false),
                meet(master),
                new Step.Replicate(replica, master),
                rng.nextBoolean()
                        ? new Step.Inject(Step.CRASH, master)
                        : Step.failover(replica, Fault.ManualFailover.Kind.NORMAL));
    }

    private Step meet(TargetProcess node) {
        TargetProcess other = pickOtherThan(node);
        return rng.nextBoolean() ? new Step.Meet(node, other) : new Step.Meet(other, node);
    }

    private TargetProcess masterOfAnotherShard(TargetProcess node) {
        return pick(other -> !shards.isReplica(other) && !other.equals(shards.masterOf(node)));
    }

    private TargetProcess pickOtherThan(TargetProcess node) {
        return pick(other -> !other.equals(node));
    }

    /// Picks a running node that meets the condition, or any running node if none does.
    private TargetProcess pick(Predicate<TargetProcess> condition) {
        List<TargetProcess> matching = running.stream().filter(condition).toList();
        List<TargetProcess> candidates = matching.isEmpty() ? running : matching;
        return candidates.get(rng.nextInt(candidates.size()));
    }
}
