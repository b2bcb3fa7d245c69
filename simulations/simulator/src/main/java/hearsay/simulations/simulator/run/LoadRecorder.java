package hearsay.simulations.simulator.run;

import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.recovery.Series;
import hearsay.simulations.simulator.judge.recovery.ShardLoad;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.NodeLoad;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Collects the load on each shard from the nodes' queues and the clients' history. It only reads,
/// so it does not change the run.
final class LoadRecorder {

    private final World world;
    private final SortedMap<Integer, ShardLoad> shards = new TreeMap<>();
    private final LongSupplier lastFaultNanos;
    private final BitSet faultTicks = new BitSet();
    private long terminatingNanos;

    LoadRecorder(World world, LongSupplier lastFaultNanos) {
        this.world = world;
        this.lastFaultNanos = lastFaultNanos;
        for (Host host : world.hosts()) {
            int slot = firstSlotOf(world.plan(), host.port());
            sampleNextTick(host, shardOf(slot), host.load(), 0);
        }
    }

    /// Returns the time at which a fault last began or ended. The deletion of a pod lasts until its
    /// process exits.
    long lastFaultNanos() {
        return Math.max(lastFaultNanos.getAsLong(), terminatingNanos);
    }

    /// Returns the ticks in which a fault began or ended.
    BitSet faultTicks() {
        return (BitSet) faultTicks.clone();
    }

    /// Adds the operations, and returns the shards by their first slot. Call it only once.
    List<ShardLoad> finish(History history) {
        Map<String, ShardLoad> byKey = new HashMap<>(); // never iterated
        for (int i = 0; i < history.requests().size(); i++) {
            Request request = history.requests().get(i);
            if (request.wasSent())
                add(request, byKey.computeIfAbsent(request.operation().key(), this::shardOfKey));
        }
        List<ShardLoad> all = new ArrayList<>(shards.values());
        ShardLoad.spreadDropped(history.dropped(), all);
        return all;
    }

    private static void add(Request request, ShardLoad shard) {
        long from = request.sentNanos();
        long until = Math.min(request.operation().completedNanos(), request.endNanos());
        if (request.isUnfinished()) shard.addUnfinished(from, until);
        else shard.addOperation(from, until, request.operation().outcome().isServed());
    }

    private ShardLoad shardOfKey(String key) {
        WorldPlan plan = world.plan();
        return shardOf(
                plan.masters() == 1 || !plan.isCluster() ? 0 : plan.shardOf(HashSlot.of(key)));
    }

    private void sampleNextTick(Host host, ShardLoad shard, NodeLoad before, int busyTicks) {
        int tick = Series.tickOf(world.nanos());
        Runnable sample =
                () -> {
                    NodeLoad load = host.load();
                    // A frozen node keeps its queue, although its clients may have left.
                    boolean counts = !host.isPaused();
                    shard.addSample(
                            tick,
                            load.servedCommands() - before.servedCommands(),
                            counts ? load.backlog() : 0,
                            counts ? load.oldestWaitNanos() : 0);
                    if (counts && load.isAcceptQueueFull()) shard.fullAcceptQueues().add(tick, 1);
                    boolean wasBusy = load.busyNanos() - before.busyNanos() >= Series.TICK_NANOS;
                    int spell = wasBusy ? busyTicks + 1 : 0;
                    shard.addBusySpell(tick, spell);
                    long charged = load.chargedCommands() - before.chargedCommands();
                    if (charged > 0 && host.isMaster()) shard.charged().add(tick, charged);
                    var pod = host.supervisor();
                    if (pod != null && pod.isTerminating()) terminatingNanos = world.nanos();
                    faultTicks.set(Series.tickOf(lastFaultNanos()));
                    sampleNextTick(host, shard, load, spell);
                };
        var _ = world.eventQueue().at((tick + 1) * Series.TICK_NANOS, sample);
    }

    private ShardLoad shardOf(int slot) {
        return shards.computeIfAbsent(slot, ShardLoad::new);
    }

    static int firstSlotOf(WorldPlan plan, int port) {
        if (plan.masters() == 1 || !plan.isCluster()) return 0;
        int index = plan.shardIndexOf(port);
        if (plan.observedNodes().isEmpty())
            return ClusterPlan.splitSlots(plan.masters()).get(index).first();
        var slots = plan.observedNodes().get(index).slots();
        return slots.isEmpty() ? 0 : slots.next(0);
    }
}
