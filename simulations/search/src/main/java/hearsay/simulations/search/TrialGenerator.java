package hearsay.simulations.search;

import hearsay.gossip.version.Release;
import hearsay.simulations.faults.fault.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Draws trials.
///
/// Each trial uses only some kinds of steps, and aims them at a few nodes and moments, so that they
/// interfere with each other.
///
/// Source: A. Groce and others, "Swarm Testing", 2012.
final class TrialGenerator {

    private static final int FIRST_MILLIS = 500;
    private static final int LAST_MILLIS = 20_000;

    private static final List<String> CLUSTER_EVENTS =
            List.of(
                    "suspects",
                    "failed",
                    "asks-for-votes",
                    "votes",
                    "elected",
                    "follows",
                    "hands-over",
                    "start");
    private static final List<String> SENTINEL_EVENTS =
            List.of(
                    "sentinel-votes",
                    "sentinel-elected",
                    "becomes-master",
                    "becomes-replica",
                    "start");

    private final RandomGenerator random;

    TrialGenerator(RandomGenerator random) {
        this.random = random;
    }

    /// @param releases those of the servers, which decide the directives
    Trial draw(List<Release> releases) {
        return draw(
                random.nextBoolean() ? Setting.drawPlain(random) : Setting.draw(random), releases);
    }

    /// Draws a cluster or a Sentinel group, because no protocol rule applies to plain replication.
    Trial drawForRules(List<Release> releases) {
        return draw(Setting.draw(random), releases);
    }

    private Trial draw(Setting topology, List<Release> releases) {
        Setting setting = DataDirectives.addTo(topology, releases, random);
        List<StepKind> kinds = drawKinds(setting);
        if (setting.isPlain())
            return new Trial(
                    setting,
                    new ReplicationWalk(setting, random).draw(kinds),
                    random.nextInt(1, 1_000_000));
        boolean holdsMessages = random.nextBoolean();
        var steps = new ArrayList<Step>();
        for (int count = random.nextInt(2, 9); count > 0; count--) {
            Step step = drawStep(pick(kinds), setting, steps);
            steps.add(step);
            if (holdsMessages && random.nextBoolean()) interrupt(step, kinds, setting, steps);
        }
        addWrites(setting, steps);
        int seed = random.nextInt(1, 1_000_000);
        // Only a workload shows that a change of the topology loses data.
        boolean needsClients =
                steps.stream().anyMatch(step -> step.kind().changesTopology()) && seed % 2 == 0;
        return finish(needsClients ? setting.withClients() : setting, steps, seed);
    }

    /// Adds a hold of a message that a step leads to, a step at the moment of that message, or
    /// both.
    private void interrupt(Step cause, List<StepKind> kinds, Setting setting, List<Step> steps) {
        MessageType type = pick(cause.kind().messages(setting));
        int choice = random.nextInt(4);
        if (choice > 0) {
            Step hold = drawStep(StepKind.HOLD_MESSAGE, setting, List.of(cause));
            boolean skipsSome = type == MessageType.SYNCSLOTS && random.nextInt(6) > 0;
            // A fault causes no message before a timeout has expired.
            int waitMillis = cause.kind().changesTopology() ? 0 : 2 * setting.timeoutMillis();
            steps.add(
                    new Step(
                            hold.kind(),
                            cause.atMillis() - 1,
                            skipsSome ? type.keyword() : "",
                            hold.node(),
                            hold.other(),
                            waitMillis + hold.millis(),
                            hold.variant(),
                            type.keyword()));
        }
        if (choice < 2)
            steps.add(
                    drawStep(pick(kinds), setting, List.of(cause))
                            .at(cause.atMillis(), type.keyword()));
    }

    /// Adds a write to the nodes of some steps, just before or after them.
    private void addWrites(Setting setting, List<Step> steps) {
        for (Step step : List.copyOf(steps)) {
            if (random.nextInt(3) > 0) continue;
            int atMillis =
                    step.atMillis()
                            + (random.nextBoolean() ? -1 : 1) * drawMillis(1, FIRST_MILLIS / 2);
            int type = random.nextInt(Step.WRITE_TYPES);
            for (int node : List.of(step.node(), step.other()))
                if (node < Setting.FIRST_SENTINEL_PORT)
                    steps.add(
                            Step.write(
                                    atMillis,
                                    node,
                                    type,
                                    setting.hasDatabases() && random.nextBoolean()));
        }
    }

