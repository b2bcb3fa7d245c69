package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A Redis, its replicas and the Sentinels that monitor them, inside this JVM on real ports of
/// 127.0.0.1, with the operations that a test can perform on them.
///
/// Each operation is complete when its method returns. Use the `await…` methods to wait for its
/// consequences; they are event-driven and fail with a [ClusterTimeout] that includes the nodes'
/// event log.
///
/// With [Processes], the nodes run outside this JVM, and a method that cannot work there throws an
/// exception with the reason.
public final class Sentinels extends NodeSet<RedisNode> {

    private final SentinelOptions options;
    private final ServerGroup group;
    private final List<RedisNode> nodes;

    private Sentinels(SentinelOptions options, ServerGroup group, ApplicationLogin login) {
        super(login);
        this.options = options;
        this.group = group;
        nodes = Arrays.stream(group.ports()).mapToObj(port -> new RedisNode(this, port)).toList();
    }

    /// Starts a master with two replicas and three Sentinels, for use without the JUnit extension.
    /// Call [#close] to stop them.
    public static Sentinels start() {
        return start(SentinelOptions.DEFAULT);
    }

    /// Starts a group with the given options.
    public static Sentinels start(SentinelOptions options) {
        return start(options, Ports.ANY);
    }

    /// Starts a group on the given ports: first the master, then its replicas, then the Sentinels.
    public static Sentinels start(SentinelOptions options, Ports ports) {
        return start(options, ports, Protection.NONE);
    }

    /// Starts a group with TLS, or with ACL users on the master and its replicas. Sentinels have no
    /// users.
    public static Sentinels start(SentinelOptions options, Ports ports, Protection protection) {
        return start(options, ports, protection, Processes.NONE);
    }

    /// Starts the nodes in separate JVMs, or as real servers.
    public static Sentinels start(SentinelOptions options, Processes processes) {
        return start(options, Ports.ANY, Protection.NONE, processes);
    }

    /// Starts separate processes on the given ports, or with ACL users.
    public static Sentinels start(
            SentinelOptions options, Ports ports, Protection protection, Processes processes) {
        for (String line : options.redisConf())
            if (line.matches("(?is)\\s*sentinel\\s.*"))
                throw new IllegalArgumentException(
                        "redisConf cannot configure the Sentinels; use downAfterMillis, include a sentinel.conf, or send SENTINEL SET to each of sentinels() with call");
        var files = HostingLoader.readFiles(options.redisConf(), processes);
        SentinelOptions effective = options.withDefaultsOf(files);
        var common = protection.toCommon(files, ports, options.nodes());
        var login = ApplicationLogin.of(protection.users(), common.redisConf());
        return translateTimeout(
                () -> new Sentinels(effective, start(effective, common, processes), login));
    }

    private static ServerGroup start(SentinelOptions options, Common common, Processes processes) {
        return processes
                .hostingFor(1 + options.replicas(), common)
                .startServers(
                        options.replicas(),
                        options.sentinels(),
                        options.masterName(),
                        options.downAfterMillis(),
                        common);
    }

    /// Starts the group that an annotation describes.
    public static Sentinels start(HearsaySentinel annotation) {
        var requested =
                new SentinelOptions(
                        annotation.replicas(),
                        annotation.sentinels(),
                        annotation.masterName(),
                        annotation.downAfterMillis(),
                        RedisConfLines.of(annotation.version(), annotation.redisConf()));
        var protection =
                new Protection(
                        List.of(annotation.users()), annotation.tls(), annotation.certificate());
        return start(
                requested,
                Ports.of(annotation.ports()),
                protection,
                Processes.of(annotation.jvms(), annotation.bus(), annotation.server()));
    }

    /// Returns the name by which clients look up the master.
    public String masterName() {
        return options.masterName();
    }

    /// Returns `127.0.0.1:port` of each Sentinel, for use as clients' seed addresses.
    public List<String> addresses() {
        onAddressGiven();
        return sentinels().stream().map(RedisNode::address).toList();
    }

    /// Returns all Sentinels, including those that are down.
    public List<RedisNode> sentinels() {
        return nodes.subList(1 + options.replicas(), nodes.size());
    }

    /// Returns the master that the Sentinels report or, while they disagree, the previous one.
    public RedisNode master() {
        return node(group.master());
    }

    /// Returns a running replica of the master.
    ///
    /// @throws IllegalStateException if there is none
    public RedisNode replica() {
        return replicaOf(0);
    }

    /// Returns all servers other than the master, including those that are down.
    public List<RedisNode> replicas() {
        int master = group.master();
        return nodes.subList(0, 1 + options.replicas()).stream()
                .filter(node -> node.port() != master)
                .toList();
    }

    /// Kills the master, as with kill -9.
    ///
    /// @return the killed node
    public RedisNode killMaster() {
        var victim = master();
        victim.kill();
        return victim;
    }

    /// Isolates the groups from each other until [#heal]. Data sent to another group is held. Nodes
    /// in no group still reach all, and the test's clients can reach every running node.
    @SafeVarargs
    public final void partition(List<RedisNode>... groups) {
        var sides = new ArrayList<List<RedisNode>>();
        for (var side : groups) sides.add(side);
        partitionGroups(sides);
    }

    /// Promotes a replica with SENTINEL FAILOVER and waits until all Sentinels report it. As in
    /// Redis, the old master accepts writes for some more seconds, which are then lost.
    /// [#awaitHealthy()] waits until it is a replica.
    ///
    /// @return the new master
    public RedisNode failover() {
        watch("failover", FaultWatch.Scope.NODES);
        return translateTimeout(() -> node(group.failover()));
    }

    /// Waits until all Sentinels report a different master than when the test last waited (or
    /// started).
    ///
    /// @return the new master
    public RedisNode awaitFailover() {
        return awaitFailoverWithin(NodeGroup.TIMEOUT);
    }

    /// Like [#awaitFailover()], with another timeout than 30 seconds.
    public RedisNode awaitFailoverWithin(Duration timeout) {
        return awaitFailoverOf(0, timeout);
    }

    /// Waits until every running replica has all writes made to the master before this call, so
    /// that a subsequent failover loses none of them.
    public void awaitReplicated() {
        awaitReplicatedWithin(NodeGroup.TIMEOUT);
    }

    /// Like [#awaitReplicated()], with another timeout than 30 seconds.
    public void awaitReplicatedWithin(Duration timeout) {
        awaitReplicationOf(0, timeout);
    }

    @Override
    List<RedisNode> members() {
        return nodes;
    }

    @Override
    ServerGroup group() {
        return group;
    }
}
