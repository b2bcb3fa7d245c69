package hearsay.simulations.junit;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A Redis Cluster inside this JVM, with the operations that a test can perform on it.
///
/// Its nodes are the same as those of `./hearsay up`, on real ports of 127.0.0.1, with their own
/// clocks, timeouts and elections; only their bus and their disks are in memory. Each operation is
/// complete when its method returns, unless stated otherwise. Use the `await…` methods to wait for
/// its consequences; they are event-driven and fail with a [ClusterTimeout] that includes the
/// nodes' event log.
///
/// Partitions and [#bus] affect only traffic between nodes; the test's clients can reach every
/// running node.
///
/// With [Processes], the nodes run outside this JVM, and a method that cannot work there throws an
/// exception with the reason.
public final class Cluster extends NodeSet<ClusterNode> {

    private final ClusterGroup group;
    private final List<ClusterNode> nodes;

    private Cluster(ClusterGroup group, ApplicationLogin login) {
        super(login);
        this.group = group;
        nodes =
                Arrays.stream(group.ports())
                        .mapToObj(port -> new ClusterNode(this, group, port))
                        .toList();
    }

    /// Starts three masters with a replica each, for use without the JUnit extension. Call [#close]
    /// to stop them.
    public static Cluster start() {
        return start(ClusterOptions.DEFAULT);
    }

    /// Starts a cluster with the given options and waits until it is serving.
    public static Cluster start(ClusterOptions options) {
        return start(options, Ports.ANY);
    }

    /// Starts a cluster on the given ports. Masters get the first ones.
    public static Cluster start(ClusterOptions options, Ports ports) {
        return start(options, ports, Protection.NONE);
    }

    /// Starts a cluster with TLS or ACL users.
    public static Cluster start(ClusterOptions options, Ports ports, Protection protection) {
        return start(options, ports, protection, Processes.NONE);
    }

    /// Starts the nodes in separate JVMs, or as real servers.
    public static Cluster start(ClusterOptions options, Processes processes) {
        return start(options, Ports.ANY, Protection.NONE, processes);
    }

    /// Starts separate processes on the given ports, or with ACL users.
    public static Cluster start(
            ClusterOptions options, Ports ports, Protection protection, Processes processes) {
        var files = HostingLoader.readFiles(options.redisConf(), processes);
        var common = protection.toCommon(files, ports, options.nodes());
        var login = ApplicationLogin.of(protection.users(), common.redisConf());
        return translateTimeout(
                () -> new Cluster(start(options.withDefaultsOf(files), common, processes), login));
    }

    private static ClusterGroup start(ClusterOptions options, Common common, Processes processes) {
        return processes
                .hostingFor(options.nodes(), common)
                .startCluster(
                        options.masters(), options.replicas(), options.nodeTimeoutMillis(), common);
    }

    static Cluster start(HearsayCluster annotation) {
        var options =
                new ClusterOptions(
                        annotation.masters(),
                        annotation.replicas(),
                        annotation.nodeTimeoutMillis(),
                        RedisConfLines.of(annotation.version(), annotation.redisConf()));
        var protection =
                new Protection(
                        List.of(annotation.users()), annotation.tls(), annotation.certificate());
        return start(
                options,
                Ports.of(annotation.ports()),
                protection,
                Processes.of(annotation.jvms(), annotation.bus(), annotation.server()));
    }

    // ---- Addresses and roles. ----

    /// Returns `127.0.0.1:port` of a running node, for use as a client's seed address.
    public String address() {
        return addresses().get(0);
    }

    /// Returns the addresses of all running nodes, initial masters first.
    public List<String> addresses() {
        onAddressGiven();
        return nodes.stream().filter(ClusterNode::isUp).map(ClusterNode::address).toList();
    }

    /// Returns all nodes, including those that are down, initial masters first.
    @Override
    public List<ClusterNode> nodes() {
        return nodes;
    }

    /// Returns the hash slot of a key.
    public static int slot(String key) {
        return HashSlot.of(key);
    }

    /// Returns the node that serves a slot, or its last owner if none does.
    public ClusterNode master(int slot) {
        return masterOf(slot);
    }

    /// Returns a replica of the slot's master.
    ///
    /// @throws IllegalStateException if the master has no running replica
    public ClusterNode replica(int slot) {
        return replicaOf(slot);
    }

    /// Returns the running replicas of the slot's master.
    public List<ClusterNode> replicas(int slot) {
        return replicasOf(master(slot));
    }

    /// Returns the running replicas of a master.
    public List<ClusterNode> replicasOf(ClusterNode master) {
        return Arrays.stream(group.replicasOf(master.port())).mapToObj(this::node).toList();
    }

    // ---- Process faults. ----

    /// Kills the node that serves a slot, as with kill -9.
    ///
    /// @return the killed node
    public ClusterNode killMaster(int slot) {
        var victim = master(slot);
        kill(victim);
        return victim;
    }

    /// See [ClusterNode#kill].
    public void kill(ClusterNode node) {
        node.kill();
    }

    /// See [ClusterNode#restart].
    public void restart(ClusterNode node) {
        node.restart();
    }

    /// See [ClusterNode#pause].
    public void pause(ClusterNode node) {
        node.pause();
    }

    /// See [ClusterNode#resume].
    public void resume(ClusterNode node) {
        node.resume();
    }

    // ---- Network faults. ----

    /// Isolates the groups from each other until [#heal]. Data sent to another group is held. Nodes
    /// in no group still reach all.
    @SafeVarargs
    public final void partition(List<ClusterNode>... groups) {
        var sides = new ArrayList<List<ClusterNode>>();
        for (var side : groups) sides.add(side);
        partitionGroups(sides);
    }

