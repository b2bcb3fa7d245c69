package hearsay.simulations.simulator.judge.belief;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.observer.status.ServerStatus;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Samples the nodes of a world and records their views. A node is sampled whenever the event log
/// mentions it, and all nodes are sampled periodically because many view changes are not logged.
/// Sampling does not affect the run.
///
/// Large worlds are sampled less often, because the cost is quadratic in the number of nodes.
public final class BeliefRecorder {

    private static final long BASE_INTERVAL_NANOS = 100_000_000;

    private static final long SLOT_NANOS = 5_000_000;

    /// Largest world, in nodes, that the base sampling interval is meant for.
    private static final int BASE_NODE_COUNT = 20;

    private final World world;
    private final NodeNames names;
    private final BeliefLog log = new BeliefLog();
    private final Set<String> pending = new LinkedHashSet<>();
    private final Map<String, Long> offsets = new LinkedHashMap<>();
    private final long intervalNanos;

    private BeliefRecorder(World world) {
        this.world = world;
        names = world.eventLog().names();
        intervalNanos =
                BASE_INTERVAL_NANOS * Math.max(1, world.processes().size() / BASE_NODE_COUNT);
    }

    /// Starts recording, for as long as the world runs.
    public static BeliefRecorder of(World world) {
        var recorder = new BeliefRecorder(world);
        var _ = world.eventLog().subscribe(recorder::onEntry);
        recorder.sampleAll();
        return recorder;
    }

    public BeliefLog log() {
        return log;
    }

    /// Samples a node's keys and open slots as keys arrive, and again when their slot has probably
    /// been closed. A slot of a reshard is open for much less than the usual interval.
    public void watchMigration(String node) {
        Host host = world.host(Integer.parseInt(node));
        recordHoldings(host);
        var _ = world.eventQueue().after(SLOT_NANOS, () -> recordHoldings(host));
    }

    private void recordHoldings(Host host) {
        var status = host.status();
        if (status != null && !world.sentinels().contains(host))
            log.recordHoldings(
                    status.keysCountedNanos(world.nanos()), host.name(), holdingsOf(status));
    }

    /// Defers sampling until the current event has finished, because entries are logged in the
    /// middle of a state change.
    private void onEntry(EventLogEntry entry) {
        if (pending.isEmpty()) {
            var _ = world.eventQueue().after(0, this::samplePending);
        }
        pending.add(entry.source());
    }

    private void samplePending() {
        boolean view = pending.contains(EventLogEntry.WORLD);
        for (Host host : world.processes()) {
            if (view || pending.contains(host.name())) sample(host);
            if (pending.contains(host.name())) recordHoldings(host);
        }
        pending.clear();
    }

    private void sampleAll() {
        for (Host host : world.processes()) sample(host);
        recordLag();
        var _ = world.eventQueue().after(intervalNanos, this::sampleAll);
    }

    /// Records replication lag. A master that is down keeps its last offset, because its replicas
    /// still lack what it had written.
    private void recordLag() {
        for (Host host : world.hosts()) {
            var status = host.status();
            if (status != null) offsets.put(host.name(), status.offset());
        }
        for (Host host : world.hosts()) {
            var status = host.status();
            if (status == null || status.masterPort().isEmpty()) continue;
            Long masterOffset = offsets.get(Integer.toString(status.masterPort().getAsInt()));
            Long replicaOffset = offsets.get(host.name());
            if (masterOffset != null && replicaOffset != null)
                log.lag(world.nanos(), host.name(), masterOffset - replicaOffset);
        }
    }

    private void sample(Host host) {
        long now = world.nanos();
        var status = host.status();
        if (status == null) {
            log.recordCondition(
                    now,
                    host.name(),
                    !host.isUp()
                            ? ProcessCondition.DOWN
                            : host.isPaused()
                                    ? ProcessCondition.PAUSED
                                    : ProcessCondition.STARTING);
            return;
        }
        var cluster = status.cluster();
        if (cluster != null) sampleMember(now, host, cluster);
        else if (world.sentinels().contains(host)) sampleSentinel(now, host, status);
        else sampleServer(now, host, status);
        if (!world.sentinels().contains(host))
            log.sampleHoldings(status.keysCountedNanos(now), host.name(), holdingsOf(status));
    }

    private static ProcessCondition condition(Host host) {
        return host.isPaused() ? ProcessCondition.PAUSED : ProcessCondition.UP;
    }

    private void sampleMember(long now, Host host, ClusterStatus member) {
        var view = new TreeMap<String, Belief>();
        NodesConf conf = member.conf();
        for (NodesConf.Entry entry : conf.nodes()) view.put(names.of(entry.id()), belief(entry));
        var self = view.get(names.of(member.id()));
        if (self == null) return;
        log.recordState(
                now,
                host.name(),
                new NodeState(
                        condition(host),
                        self.isMaster(),
                        self.master(),
                        self.configEpoch(),
                        conf.currentEpoch(),
                        member.isOk()));
        log.recordBeliefs(now, host.name(), view);
    }

    private Holdings holdingsOf(ServerStatus status) {
        var cluster = status.cluster();
        if (cluster == null) return new Holdings(status.keyCount(), List.of());
        Map<Integer, String> migrating = new TreeMap<>();
        Map<Integer, String> importing = new TreeMap<>();
        for (NodesConf.Entry entry : cluster.conf().nodes())
            for (var open : entry.openSlots())
                (open.importing() ? importing : migrating).put(open.slot(), names.of(open.peer()));
        return Holdings.of(status.keyCount(), migrating, importing);
    }

    private Belief belief(NodesConf.Entry entry) {
        var master = entry.master();
        return new Belief(
                (entry.flags() & NodeFlags.MASTER) != 0,
                master == null ? "" : names.of(master),
                health(entry.flags()),
                entry.configEpoch(),
                entry.slots(),
                entry.connected());
    }

    private static Health health(int flags) {
        if ((flags & NodeFlags.FAIL) != 0) return Health.FAIL;
        return (flags & NodeFlags.PFAIL) != 0 ? Health.PFAIL : Health.OK;
    }

    /// A standalone server has no view of other nodes.
    private void sampleServer(long now, Host host, ServerStatus status) {
        boolean isMaster = status.masterPort().isEmpty();
        String master = isMaster ? "" : Integer.toString(status.masterPort().getAsInt());
        log.recordState(
                now, host.name(), new NodeState(condition(host), isMaster, master, 0, 0, true));
    }

    /// Records a Sentinel's view of its masters.
    private void sampleSentinel(long now, Host host, ServerStatus status) {
        SortedMap<String, Belief> view = new TreeMap<>();
        for (var master : status.monitoredMasters()) {
            view.put(
                    Integer.toString(master.port()),
                    new Belief(true, "", master.health(), 0, SlotSet.EMPTY, true));
        }
        log.recordState(now, host.name(), new NodeState(condition(host), false, "", 0, 0, true));
        log.recordBeliefs(now, host.name(), view);
    }
}
