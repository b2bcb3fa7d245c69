package hearsay.simulations.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.shard.NodeTimeline.Onset;
import hearsay.simulations.shard.ShardHistory.Failover;
import hearsay.simulations.shard.ShardHistory.Tenure;
import hearsay.simulations.shard.ShardHistory.Vacancy;
import hearsay.simulations.testbed.Fact;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Derives the [ShardHistory] from an event log, in any runtime.
final class ShardTracker {

    /// A cluster gives up a manual failover after 5 s.
    private static final long ORDER_VALIDITY_NANOS = 6_000_000_000L;

    private static final String DOWN = "down";
    private static final String PAUSED = "paused";
    private static final String LOADING = "loading";
    private static final String MOVED = "moved";
    private static final String FORGOTTEN = "forgotten";
    private static final String HANDOVER = "handover";
    private static final String CLUSTER_DOWN = "cluster down";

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
        final NodeTimeline timeline = new NodeTimeline();
        int shard;
        boolean isMaster;
        boolean hasRestarted;

        /// The node does not return from a stall that begins at this time.
        long finalSaveNanos = ShardHistory.OPEN;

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

    private ShardTracker(WorldPlan world, NodeObstacles obstacles) {
        this.world = world;
        this.obstacles = obstacles;
        for (int index = 0; index < world.nodeCount(); index++) {
            int port = world.firstPort() + index;
            var node = new Node(Integer.toString(port), world.shardIndexOf(port));
            nodes.put(node.name, node);
            if (node.shard != index) continue;
            SlotSet slots = initialSlots(index);
            shards.put(index, new Shard(slots, node));
            owners.assign(slots, index);
        }
    }