    /// Cuts the given nodes, as a group, off from all others until [#heal].
    public void isolate(ClusterNode... isolated) {
        isolateGroup(List.of(isolated));
    }

    /// Returns a selector for cluster bus messages to drop or delay.
    public BusRoute bus() {
        return new BusRoute(group, expectedFaults());
    }

    // ---- Administration. ----

    /// Performs a manual failover: the first replica of the slot's master takes over without losing
    /// a write. Returns when the failover is complete and all nodes know of it.
    ///
    /// @return the new master
    public ClusterNode failover(int slot) {
        watch("failover", FaultWatch.Scope.NODES, master(slot).port());
        return translateTimeout(() -> node(group.failover(checkSlot(slot))));
    }

    /// Promotes the [selected][#nodes(String)] replica, or a replica of the selected master, with a
    /// manual failover like [#failover(int)].
    ///
    /// @return the new master
    /// @throws IllegalArgumentException unless the target is exactly one running node with a
    ///   replica or master
    public ClusterNode failover(String target) {
        List<ClusterNode> selected = nodes(target);
        ClusterNode replica = selected.get(0);
        if (selected.size() == 1 && replica.isMaster() && !replicasOf(replica).isEmpty())
            replica = replicasOf(replica).get(0);
        if (selected.size() > 1 || !replica.isUp() || replica.isMaster())
            throw new IllegalArgumentException(
                    "'%s' must match one running replica or its master, as 'master of slot 0' does, but matches %s"
                            .formatted(target, selected));
        int port = replica.port();
        watch("failover", FaultWatch.Scope.NODES, port);
        translateTimeout(() -> group.promote(port));
        return replica;
    }

    /// Prepares the migration of a slot to another master. Nothing moves until a method of the
    /// returned [Migration] is called.
    public Migration migrate(int slot, ClusterNode to) {
        group.disturb();
        return new Migration(group, checkSlot(slot), master(slot), to);
    }

    /// Prepares the atomic migration of slots from their common master to another. Nothing moves
    /// until a method of the returned [AtomicMigration] is called.
    ///
    /// @param lastSlot inclusive
    /// @throws IllegalStateException if the version has no atomic slot migration
    public AtomicMigration migrateAtomically(int firstSlot, int lastSlot, ClusterNode to) {
        checkRange(firstSlot, lastSlot);
        return new AtomicMigration(group, firstSlot, lastSlot, master(firstSlot), to);
    }

    /// Moves slots with their keys to a master, from whichever masters have them: atomically if the
    /// version can, and otherwise key by key. Returns when all nodes know the new owner.
    ///
    /// @param lastSlot inclusive
    public void moveSlots(int firstSlot, int lastSlot, ClusterNode to) {
        checkRange(firstSlot, lastSlot);
        if (IntStream.rangeClosed(firstSlot, lastSlot).allMatch(slot -> master(slot) == to))
            expectedFaults()
                    .addIneffective(
                            "moveSlots %s-%s".formatted(firstSlot, lastSlot),
                            to + " already has them");
        boolean isAtomic = group.hasAtomicMigration();
        for (int first = firstSlot, last; first <= lastSlot; first = last + 1) {
            ClusterNode from = master(first);
            last = first;
            while (isAtomic && last < lastSlot && master(last + 1) == from) last++;
            if (from == to) continue;
            if (isAtomic) migrateAtomically(first, last, to).finish();
            else migrate(first, to).finish();
        }
    }

    private static void checkRange(int firstSlot, int lastSlot) {
        if (checkSlot(firstSlot) > checkSlot(lastSlot))
            throw new IllegalArgumentException(
                    "the first slot " + firstSlot + " is greater than the last, " + lastSlot);
    }

    // ---- Waiting. ----

    /// Waits until all running nodes agree on slot ownership, report `cluster_state:ok` and suspect
    /// no running node, and every replica is in sync.
    @Override
    public void awaitHealthy() {
        super.awaitHealthy();
    }

    /// Waits until a slot has a different master than when the test last waited (or started), and
    /// all running nodes that can reach the new master know of it. The first wait after a manual
    /// failover returns at once.
    ///
    /// @return the new master
    public ClusterNode awaitFailover(int slot) {
        return awaitFailoverOf(slot);
    }

    /// Like [#awaitFailover(int)], with another timeout than 30 seconds.
    public ClusterNode awaitFailover(int slot, Duration timeout) {
        return awaitFailoverOf(slot, timeout);
    }

    /// Waits until every running replica of the slot's master has all writes made before this call,
    /// so that a subsequent failover loses none of them.
    public void awaitReplicated(int slot) {
        awaitReplicationOf(slot);
    }

    /// Like [#awaitReplicated(int)], with another timeout than 30 seconds.
    public void awaitReplicated(int slot, Duration timeout) {
        awaitReplicationOf(slot, timeout);
    }

    /// Waits until a node reports `cluster_state:fail`.
    public void awaitDown(ClusterNode node) {
        awaitDown(node, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitDown(ClusterNode)], with another timeout than 30 seconds.
    public void awaitDown(ClusterNode node, Duration timeout) {
        translateTimeout(() -> group.awaitDown(node.port(), checkTimeout(timeout)));
    }

    /// Waits until at least the given number of clients are blocked on a node, for example in BLPOP
    /// or WAIT.
    public void awaitBlocked(ClusterNode node, int clients) {
        awaitBlocked(node, clients, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitBlocked(ClusterNode, int)], with another timeout than 30 seconds.
    public void awaitBlocked(ClusterNode node, int clients, Duration timeout) {
        translateTimeout(() -> group.awaitBlocked(node.port(), clients, checkTimeout(timeout)));
    }

    @Override
    ClusterGroup group() {
        return group;
    }

    @Override
    List<ClusterNode> members() {
        return nodes;
    }
}
