package hearsay.simulations.launcher.live;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.BeliefLogConverter;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.belief.Belief;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.belief.NodeState;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import hearsay.simulations.simulator.output.page.LiveData;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Tracks a launched cluster over time: polls every node's role and view of the cluster, and reads
/// the logs from their first line.
///
/// Suspicions, which nodes log only at debug level, are derived from the polls. So are process
/// exits, which do not appear in the logs. Injected partitions are read from files.
final class LiveCluster {

    /// Event names that occur only in live clusters.
    private static final String ADDED = "added";

    private static final String REMOVED = "removed";

    /// Exceeds the time of a poll in which a node does not answer.
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LaunchedClusterView view;
    private final long startMillis;
    private final EventLog eventLog = new EventLog(this::elapsedNanos);
    private final BeliefLog beliefs = new BeliefLog();
    private final LogMerger logs;
    private final Map<String, ProcessCondition> conditions = new LinkedHashMap<>();
    private final Map<String, SortedMap<String, Belief>> lastBeliefs = new LinkedHashMap<>();
    private final Set<LaunchedMember> started = new HashSet<>(); // never iterated
    private final JvmBoxes jvms = new JvmBoxes();
    private boolean hasPolled;
    private volatile long polledNanos;
    private SortedSet<DirectedLink> loggedCuts = new TreeSet<>();
    private Optional<WorldEvent> healing = Optional.empty();
    private SortedSet<DirectedLink> lastCuts = new TreeSet<>();
    private volatile ClusterOverview overview = new ClusterOverview(List.of());
    private volatile boolean isRemoved;

    LiveCluster(LaunchedClusterView view, StateFile state) {
        this.view = view;
        startMillis =
                state.members().stream()
                        .mapToLong(member -> member.startedMillis())
                        .filter(millis -> millis > 0)
                        .min()
                        .orElseGet(System::currentTimeMillis);
        logs = new LogMerger(view.directory(), startMillis, eventLog);
    }

    long startMillis() {
        return startMillis;
    }

