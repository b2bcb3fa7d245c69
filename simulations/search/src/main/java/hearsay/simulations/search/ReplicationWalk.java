package hearsay.simulations.search;

import hearsay.simulations.faults.fault.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Draws the steps of a trial without a cluster or Sentinels.
///
/// Only the operator changes the roles there, so the walk follows them and draws steps that have an
/// effect. Each master gets writes of its own, and in the end all nodes follow one master. A
/// replica that has confused two histories then syncs partially, and keeps other data.
final class ReplicationWalk {

    private static final int FIRST_MILLIS = 500;

    /// Outlasts the round trips of a sync that is not held back, and of a write.
    private static final int MIN_GAP_MILLIS = 20;

    /// A master may take a second to begin a sync, and as long to send its stream after it.
    private static final int MAX_GAP_MILLIS = 1500;

    private final Setting setting;
    private final RandomGenerator random;
    private final List<Integer> nodes;
    private final SortedMap<Integer, Integer> mastersByReplica = new TreeMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> openHolds = new ArrayList<>();
    private int millis = FIRST_MILLIS;

    /// It seldom changes, so that the stream has few SELECTs.
    private boolean usesOtherDatabase;

    ReplicationWalk(Setting setting, RandomGenerator random) {
        this.setting = setting;
        this.random = random;
        nodes =
                IntStream.range(0, setting.nodeCount())
                        .mapToObj(i -> Setting.FIRST_PORT + i)
                        .toList();
        nodes.stream().skip(1).forEach(node -> mastersByReplica.put(node, Setting.FIRST_PORT));
        usesOtherDatabase = random.nextBoolean();
    }

    /// @param faults the kinds of the steps that occur beside the changes of roles
    List<Step> draw(List<StepKind> faults) {
        List<MessageType> messages = StepKind.REPARENT.messages(setting);
        List<MessageType> held = List.of(pick(messages), pick(messages));
        boolean hasFaults = random.nextBoolean();
        for (int count = random.nextInt(4, 13); count > 0; count--) {
            if (random.nextInt(3) == 0) releaseAll();
            if (hasFaults && random.nextInt(3) == 0) addFault(pick(faults));
            else if (random.nextInt(5) < 2 && !mastersByReplica.isEmpty())
                promote(pick(List.copyOf(mastersByReplica.keySet())));
            else reparentSomeNode(held);
            if (random.nextInt(4) > 0) writeToMasters();
        }
        releaseAll();
        writeToMasters();
        gather();
        writeToMasters();
        return steps;
    }

    private void addFault(StepKind kind) {
        int node = pick(nodes);
        add(kind, node, pickNode(other -> other != node), random.nextInt(100, 3 * MAX_GAP_MILLIS));
    }

    private void promote(int node) {
        add(StepKind.PROMOTE, node, node, 0);
        mastersByReplica.remove(node);
    }

    private void reparentSomeNode(List<MessageType> held) {
        int node = pick(nodes);
        List<Integer> candidates =
                nodes.stream()
                        .filter(other ->
                                !descendsFrom(other, node)
                                        && !other.equals(mastersByReplica.get(node)))
                        .toList();
        if (candidates.isEmpty()) return;
        int master = pick(candidates);
        if (random.nextBoolean()) hold(pick(held), node, master);
        reparent(node, master);
    }

    private void reparent(int node, int master) {
        add(StepKind.REPARENT, node, master, 0);
        mastersByReplica.put(node, master);
    }

    /// Holds a message from the next step on. A dual-channel sync sends PSYNC twice, so a hold may
    /// let the first message of its type pass.
    private void hold(MessageType type, int replica, int master) {
        boolean isOfReplica = type == MessageType.PSYNC || type == MessageType.REPL_ACK;
        String event = isOfReplica && random.nextBoolean() ? type.keyword() : "";
        openHolds.add(
                new Step(
                        StepKind.HOLD_MESSAGE,
                        millis - 1,
                        event,
                        isOfReplica ? replica : master,
                        isOfReplica ? master : replica,
                        0,
                        random.nextInt(4),
                        type.keyword()));
    }

    private void releaseAll() {
        if (openHolds.isEmpty()) return;
        openHolds.forEach(hold -> steps.add(hold.lasting(millis - hold.atMillis())));
        openHolds.clear();
        passTime();
    }

    private void gather() {
        int master = pickNode(node -> !mastersByReplica.containsKey(node));
        for (int node : nodes)
            if (node != master && (!descendsFrom(node, master) || random.nextBoolean()))
                reparent(node, master);
    }

    private void writeToMasters() {
        if (random.nextInt(8) == 0) usesOtherDatabase = !usesOtherDatabase;
        int type = random.nextInt(Step.WRITE_TYPES);
        for (int node : nodes)
            if (!mastersByReplica.containsKey(node))
                steps.add(Step.write(millis, node, type, usesOtherDatabase));
        passTime();
    }

    private void add(StepKind kind, int node, int other, int lengthMillis) {
        steps.add(new Step(kind, millis, "", node, other, lengthMillis, random.nextInt(4)));
        passTime();
    }

    private void passTime() {
        millis +=
                random.nextInt(4) == 0
                        ? random.nextInt(MIN_GAP_MILLIS, MAX_GAP_MILLIS)
                        : random.nextInt(MIN_GAP_MILLIS, 10 * MIN_GAP_MILLIS);
    }

    private boolean descendsFrom(int node, int ancestor) {
        Integer master = mastersByReplica.get(node);
        return node == ancestor || (master != null && descendsFrom(master, ancestor));
    }

    private int pickNode(Predicate<Integer> condition) {
        return pick(nodes.stream().filter(condition).toList());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
