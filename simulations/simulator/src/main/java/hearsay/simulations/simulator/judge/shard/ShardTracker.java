package hearsay.simulations.simulator.judge.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.shard.NodeObstacles.Obstacle;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Failover;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Membership;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Tenure;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Derives the [ShardHistory] from the roles and elections in a timeline.
final class ShardTracker {

    /// A cluster gives up a manual failover after 5 s.
    private static final long ORDER_VALIDITY_NANOS = 6_000_000_000L;

    private static final class Shard {
        final int firstSlot;
        final List<Tenure> tenures = new ArrayList<>();
        final List<Vacancy> vacancies = new ArrayList<>();
        Node master;
        long sinceNanos;

        /// Clients go to the old master until the Sentinels or the service name the new one.
        Node announced;

        /// The vacancies are complete up to this time.
        long recordedNanos;

        /// A change of master that the protocol has not yet reported as a failover.
        Optional<Failover> unconfirmed = Optional.empty();

        Optional<Onset> order = Optional.empty();
        long orderedNanos;

        Shard(SlotSet slots, Node master) {

            this.master = master;
            announced = master;
            firstSlot = slots.next(0);
        }
    }

    private static final class Node {
        final String name;

        int shard;
        boolean isMaster;

        Node(String name, int shard) {
            this.name = name;
            this.shard = shard;
        }
    }

    private final WorldPlan world;
    private final NodeObstacles obstacles;
    private final SlotOwners owners = new SlotOwners();
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<Integer, Shard> shards = new TreeMap<>();
    private final List<Tenure> tenures = new ArrayList<>();
    private final List<Failover> failovers = new ArrayList<>();
    private final List<Membership> memberships = new ArrayList<>();

    private ShardTracker(WorldPlan world, NodeObstacles obstacles) {
        this.world = world;
        this.obstacles = obstacles;
        for (int index = 0; index < world.nodeCount(); index++) {
            int port = world.firstPort() + index;
            var node = new Node(Integer.toString(port), world.shardIndexOf(port));
            nodes.put(node.name, node);
            memberships.add(new Membership(node.name, node.shard, 0));
            if (node.shard != index) continue;
            SlotSet slots = initialSlots(index);
            shards.put(index, new Shard(slots, node));
            owners.assign(slots, index);
        }
    }

    static ShardHistory of(
            Timeline timeline, WorldPlan world, FaultScheduler faults, List<Host> hosts) {
        var obstacles = new NodeObstacles(timeline, world, faults, hosts);
        var tracker = new ShardTracker(world, obstacles);
        timeline.spans().forEach(tracker::onSpan);
        for (Shard shard : tracker.shards.values())
            tracker.endTenure(shard, ShardHistory.OPEN, Optional.empty());
        var ranges =
                tracker.owners.toRanges(
                        index -> Objects.requireNonNull(tracker.shards.get(index)).tenures,
                        index -> Objects.requireNonNull(tracker.shards.get(index)).vacancies);
        long failoverNanos = ShardHistory.failoverNanos(world);
        var absences =
                new Absences(
                        tracker::loggedObstacles,
                        obstacles,
                        failoverNanos,
                        faults.endNanos(),
                        faults.healedNanos());
        return new ShardHistory(
                tracker.tenures,
                tracker.failovers,
                tracker.memberships,
                ranges,
                ranges.stream().flatMap(range -> absences.of(range.vacancies()).stream()).toList(),
                faults.startNanos(),
                faults.endNanos(),
                faults.healedNanos(),
                failoverNanos);
    }

    private SlotSet initialSlots(int index) {
        if (!world.isCluster()) return SlotSet.ALL;
        if (!world.observedNodes().isEmpty()) return world.observedNodes().get(index).slots();
        var range = ClusterPlan.splitSlots(world.masters()).get(index);
        return SlotSet.range(range.first(), range.last());
    }

