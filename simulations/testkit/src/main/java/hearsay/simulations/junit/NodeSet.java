package hearsay.simulations.junit;

import hearsay.gossip.model.Slot;
import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// The common type of [Cluster], [Sentinels] and [ManagedPrimary]: masters with replicas that can
/// replace them. Outside a cluster, the one master serves every slot, so this works for all three:
///
/// ```java
/// void replaceMaster(NodeSet<?> group, String key) {
///     int slot = Cluster.slot(key);
///     group.awaitReplicationOf(slot);
///     group.kill(group.masterOf(slot));
///     group.awaitFailoverOf(slot, Duration.ofSeconds(20));
/// }
/// ```
///
/// @param <N> the node type
public abstract class NodeSet<N extends RedisNode> extends Nodes {

    // No method here or in Nodes overloads a released one without parameters, such as master().
    // That
    // would make a method reference ambiguous, as in assertDoesNotThrow(sentinels::awaitFailover).

    NodeSet(ApplicationLogin login) {
        super(login);
    }

    /// Returns all nodes, including those that are down.
    abstract List<N> members();

    /// Returns all nodes and Sentinels, including those that are down, initial masters first.
    public List<N> nodes() {
        return members();
    }

    /// Returns the nodes that a target selects now. Targets are written as in a scenario and on the
    /// command line:
    ///
    /// ```
    /// master of slot 0           master of key user:1      master, if there is only one
    /// best replica of slot 0     worst, first, any         replicas of slot 0: all of them
    /// any master                 any 2 replicas, any node, any sentinel
    /// all masters                all replicas, all sentinels, all
    /// minority of the masters    majority of the masters
    /// master of slot 0 and its replicas, any replica       several, separated by commas
    /// ```
    ///
    /// A port, an address or an ID prefix is also a target. `any` chooses at random on each call.
    ///
    /// @throws IllegalArgumentException if the target is invalid or matches no node
    public List<N> nodes(String target) {
        return Arrays.stream(group().select(target)).mapToObj(this::node).toList();
    }

    /// Returns the node that serves a slot, or its last owner if none does.
    public N masterOf(int slot) {
        return node(group().master(checkSlot(slot)));
    }

    /// Returns a running replica of the slot's master.
    ///
    /// @throws IllegalStateException if there is none
    public N replicaOf(int slot) {
        int[] ports = group().replicasOf(masterOf(slot).port());
        if (ports.length == 0)
            throw new IllegalStateException("the master of slot " + slot + " has no replica");
        return node(ports[0]);
    }

    /// Arms a fault on the client connections of the nodes that are [selected][#nodes(String)] now.
    /// Otherwise like [#inject(ClientFault)].
    public InjectedFault inject(String target, ClientFault fault) {
        return injectAt(fault, group().select(target));
    }

    /// Kills the [selected][#nodes(String)] nodes, as with kill -9, and returns them.
    public List<N> kill(String target) {
        List<N> selected = nodes(target);
        killAll(NodeByPort.ports(selected));
        return selected;
    }

    /// Kills a node, as with kill -9. Its disk is kept.
    public void kill(RedisNode node) {
        node.kill();
    }

    /// Alias of [#kill(String)], named after the scenario keyword.
    public List<N> crash(String target) {
        return kill(target);
    }

    /// Restarts the [selected][#nodes(String)] nodes and returns them. As in a scenario, a node
    /// that is still running is killed first.
    public List<N> restart(String target) {
        return apply(
                target,
                node -> {
                    if (node.isUp()) node.kill();
                    node.restart();
                });
    }

    /// Starts a node from its disk after [#kill(RedisNode)]. A running node is left alone, and the
    /// test fails with the doubt `no-effect`.
    public void restart(RedisNode node) {
        node.restart();
    }

    /// Pauses the [selected][#nodes(String)] nodes, as with SIGSTOP, and returns them.
    public List<N> pause(String target) {
        List<N> selected = nodes(target);
        pauseAll(NodeByPort.ports(selected));
        return selected;
    }

    /// Pauses a node, as with SIGSTOP. Its connections stay open.
    public void pause(RedisNode node) {
        node.pause();
    }

    /// Resumes the [selected][#nodes(String)] nodes and returns them.
    public List<N> resume(String target) {
        return apply(target, NodeByPort::resume);
    }

    /// Resumes a node, if it is paused.
    public void resume(RedisNode node) {
        node.resume();
    }

