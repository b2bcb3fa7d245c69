package hearsay.simulations.testkit.group;

import hearsay.simulations.testkit.hosting.FaultWatch;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;

/// Starts the watches of one test's faults, and passes the test's later actions to them.
/// Thread-safe.
final class NodeFaultWatches {
    private final Backend backend;
    private final ToIntFunction<GroupNode> shardOf;
    private final IntPredicate isSentinel;
    private final List<NodeFaultWatch> watches = new CopyOnWriteArrayList<>();
    private volatile boolean hasTestData;

    /// The number of faults that preceded the test's last query; -1 if it has made none.
    private volatile int faultsBeforeQuery = -1;

    /// @param shardOf returns the same number for the nodes that hold the same keys
    NodeFaultWatches(Backend backend, ToIntFunction<GroupNode> shardOf, IntPredicate isSentinel) {
        this.isSentinel = isSentinel;
        this.backend = backend;
        this.shardOf = shardOf;
    }

    /// @param hasKeys true if the next test begins with keys
    void reset(boolean hasKeys) {
        watches.clear();
        hasTestData = hasKeys;
        faultsBeforeQuery = -1;
    }

    /// @param ports the fault's targets; empty for all nodes
    NodeFaultWatch start(String text, FaultWatch.Scope scope, List<Integer> ports) {
        List<Integer> targets =
                ports.isEmpty() ? backend.nodes().stream().map(GroupNode::port).toList() : ports;
        var watch =
                new NodeFaultWatch(
                        backend,
                        text,
                        scope,
                        targets,
                        shardsOf(targets),
                        isSentinel,
                        hasTestData || !watches.isEmpty(),
                        this::hasAnyReached);
        watches.add(watch);
        return watch;
    }

    /// Forgets the watch of something that turned out to be no fault on nodes.
    void discard(NodeFaultWatch watch) {
        watches.remove(watch);
    }

    private boolean hasAnyReached() {
        return watches.stream().anyMatch(NodeFaultWatch::hasReachedApplication);
    }

    private List<Integer> shardsOf(List<Integer> ports) {
        List<Integer> shards =
                backend.nodes().stream()
                        .filter(node -> ports.contains(node.port()))
                        .map(shardOf::applyAsInt)
                        .toList();
        return backend.nodes().stream()
                .filter(node -> shards.contains(shardOf.applyAsInt(node)))
                .map(GroupNode::port)
                .toList();
    }

    /// Returns whether the test has queried a node itself since its last fault. An earlier call may
    /// only have prepared the nodes for an application.
    boolean hasTestReadOutcome() {
        return faultsBeforeQuery == watches.size();
    }

    void onCall(String... args) {
        if (CommandPurpose.isQuery(args)) faultsBeforeQuery = watches.size();
        if (!CommandPurpose.mayConcernState(args)) return;
        hasTestData = true;
        watches.forEach(NodeFaultWatch::onDataCall);
    }

    void onResumed(int port) {
        watches.forEach(watch -> watch.onResumed(port));
    }

    void onKilled(int port) {
        watches.forEach(watch -> watch.onKilled(port));
    }

    void logWaitingCommands() {
        watches.forEach(NodeFaultWatch::logWaitingCommands);
    }

    boolean hideAttempts() {
        return watches.stream().anyMatch(NodeFaultWatch::hidesAttempts);
    }
}
