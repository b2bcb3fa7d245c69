package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.HistoryKind;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// Generates random histories. The same seed always gives the same history.
final class RandomSteps {

    /// Maximum number of processes that are unavailable at a time. With more, there would be
    /// nothing left to observe.
    private static final int MAX_DOWN = 2;

    private static final int MAX_MOVED_SLOTS = 12;

    private static final List<List<String>> CLUSTER_SETTINGS =
            List.of(
                    List.of("cluster-require-full-coverage", "no"),
                    List.of("cluster-replica-no-failover", "yes"),
                    List.of("cluster-allow-reads-when-down", "yes"),
                    List.of("min-replicas-to-write", "1"));

    /// Settings for SENTINEL SET. The last one is invalid and gets rejected.
    private static final List<List<String>> SENTINEL_SETTINGS =
            List.of(
                    List.of("quorum", "1"),
                    List.of("quorum", "3"),
                    List.of("parallel-syncs", "2"),
                    List.of("down-after-milliseconds", "2000"),
                    List.of("master-reboot-down-after-period", "1000"),
                    List.of("failover-timeout", "0"));

    private final boolean isCluster;
    private final List<TargetProcess> processes;
    private final RandomGenerator rng;

    /// The faults that have not been reverted, oldest first.
    private final List<Step.Inject> activeFaults = new ArrayList<>();