    /// Returns the time since the cluster started. Uses the wall clock, like the nodes' logs.
    long elapsedNanos() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond())
                + now.getNano()
                - TimeUnit.MILLISECONDS.toNanos(startMillis);
    }

    /// Returns true if the last poll found that the cluster was removed with `down`. Such a cluster
    /// does not come back, but another may be launched in its place.
    boolean isRemoved() {
        return isRemoved;
    }

    boolean isSentinel(String name) {
        return overview.sentinels().stream().anyMatch(row -> name.equals("" + row.member().port()));
    }

    /// Returns the result of the last poll.
    ClusterOverview overview() {
        return overview;
    }

    /// Polls all nodes, partitions and logs once.
    void poll() throws InterruptedException {
        Optional<StateFile> state = view.state();
        if (state.isEmpty()) {
            isRemoved = true;
            return;
        }
        List<NodeStatus> nodes = view.probeNodes(state.get());
        SortedSet<DirectedLink> cuts = view.cuts(state.get());
        overview = ClusterOverview.of(nodes, PrimaryProcess.masterPortIn(view.directory()));
        synchronized (this) {
            for (NodeStatus node : nodes) registerName(node);
            if (!hasPolled) replayPast(state.get());
            long now = elapsedNanos();
            for (NodeStatus node : nodes) observe(node, now);
            observeRemovals(nodes, now);
            jvms.learnAddresses(overview);
            hasPolled = true;
            polledNanos = now;
            // Wait for two equal polls: while a partition is being applied, only some nodes know
            // about it.
            if (cuts.equals(lastCuts)) observe(cuts, state.get().members().size(), now);
            lastCuts = cuts;
            logs.read(state.get().members(), now);
        }
    }

    private void replayPast(StateFile state) {
        var listener =
                new PastReplay.Listener() {
                    @Override
                    public void onCondition(
                            long nanos,
                            String node,
                            ProcessCondition previous,
                            ProcessCondition current,
                            boolean isExact) {
                        logEvent(
                                nanos,
                                node,
                                isExact
                                        ? transitionEvent(previous, current)
                                        : WorldEvent.of(
                                                WorldEvent.CRASH,
                                                "has stopped responding by now; the exact time was not recorded"));
                    }

                    @Override
                    public void onCuts(long nanos, SortedSet<DirectedLink> cuts) {
                        observe(cuts, state.members().size(), nanos);
                        lastCuts = cuts;
                    }
                };
        var journal =
                view.journal().read().stream()
                        .filter(entry -> entry.millis() >= startMillis)
                        .toList();
        new PastReplay(overview, eventLog.names(), beliefs, listener)
                .run(logs.peek(state.members()), journal, startMillis);
    }

    /// Returns the nodes whose logs cannot be read. Their history before the first poll is unknown.
    synchronized List<String> unreadableLogs() {
        return logs.unreadableLogs();
    }

    synchronized Timeline timeline() {
        return Timeline.of(eventLog);
    }

    /// Returns whether the last poll is recent enough to stand for the present.
    boolean isCurrent() {
        return elapsedNanos() - polledNanos <= MAX_AGE_NANOS;
    }

    /// Returns the updates that `data` has not sent yet, as one line. The page's time stops while
    /// no poll succeeds.
    synchronized JsonObject nextUpdate(LiveData data, LiveTraffic traffic) {
        return data.nextUpdate(
                        beliefs,
                        eventLog,
                        traffic.take(eventLog.names()),
                        traffic::isSeen,
                        Math.min(elapsedNanos(), polledNanos + MAX_AGE_NANOS))
                .put("jvms", jvms.describe(overview));
    }

    private static String nameOf(NodeStatus node) {
        return Integer.toString(node.member().port());
    }

    private void registerName(NodeStatus node) {
        for (ClusterNodesLine line : lines(node))
            if (line.isMyself()) eventLog.names().put(new NodeId(line.id()), nameOf(node));
    }

    private static List<ClusterNodesLine> lines(NodeStatus node) {
        return node.report().map(NodeReport::nodes).orElse(node.savedNodes());
    }

    private void observe(NodeStatus node, long now) {
        String name = nameOf(node);
        ProcessCondition condition = conditionOf(node);
        ProcessCondition previous = conditions.put(name, condition.ofProcess());
        if (previous != null && previous != condition.ofProcess())
            logEvent(now, name, transitionEvent(previous, condition));
        if (previous == null && hasPolled)
            logEvent(now, name, WorldEvent.of(ADDED, "joins the cluster"));
        if (node.report().isEmpty()) {
            if (previous == null) beliefs.recordState(now, name, lastKnownState(node, condition));
            else beliefs.recordCondition(now, name, condition);
            return;
        }
        var peerBeliefs = BeliefLogConverter.recordReport(now, node, eventLog.names(), beliefs);
        // A Sentinel logs its suspicions itself.
        if (!node.member().kind().isSentinel()) logSuspicions(now, name, peerBeliefs);
    }

    /// Only a process whose start was seen is known to be starting.
    private ProcessCondition conditionOf(NodeStatus node) {
        ProcessCondition condition = BeliefLogConverter.condition(node);
        if (!hasPolled || node.report().isPresent()) started.add(node.member());
        return condition == ProcessCondition.SILENT && !started.contains(node.member())
                ? ProcessCondition.STARTING
                : condition;
    }

    /// Records the removal of nodes that are no longer members.
    private void observeRemovals(List<NodeStatus> nodes, long now) {
        List<String> members = nodes.stream().map(LiveCluster::nameOf).toList();
        for (String name : List.copyOf(conditions.keySet())) {
            if (members.contains(name)) continue;
            conditions.remove(name);
            lastBeliefs.remove(name);
            logs.forget(name);
            beliefs.recordCondition(now, name, ProcessCondition.REMOVED);
            logEvent(now, name, WorldEvent.of(REMOVED, "was removed from the cluster"));
        }
    }

    /// Returns a node's state according to the other nodes, for a node that has not answered since
    /// the first poll.
    private NodeState lastKnownState(NodeStatus node, ProcessCondition condition) {
        Row row =
                overview.rows().stream()
                        .filter(candidate -> candidate.member().equals(node.member()))
                        .findFirst()
                        .orElseThrow();
        return new NodeState(
                condition,
                row.isMaster(),
                row.isReplica() && row.masterPort() > 0 ? "" + row.masterPort() : "",
                row.line().map(ClusterNodesLine::configEpoch).orElse(0L),
                0,
                false);
    }

    private static WorldEvent transitionEvent(ProcessCondition previous, ProcessCondition now) {
        return switch (now) {
            case DOWN, REMOVED -> WorldEvent.of(WorldEvent.CRASH, "has stopped");
            case PAUSED -> WorldEvent.of(WorldEvent.PAUSE, "paused");
            case UP, STARTING, SILENT, LOCKED ->
                    previous == ProcessCondition.PAUSED
                            ? WorldEvent.of(WorldEvent.RESUME, "is resumed")
                            : WorldEvent.of(WorldEvent.RESTART, "is running again");
        };
    }

    private void logSuspicions(long now, String name, SortedMap<String, Belief> peerBeliefs) {
        SortedMap<String, Belief> previous = lastBeliefs.getOrDefault(name, new TreeMap<>());
        peerBeliefs.forEach((subject, belief) -> {
            Belief previousBelief = previous.get(subject);
            boolean isNew = previousBelief != null && previousBelief.health() == Health.OK;
            if (belief.health() == Health.PFAIL && isNew)
                logEvent(
                        now,
                        name,
                        WorldEvent.of(
                                EventNames.SUSPECTS,
                                "suspects %s: no answer for too long (PFAIL)".formatted(subject)));
        });
        lastBeliefs.put(name, peerBeliefs);
    }

    /// Logs a change of the cuts as the end of one partition and the start of the next.
    private void observe(SortedSet<DirectedLink> cuts, int members, long now) {
        if (cuts.equals(loggedCuts)) return;
        loggedCuts = cuts;
        healing.ifPresent(event -> logEvent(now, EventLogEntry.WORLD, event));
        healing = Optional.empty();
        if (cuts.isEmpty()) return;
        SortedSet<String> names = findIsolatedNodes(cuts, members);
        String text = String.join(" ", PartitionManager.describe(cuts));
        logEvent(
                now,
                EventLogEntry.WORLD,
                WorldEvent.of(WorldEvent.PARTITION, text)
                        .withDetail(WorldEvent.NODES, String.join(" ", names)));
        healing =
                Optional.of(
                        WorldEvent.of(WorldEvent.HEAL, "healed: " + String.join(", ", names))
                                .withDetail(WorldEvent.NODES, String.join(" ", names))
                                .with(new Fact.FaultEnded(text)));
    }

    /// Returns the nodes that are cut off from most others or, if there are none, all nodes
    /// affected by any cut.
    private static SortedSet<String> findIsolatedNodes(SortedSet<DirectedLink> cuts, int members) {
        Map<Integer, Set<Integer>> unreachablePeers = new TreeMap<>();
        for (DirectedLink cut : cuts) {
            unreachablePeers.computeIfAbsent(cut.from(), _ -> new TreeSet<>()).add(cut.to());
            unreachablePeers.computeIfAbsent(cut.to(), _ -> new TreeSet<>()).add(cut.from());
        }
        var isolated = new TreeSet<String>();
        var nodes = new TreeSet<String>();
        unreachablePeers.forEach((port, others) -> {
            nodes.add(port.toString());
            if (others.size() * 2 > members - 1) isolated.add(port.toString());
        });
        return isolated.isEmpty() ? nodes : isolated;
    }

    private void logEvent(long now, String name, WorldEvent action) {
        logs.add(new EventLogEntry(now, name, Log.Level.NOTICE, action));
    }
}