    static ShardHistory of(
            List<EventLogEntry> entries,
            WorldPlan world,
            NodeObstacles obstacles,
            FaultScheduler faults) {
        var tracker = new ShardTracker(world, obstacles);
        entries.forEach(tracker::onEntry);
        for (Shard shard : tracker.shards.values())
            tracker.endTenure(shard, ShardHistory.OPEN, Optional.empty());
        var ranges =
                tracker.owners.toRanges(
                        index -> Objects.requireNonNull(tracker.shards.get(index)).tenures,
                        index -> Objects.requireNonNull(tracker.shards.get(index)).vacancies);
        long failoverNanos = ShardHistory.failoverNanos(world);
        var absences =
                new Absences(
                        name -> Objects.requireNonNull(tracker.nodes.get(name)).timeline,
                        obstacles,
                        failoverNanos,
                        faults.endNanos(),
                        faults.healedNanos());
        return new ShardHistory(
                tracker.tenures,
                tracker.failovers,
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

    private void onEntry(EventLogEntry entry) {
        Node node = nodes.get(entry.source());
        if (entry.content() instanceof SentinelMilestoneEvent(Milestone milestone))
            onMilestone(milestone, entry.nanos());
        else if (entry.isFrom(EventLogEntry.WORLD)) onNetworkEvent(entry);
        else if (node != null && shards.containsKey(node.shard)) {
            onProcessEvent(node, entry);
            onRoleEvent(node, entry);
        }
    }

    private void onProcessEvent(Node node, EventLogEntry entry) {
        NodeTimeline timeline = node.timeline;
        long nanos = entry.nanos();
        switch (entry.type()) {
            case WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.EXITED,
                    WorldEvent.FATAL_ERROR -> {
                for (String key : List.of(PAUSED, LOADING, HANDOVER, CLUSTER_DOWN))
                    timeline.end(key, nanos);
                timeline.begin(DOWN, LossCause.DOWN, true, nanos);
            }
            case WorldEvent.START, WorldEvent.RESTART -> {
                timeline.end(DOWN, nanos);
                node.hasRestarted = true;
                // A restarted master waits, because it may have been replaced.
                if (world.isCluster())
                    timeline.begin(CLUSTER_DOWN, LossCause.CLUSTER_DOWN, true, nanos);
            }
            case LogLine.TYPE -> {
                if (entry.serverEvent() == ServerEvent.FINAL_SAVE_STARTED)
                    node.finalSaveNanos = nanos;
            }
            case WorldEvent.PAUSE -> {
                boolean isExiting = nanos == node.finalSaveNanos;
                timeline.begin(PAUSED, isExiting ? LossCause.DOWN : LossCause.PAUSED, true, nanos);
            }
            case WorldEvent.RESUME -> timeline.end(PAUSED, nanos);
            case PlatformEvents.LOADING -> timeline.begin(LOADING, LossCause.DOWN, true, nanos);
            case PlatformEvents.SERVING, PlatformEvents.SYNCING -> timeline.end(LOADING, nanos);
            case EventNames.STATE_FAIL ->
                    timeline.begin(CLUSTER_DOWN, LossCause.CLUSTER_DOWN, true, nanos);
            case EventNames.STATE_OK -> timeline.end(CLUSTER_DOWN, nanos);
            case EventNames.HANDS_OVER -> timeline.begin(HANDOVER, LossCause.ORDERED, true, nanos);
            case EventNames.GIVES_UP -> timeline.end(HANDOVER, nanos);
            case WorldEvent.BECOMES_REPLICA -> {
                timeline.end(HANDOVER, nanos);
                timeline.end(MOVED, nanos);
                timeline.end(FORGOTTEN, nanos);
            }
            case EventNames.BORN -> {
                // The slots still belong to the former ID, which never answers again.
                if (node.hasRestarted && shardOf(node).master == node)
                    timeline.begin(FORGOTTEN, LossCause.DOWN, true, nanos);
            }
            case PlatformEvents.POD_CREATED -> {
                if (isLostToSentinels(entry))
                    timeline.begin(MOVED, LossCause.UNREACHABLE, true, nanos);
            }
            default -> {}
        }
    }

    /// Sentinels learn a node's new IP address only from its master, when it has become a replica.
    private boolean isLostToSentinels(EventLogEntry podCreated) {
        return world.sentinelPlan().sentinels() > 0
                && podCreated.has(PlatformEvents.HAS_NEW_ADDRESS, true)
                && !world.platform().kubernetes().orElseThrow().announcesHostnames();
    }

    private void onNetworkEvent(EventLogEntry entry) {
        if (entry.fact() instanceof Fact.FaultEnded(String start)) {
            for (Node node : nodes.values()) node.timeline.end(start, entry.nanos());
            return;
        }
        boolean isPartition = entry.is(WorldEvent.PARTITION);
        if (!isPartition && !entry.is(WorldEvent.FAULT)) return;
        List<String> targets =
                entry.detail(WorldEvent.NODES, String.class)
                        .map(names -> List.of(names.split(" ")))
                        .orElse(List.of());
        String key = entry.text();
        LossCause cause =
                isPartition && canBeDetected(entry.fact()) ? LossCause.CUT_OFF : LossCause.IMPAIRED;
        for (Node node : nodes.values()) {
            boolean isTarget = targets.contains(node.name);
            if (isTarget) node.timeline.begin(key, cause, false, entry.nanos());
            else if (isPartition) node.timeline.beginPartitionOfOthers(key, entry.nanos());
        }
    }

    /// Returns whether a partition takes its targets from enough nodes to have them declared
    /// failed.
    private boolean canBeDetected(Fact partition) {
        if (!(partition instanceof Fact.LinksCut(List<Integer> others))) return true;
        if (world.isCluster())
            return shards.values().stream()
                            .filter(shard -> others.contains(Integer.parseInt(shard.master.name)))
                            .count()
                    > world.masters() / 2;
        return others.stream().filter(port -> !nodes.containsKey(port.toString())).count()
                >= world.sentinelPlan().quorum();
    }

    private void onRoleEvent(Node node, EventLogEntry entry) {
        long nanos = entry.nanos();
        Shard shard = shardOf(node);
        if (entry.is(Fact.Kind.ROLES_ORDERED) || entry.fact() instanceof Fact.SlotsMoving)
            node.timeline.end(FORGOTTEN, nanos);
        if (entry.fact() instanceof Fact.SlotsMoving(int first, int last))
            owners.beginMove(SlotSet.range(first, last), node.shard, nanos);
        if (entry.fact() instanceof Fact.SlotsMoved(int first, int last))
            owners.finishMove(SlotSet.range(first, last), node.shard, nanos);
        switch (entry.type()) {
            case EventNames.HANDS_OVER, "forced-failover" -> order(shard, nanos);
            case EventNames.GIVES_UP -> {
                if (world.managed().isPresent()) shard.order = Optional.empty();
            }
            case EventNames.TAKEOVER -> {
                order(shard, nanos);
                onElected(node, nanos);
            }
            case EventNames.ELECTED, WorldEvent.PROMOTED -> onElected(node, nanos);
            case WorldEvent.BECOMES_MASTER -> {
                node.isMaster = true;
                // In a cluster, a node also becomes a master when it is reset.
                boolean isPromoted = !world.isCluster() && entry.isPromotion();
                // Real processes keep the roles that the previous run has left.
                if (isPromoted || nanos <= 0) replace(shard, node, nanos);
            }
            case WorldEvent.BECOMES_REPLICA -> {
                node.isMaster = false;
                if (shard.master == node)
                    nodes.values().stream()
                            .filter(other -> other.shard == node.shard && other.isMaster)
                            .findFirst()
                            .ifPresent(other -> replace(shard, other, nanos));
            }
            case LogLine.TYPE ->
                    ServerEvent.masterOf(entry.text())
                            .map(master -> nodes.get(Integer.toString(master.port())))
                            .ifPresent(master -> follow(node, master, nanos));
            default -> {}
        }
    }

    private void onMilestone(Milestone milestone, long nanos) {
        if (milestone instanceof Milestone.Elected elected && elected.forced())
            shards.forEach((index, shard) -> {
                if (shards.size() == 1 || world.masterName(index).equals(elected.master()))
                    order(shard, nanos);
            });
        if (milestone instanceof Milestone.Promoted promoted)
            Optional.ofNullable(nodes.get(Integer.toString(promoted.replica().port())))
                    .ifPresent(node -> onElected(node, nanos));
    }

    /// A master of a cluster follows another shard when it has lost all its slots.
    private void follow(Node node, Node master, long nanos) {
        if (!world.isCluster() || node.shard == master.shard) return;
        Shard left = shardOf(node);
        if (left.master == node && shards.containsKey(master.shard))
            owners.finishMove(owners.slotsOf(node.shard), master.shard, nanos);
        node.shard = master.shard;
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
        NodeTimeline timeline = shard.master.timeline;
        var order =
                shard.order.filter(
                        _ -> isManaged || nanos - shard.orderedNanos <= ORDER_VALIDITY_NANOS);
        return timeline.findExitSince(nanos - timeoutNanos, shard.sinceNanos)
                .filter(_ -> isManaged && order.isEmpty())
                .orElseGet(() -> timeline.explain(shard.sinceNanos, nanos, timeoutNanos, order));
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
        for (var each : obstaclesOf(master, fromNanos))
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

    /// Returns at least the obstacles that reach beyond a time.
    private List<NodeObstacles.Obstacle> obstaclesOf(Node node, long nanos) {
        var all = new ArrayList<>(obstacles.of(Integer.parseInt(node.name)));
        for (var interval : node.timeline.since(nanos))
            if (interval.stopsServing())
                all.add(
                        new NodeObstacles.Obstacle(
                                interval.cause(), interval.fromNanos(), interval.untilNanos()));
        return all;
    }

    private Shard shardOf(Node node) {
        return Objects.requireNonNull(shards.get(node.shard));
    }
}