    private RandomSteps(HistoryKind kind, long seed) {
        isCluster = kind == HistoryKind.CLUSTER;
        processes = isCluster ? TargetProcess.CLUSTER_NODES : TargetProcess.NODES_AND_SENTINELS;
        rng = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    static List<Step> of(HistoryKind kind, long seed, int stepCount) {
        var generator = new RandomSteps(kind, seed);
        List<Step> steps = new ArrayList<>();
        while (steps.size() < stepCount) {
            Step step =
                    generator.isCluster
                            ? generator.nextClusterStep()
                            : generator.nextSentinelStep();
            if (step != null) steps.add(step);
        }
        return List.copyOf(steps);
    }

    /// Returns a cluster history in which [OperatorProcedures] are interleaved with the usual
    /// steps.
    static List<Step> withMembershipChanges(long seed, int stepCount) {
        var generator = new RandomSteps(HistoryKind.CLUSTER, seed);
        var shards = new ShardModel();
        Deque<Step> procedure = new ArrayDeque<>();
        List<Step> steps = new ArrayList<>();
        while (steps.size() < stepCount) {
            if (procedure.isEmpty() && generator.rng.nextInt(3) == 0)
                procedure.addAll(generator.nextProcedure(shards));
            boolean isProcedureNext = !procedure.isEmpty() && generator.rng.nextInt(4) > 0;
            Step step =
                    isProcedureNext
                            ? generator.admit(procedure.removeFirst())
                            : generator.nextClusterStep();
            if (step == null) continue;
            shards.apply(step);
            steps.add(step);
        }
        return List.copyOf(steps);
    }

    private List<Step> nextProcedure(ShardModel shards) {
        List<TargetProcess> running = processes.stream().filter(node -> !isDown(node)).toList();
        return new OperatorProcedures(rng, shards, running, targetsOf(Step.CRASH)).next();
    }

    /// Records the effect of a procedure's step on the active faults.
    ///
    /// @return null if the step would take down too many processes
    private @Nullable Step admit(Step step) {
        if (step instanceof Step.Wipe(var node))
            activeFaults.removeIf(
                    active -> active.target().equals(node) && !active.fault().equals(Step.CUT));
        if (step instanceof Step.Inject crash && crash.fault().equals(Step.CRASH)) {
            if (!canTakeDownAnother() || isDown(crash.target())) return null;
            activeFaults.add(crash);
        }
        return step;
    }

    /// @return null if the step that was drawn is impossible now
    private @Nullable Step nextClusterStep() {
        return switch (rng.nextInt(16)) {
            case 0, 1, 2 -> injectIfAllowed(Step.CRASH);
            case 3, 4 -> injectIfAllowed(Step.PAUSE);
            case 5, 6 -> revert(Step.CRASH);
            case 7, 8 -> revert(Step.PAUSE);
            case 9, 10, 11 -> Step.failover(pickAvailable(processes), randomFailoverKind());
            case 12 -> new Step.Replicate(pickAvailable(processes), pickAvailable(processes));
            case 13 -> randomMove();
            case 14 -> set(pick(CLUSTER_SETTINGS), Optional.empty());
            default ->
                    targetsOf(Step.CUT).isEmpty() ? inject(Step.CUT, processes) : revert(Step.CUT);
        };
    }

    /// @return null if the step that was drawn is impossible now
    private @Nullable Step nextSentinelStep() {
        return switch (rng.nextInt(22)) {
            case 0, 1, 2, 3 -> injectIfAllowed(Step.CRASH);
            case 4, 5 -> injectIfAllowed(Step.PAUSE);
            case 6 -> injectIfAllowed(Step.CUT);
            case 7, 8 -> revert(Step.CRASH);
            case 9, 10 -> revert(Step.PAUSE);
            case 11 -> revert(Step.CUT);
            case 12, 13, 14 ->
                    Step.failover(
                            pickAvailable(TargetProcess.SENTINELS),
                            Fault.ManualFailover.Kind.NORMAL);
            case 15 -> new Step.Reset(pickAvailable(TargetProcess.SENTINELS));
            case 16 -> priorityStep(pickAvailable(TargetProcess.MONITORED_NODES));
            case 17 ->
                    set(
                            pick(SENTINEL_SETTINGS),
                            Optional.of(pickAvailable(TargetProcess.SENTINELS)));
            case 18 -> {
                TargetProcess node = pickAvailable(TargetProcess.MONITORED_NODES);
                TargetProcess master = pickAvailable(TargetProcess.MONITORED_NODES);
                if (node.equals(master)) yield null;
                yield new Step.Replicate(node, master);
            }
            case 19, 20 ->
                    canTakeDownAnother()
                            ? new Step.CrashInFailover(
                                    inject(Step.CRASH, TargetProcess.SENTINELS).target(),
                                    pick(List.of("election", "promotion")))
                            : null;
            default -> new Step.Promote(pickAvailable(TargetProcess.MONITORED_NODES));
        };
    }

    private Fault.ManualFailover.Kind randomFailoverKind() {
        return switch (rng.nextInt(5)) {
            case 0 -> Fault.ManualFailover.Kind.FORCE;
            case 1 -> Fault.ManualFailover.Kind.TAKEOVER;
            default -> Fault.ManualFailover.Kind.NORMAL;
        };
    }

    /// Returns a move of a slot range around the slot of a key that clients use.
    private Step randomMove() {
        int slot = pick(ComparedCluster.SLOTS);
        int count = 1 + rng.nextInt(MAX_MOVED_SLOTS);
        int first = Math.max(0, slot - rng.nextInt(count));
        return new Step.Move(count, first, pickAvailable(processes));
    }

    private static Step set(List<String> setting, Optional<TargetProcess> target) {
        return new Step.Set(setting.getFirst(), setting.getLast(), target);
    }

    /// Sets a random replica priority. No two nodes ever share a nonzero priority, so random run
    /// IDs never decide a promotion.
    private Step priorityStep(TargetProcess node) {
        int priority = pick(List.of(0, 1 + node.number(), 100 + node.number()));
        return new Step.Set("replica-priority", Integer.toString(priority), Optional.of(node));
    }

    private @Nullable Step injectIfAllowed(Fault fault) {
        return canTakeDownAnother() ? inject(fault, processes) : null;
    }

    private Step.Inject inject(Fault fault, List<TargetProcess> candidates) {
        activeFaults.add(new Step.Inject(fault, pickAvailable(candidates)));
        return activeFaults.getLast();
    }

    private @Nullable Step revert(Fault fault) {
        List<TargetProcess> targets = targetsOf(fault);
        if (targets.isEmpty()) return null;
        TargetProcess target =
                pick(isCluster ? processes.stream().filter(targets::contains).toList() : targets);
        activeFaults.remove(new Step.Inject(fault, target));
        return new Step.Revert(fault, target);
    }

    private List<TargetProcess> targetsOf(Fault fault) {
        return activeFaults.stream()
                .filter(step -> step.fault().equals(fault))
                .map(Step.Inject::target)
                .toList();
    }

    private boolean canTakeDownAnother() {
        return processes.stream().filter(this::isDown).count() < MAX_DOWN;
    }

    /// A cluster node that is cut off from its clients still works for the other nodes.
    private boolean isDown(TargetProcess process) {
        return activeFaults.stream()
                .anyMatch(step ->
                        step.target().equals(process)
                                && !(isCluster && step.fault().equals(Step.CUT)));
    }

    private TargetProcess pickAvailable(List<TargetProcess> candidates) {
        return pick(candidates.stream().filter(process -> !isDown(process)).toList());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(rng.nextInt(choices.size()));
    }
}