    private void onSpan(Span<?> span) {
        long nanos = Math.max(0, span.fromNanos());
        if (span.state() instanceof State.Leads leader && leader.isForced())
            shards.forEach((index, shard) -> {
                if (shards.size() == 1 || world.masterName(index).equals(leader.group()))
                    order(shard, nanos);
            });
        Node node =
                nodes.get(
                        span.state() instanceof State.Migrating move
                                ? move.target()
                                : span.subject());
        if (node == null || !shards.containsKey(node.shard)) return;
        Shard shard = shardOf(node);
        switch (span.state()) {
            case State.Migrating move ->
                    owners.beginMove(SlotSet.range(move.first(), move.last()), node.shard, nanos);
            case State.Migrated move ->
                    owners.finishMove(SlotSet.range(move.first(), move.last()), node.shard, nanos);
            case State.Ordered _ -> order(shard, nanos);
            case State.OrderAbandoned _ when world.managed().isPresent() ->
                    shard.order = Optional.empty();
            case State.Elected _ -> onElected(node, nanos);
            case State.InitialMaster _, State.Master _ -> {
                node.isMaster = true;
                // In a cluster, a node also becomes a master when it is reset.
                boolean isPromoted = !world.isCluster() && span.state() instanceof State.Master;
                // Real processes keep the roles that the previous run has left.
                if (isPromoted || nanos == 0) replace(shard, node, nanos);
            }
            case State.Replica role -> {
                node.isMaster = false;
                if (shard.master == node)
                    nodes.values().stream()
                            .filter(other -> other.shard == node.shard && other.isMaster)
                            .findFirst()
                            .ifPresent(other -> replace(shard, other, nanos));
                Optional.ofNullable(nodes.get(role.peer()))
                        .ifPresent(master -> follow(node, master, nanos));
            }
            default -> {}
        }
    }

    /// A master of a cluster follows another shard when it has lost all its slots.
    private void follow(Node node, Node master, long nanos) {
        if (!world.isCluster() || node.shard == master.shard) return;
        Shard left = shardOf(node);
        if (left.master == node && shards.containsKey(master.shard))
            owners.finishMove(owners.slotsOf(node.shard), master.shard, nanos);
        node.shard = master.shard;
        memberships.add(new Membership(node.name, node.shard, nanos));
    }

    private static void order(Shard shard, long nanos) {
        shard.order = Optional.of(new Onset(LossCause.ORDERED, OptionalLong.of(nanos)));
        shard.orderedNanos = nanos;
    }

    private void onElected(Node node, long nanos) {
        Shard shard = shardOf(node);
        replace(shard, node, nanos);
        shard.unconfirmed.ifPresent(change ->
                failovers.add(
                        new Failover(
                                change.shard(),
                                change.master(),
                                change.successor(),
                                change.cause(),
                                change.failedNanos(),
                                nanos,
                                change.isNeedless())));
        shard.unconfirmed.ifPresent(change -> addVacancies(shard, nanos, change.electedNanos()));
        if (world.managed().filter(service -> !service.usesDns()).isPresent())
            shard.unconfirmed.ifPresent(change -> addClosedAddress(shard, change, nanos));
        shard.announced = node;
        shard.unconfirmed = Optional.empty();
    }

    /// The relay of a managed service sends no client to a crashed master that it is replacing,
    /// even if that has restarted.
    private static void addClosedAddress(Shard shard, Failover change, long movedNanos) {
        if (change.cause() != LossCause.DOWN) return;
        long restartedNanos =
                shard.vacancies.stream()
                        .filter(each -> each.cause() == LossCause.DOWN)
                        .mapToLong(Vacancy::untilNanos)
                        .reduce(change.failedNanos().orElse(change.electedNanos()), Math::max);
        if (restartedNanos < movedNanos)
            shard.vacancies.add(
                    new Vacancy(
                            shard.firstSlot,
                            change.master(),
                            LossCause.DOWN,
                            restartedNanos,
                            movedNanos,
                            true));
    }

    private void replace(Shard shard, Node successor, long nanos) {
        if (shard.master == successor) return;
        Onset onset = explainReplacement(shard, nanos);
        boolean isNeedless =
                onset.cause() != LossCause.DOWN
                        && onset.cause() != LossCause.ORDERED
                        && !obstacles.isLostForGood(
                                Integer.parseInt(shard.master.name),
                                Integer.parseInt(successor.name),
                                nanos);
        if (nanos > 0) endTenure(shard, nanos, Optional.of(onset));
        shard.unconfirmed =
                Optional.of(
                        new Failover(
                                shard.firstSlot,
                                shard.master.name,
                                successor.name,
                                onset.cause(),
                                onset.nanos(),
                                nanos,
                                isNeedless));
        boolean needsAnnouncement =
                world.managed().isPresent() || world.sentinelPlan().sentinels() > 0;
        if (nanos <= 0 || !needsAnnouncement) shard.announced = successor;
        shard.master = successor;
        shard.sinceNanos = nanos;
        shard.order = Optional.empty();
    }