    /// Draws a trial of up to three steps on plain machines with clients. A third of the steps are
    /// slow disks and pauses, and half of the pauses end about when the failover begins.
    Trial drawShort(Predicate<StepKind> isAllowed) {
        Setting setting =
                Stream.generate(() -> Setting.draw(random))
                        .filter(each -> each.hasClients() && !each.hasPods())
                        .findFirst()
                        .orElseThrow();
        List<StepKind> kinds =
                Stream.of(StepKind.values())
                        .filter(isAllowed)
                        .filter(kind -> kind.appliesTo(setting))
                        .toList();
        List<StepKind> stalls =
                Stream.of(StepKind.PAUSE, StepKind.SLOW_DISK).filter(isAllowed).toList();
        var steps = new ArrayList<Step>();
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            Step step = drawStep(pick(random.nextInt(3) == 0 ? stalls : kinds), setting, steps);
            int millis =
                    step.kind() == StepKind.PAUSE && random.nextBoolean()
                            ? random.nextInt(
                                    setting.timeoutMillis(), 2 * setting.timeoutMillis() + 1000)
                            : step.millis();
            // A random node is usually one that the clients do not need.
            boolean isAimed = steps.isEmpty() && random.nextInt(3) > 0;
            int node = isAimed ? setting.busyNode(step.kind().promotes()) : step.node();
            int other = node == step.other() ? step.node() : step.other();
            // So few steps would rarely cause the event that another one waits for.
            steps.add(
                    new Step(
                            step.kind(), step.atMillis(), "", node, other, millis, step.variant()));
        }
        return finish(setting, steps, 1);
    }

    private List<StepKind> drawKinds(Setting setting) {
        List<StepKind> possible =
                Stream.of(StepKind.values()).filter(kind -> kind.appliesTo(setting)).toList();
        var kinds =
                new ArrayList<>(
                        Stream.generate(() -> pick(possible)).limit(random.nextInt(2, 7)).toList());
        // Few worlds have pods, and only they can change their addresses.
        if (setting.hasPods()) kinds.add(StepKind.NEW_ADDRESS);
        return kinds;
    }

    private static Trial finish(Setting setting, List<Step> steps, long seed) {
        var kept = new ArrayList<Step>();
        for (Step step : steps)
            if (kept.stream().noneMatch(other -> conflict(step, other) || conflict(other, step)))
                kept.add(step);
        return new Trial(setting, kept, seed);
    }

    /// Tests for two steps after which no protocol could bring the nodes together. Nodes that all
    /// change their addresses cannot find each other, and a node that is wiped or moves cannot
    /// introduce the one that has just met it.
    private static boolean conflict(Step first, Step second) {
        if (first.kind() == StepKind.NEW_ADDRESS && second.kind() == StepKind.NEW_ADDRESS)
            return true;
        return (first.kind().wipesNode() || first.kind() == StepKind.NEW_ADDRESS)
                && second.kind().wipesNode()
                && first.node() == second.other();
    }

    private Step drawStep(StepKind kind, Setting setting, List<Step> others) {
        int node = drawNode(kind, setting, others);
        int other = drawNode(kind, setting, others);
        while (other == node) other = anyNode(kind, setting);
        String event =
                random.nextInt(4) == 0
                        ? pick(setting.isCluster() ? CLUSTER_EVENTS : SENTINEL_EVENTS)
                        : "";
        int atMillis =
                others.isEmpty() || random.nextInt(4) == 0
                        ? random.nextInt(FIRST_MILLIS, 4 * setting.timeoutMillis())
                        : pick(others).atMillis()
                                + (random.nextInt(3) == 0 ? -1 : 1)
                                        * drawMillis(1, 3 * setting.timeoutMillis());
        return new Step(
                kind,
                Math.clamp(atMillis, FIRST_MILLIS, LAST_MILLIS),
                event,
                node,
                other,
                drawMillis(100, 5 * setting.timeoutMillis()),
                random.nextInt(4));
    }

    /// Prefers the nodes of other steps, and those of the same shard.
    private int drawNode(StepKind kind, Setting setting, List<Step> others) {
        if (others.isEmpty() || random.nextInt(4) == 0) return anyNode(kind, setting);
        Step step = pick(others);
        int node = random.nextBoolean() ? step.node() : step.other();
        if (random.nextBoolean() || !setting.isCluster()) return node;
        // Masters have the first ports, and the replicas follow in the same order.
        int shard = (node - Setting.FIRST_PORT) % setting.masters();
        return Setting.FIRST_PORT
                + shard
                + setting.masters() * random.nextInt(1 + setting.replicas());
    }

    private int anyNode(StepKind kind, Setting setting) {
        return setting.hasSentinels() && kind != StepKind.FAILOVER && random.nextBoolean()
                ? Setting.FIRST_SENTINEL_PORT + random.nextInt(Setting.SENTINELS)
                : Setting.FIRST_PORT + random.nextInt(setting.nodeCount());
    }

    /// Half of the times are uniform, and half log-uniform, which favours races.
    private int drawMillis(int min, int max) {
        return random.nextBoolean()
                ? random.nextInt(min, max)
                : (int) Math.exp(random.nextDouble(Math.log(min), Math.log(max)));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