    /// Cuts the [selected][#nodes(String)] nodes, as a group, off from all others until [#heal],
    /// and returns them.
    public List<N> isolate(String target) {
        List<N> selected = nodes(target);
        if (selected.size() == members().size())
            throw new IllegalArgumentException(
                    "'" + target + "' matches every node; leave at least one on the other side");
        isolateGroup(selected);
        return selected;
    }

    /// Keeps all further writes to the only master from its replicas, until [WriteLoss#failover]
    /// loses them. Earlier writes are safe.
    ///
    /// @throws IllegalArgumentException if there are several masters
    /// @throws IllegalStateException unless the master and a replica are running
    public WriteLoss loseWrites() {
        return loseWrites("master");
    }

    /// Like [#loseWrites()], for the [selected][#nodes(String)] master: `"master of key order"`.
    public WriteLoss loseWrites(String target) {
        List<N> selected = nodes(target);
        if (selected.size() > 1)
            throw new IllegalArgumentException(
                    "'%s' must match one master, but matches %s".formatted(target, selected));
        var loss = translateTimeout(() -> countedFaults().loseWrites(selected.get(0).port()));
        return new WriteLoss(
                loss,
                expectedFaults().add("loseWrites " + selected, loss::lost, loss::whyNoneLost));
    }

    /// Returns the record of messages and events, which begins with the first call in a test.
    public ProtocolRecorder protocol() {
        return new ProtocolRecorder(this);
    }

    /// Waits until a slot has a different master than when the test last waited (or started), and
    /// the group agrees on it. The first wait after a manual failover returns at once.
    ///
    /// @return the new master
    /// @throws ClusterTimeout with the reason, such as a missing majority
    public N awaitFailoverOf(int slot) {
        return awaitFailoverOf(slot, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitFailoverOf(int)], with another timeout than 30 seconds.
    public N awaitFailoverOf(int slot, Duration timeout) {
        return node(
                translateTimeout(
                        () -> group().awaitFailover(checkSlot(slot), checkTimeout(timeout))));
    }

    /// Waits until every running replica of the slot's master has all writes made before this call,
    /// so that a subsequent failover loses none of them.
    public void awaitReplicationOf(int slot) {
        awaitReplicationOf(slot, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitReplicationOf(int)], with another timeout than 30 seconds.
    public void awaitReplicationOf(int slot, Duration timeout) {
        N master = masterOf(slot);
        translateTimeout(() -> group().awaitReplicated(master.port(), checkTimeout(timeout)));
        if (group().replicasOf(master.port()).length == 0)
            reportNoEffect(
                    "awaitReplicated did nothing, because %s has no running replica. Wait until the group is healthy first."
                            .formatted(master));
    }

    /// Waits until this many JVMs are running, and each sees exactly those as members of the Akka
    /// cluster that are up and reachable.
    ///
    /// @return the members
    /// @throws IllegalStateException without [ClusterBus#AKKA]
    public List<AkkaMember> awaitAkkaMembers(int count) {
        return awaitAkkaMembers(count, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitAkkaMembers(int)], with another timeout than 30 seconds.
    public List<AkkaMember> awaitAkkaMembers(int count, Duration timeout) {
        if (count < 1)
            throw new IllegalArgumentException("count must be at least 1, but was " + count);
        translateTimeout(
                () -> launched("Akka cluster").awaitAkkaMembers(count, checkTimeout(timeout)));
        return members().stream()
                .filter(node -> node.isUp() && !node.isPaused())
                .findFirst()
                .orElseThrow()
                .akkaMembers();
    }

    private CountedFaults countedFaults() {
        return (CountedFaults) group();
    }

    void isolateGroup(List<N> isolated) {
        partitionGroups(
                List.of(isolated, members().stream().filter(n -> !isolated.contains(n)).toList()));
    }

    void partitionGroups(List<List<N>> groups) {
        int[][] ports = groups.stream().map(NodeByPort::ports).toArray(int[][]::new);
        watch("partition " + Arrays.deepToString(ports), FaultWatch.Scope.BETWEEN_NODES);
        expectedFaults()
                .add(
                        "partition " + Arrays.deepToString(ports),
                        countedFaults().countedPartition(ports),
                        () ->
                                "it cut no connection; the nodes on its sides were down, already cut off, or not connected to each other");
    }

    N node(int port) {
        for (N node : members()) if (node.port() == port) return node;
        throw new IllegalStateException("no node has port " + port);
    }

    private List<N> apply(String target, Consumer<N> action) {
        List<N> selected = nodes(target);
        selected.forEach(action);
        return selected;
    }

    static int checkSlot(int slot) {
        if (!Slot.isValid(slot)) throw new IllegalArgumentException("no such slot: " + slot);
        return slot;
    }
}