    /// A managed service logs when it gives up an order, and needs no timeout to notice an exit.
    private Onset explainReplacement(Shard shard, long nanos) {
        boolean isManaged = world.managed().isPresent();
        long timeoutNanos = world.detectionTimeout().toNanos();

        var order =
                shard.order.filter(
                        _ -> isManaged || nanos - shard.orderedNanos <= ORDER_VALIDITY_NANOS);
        List<Obstacle> own =
                duringTenure(loggedObstacles(shard.master.name), shard, nanos).toList();
        List<Obstacle> failures =
                own.stream().filter(each -> each.cause().callsForFailover()).toList();
        if (order.isPresent() && failures.stream().allMatch(each -> each.untilNanos() != Span.OPEN))
            return order.get();
        return Onset.ofExit(failures, nanos - timeoutNanos)
                .filter(_ -> isManaged && order.isEmpty())
                .orElseGet(() ->
                        Onset.of(
                                failures,
                                impairmentsOf(shard, own, nanos),
                                nanos,
                                timeoutNanos,
                                order.isPresent()))
                .since(shard.sinceNanos);
    }

    /// A partition that was aimed at others explains a failover only if no recent fault was aimed
    /// at the master.
    private List<Obstacle> impairmentsOf(Shard shard, List<Obstacle> own, long nanos) {
        long recentNanos = nanos - ShardHistory.failoverNanos(world);
        var indirect =
                duringTenure(obstacles.partitionsOfOthers(shard.master.name), shard, nanos)
                        .filter(each ->
                                nanos - Math.max(shard.sinceNanos, each.fromNanos())
                                        >= world.detectionTimeout().toNanos() / 4);
        return Stream.concat(
                        own.stream().filter(each -> each.cause() == LossCause.IMPAIRED), indirect)
                .sorted(
                        Comparator.comparing((Obstacle each) ->
                                        each.untilNanos() >= recentNanos && own.contains(each))
                                .thenComparingLong(Obstacle::untilNanos)
                                .thenComparingLong(Obstacle::fromNanos)
                                .reversed())
                .toList();
    }

    /// Returns the obstacles in the tenure of a shard's master, as they were known at some time.
    private static Stream<Obstacle> duringTenure(List<Obstacle> all, Shard shard, long nanos) {
        return all.stream()
                .filter(each -> each.untilNanos() > shard.sinceNanos && each.fromNanos() <= nanos)
                .map(each ->
                        each.untilNanos() > nanos
                                ? new Obstacle(each.cause(), each.fromNanos(), Span.OPEN)
                                : each);
    }

    private List<Obstacle> loggedObstacles(String node) {
        return Stream.concat(
                        obstacles.ofProcess(node, this::wasMaster).stream(),
                        obstacles.ofLinks(node, this::wasMaster).stream())
                .sorted(Obstacle.BY_TIME)
                .toList();
    }

    private boolean wasMaster(String node, long nanos) {
        return tenures.stream().anyMatch(each -> each.isOf(node, nanos))
                || shards.values().stream()
                        .anyMatch(shard ->
                                shard.master.name.equals(node) && shard.sinceNanos <= nanos);
    }

    private void endTenure(Shard shard, long nanos, Optional<Onset> onset) {
        tenures.add(
                new Tenure(
                        shard.firstSlot,
                        shard.master.name,
                        shard.sinceNanos,
                        nanos,
                        onset.map(Onset::cause)));
        shard.tenures.add(tenures.getLast());
        addVacancies(
                shard,
                nanos,
                onset.map(known -> known.nanos().orElse(nanos)).orElse(ShardHistory.OPEN));
    }

    /// @param onsetNanos when the cause of the master's replacement began
    private void addVacancies(Shard shard, long untilNanos, long onsetNanos) {
        Node master = shard.announced;
        long fromNanos = shard.recordedNanos;
        shard.recordedNanos = untilNanos;
        var all = new ArrayList<>(obstacles.unlogged(Integer.parseInt(master.name)));
        all.addAll(obstacles.ofProcess(master.name, this::wasMaster));
        for (var each : all)
            new Vacancy(
                            shard.firstSlot,
                            master.name,
                            each.cause(),
                            each.fromNanos(),
                            each.untilNanos(),
                            each.untilNanos() > onsetNanos)
                    .within(fromNanos, untilNanos)
                    .ifPresent(shard.vacancies::add);
    }

    private Shard shardOf(Node node) {
        return Objects.requireNonNull(shards.get(node.shard));
    }
}
