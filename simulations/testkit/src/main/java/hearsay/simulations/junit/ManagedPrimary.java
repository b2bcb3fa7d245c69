package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A Redis and its replicas inside this JVM, behind a primary address that always leads to the
/// master and a reader address that leads to a replica.
///
/// The primary address moves on [#failover], and by itself when the master has been killed or
/// paused for `downAfterMillis`. A partition only stops replication, and causes no failover.
public final class ManagedPrimary extends NodeSet<RedisNode> {

    private final ManagedGroup group;
    private final List<RedisNode> nodes;

    private ManagedPrimary(ManagedGroup group, ApplicationLogin login) {
        super(login);
        this.group = group;
        nodes = Arrays.stream(group.ports()).mapToObj(port -> new RedisNode(this, port)).toList();
    }

    /// Starts a master with one replica, for use without the JUnit extension. Call [#close] to stop
    /// them.
    public static ManagedPrimary start() {
        return start(ManagedPrimaryOptions.DEFAULT);
    }

    /// Starts a group with the given options.
    public static ManagedPrimary start(ManagedPrimaryOptions options) {
        return start(options, Ports.ANY, Protection.NONE);
    }

    /// Starts a group with TLS or ACL users, on the given ports: the primary address, the reader
    /// address, the master, then its replicas.
    public static ManagedPrimary start(
            ManagedPrimaryOptions options, Ports ports, Protection protection) {
        return start(options, ports, protection, Processes.NONE);
    }

    private static ManagedPrimary start(
            ManagedPrimaryOptions options,
            Ports ports,
            Protection protection,
            Processes processes) {
        var common =
                protection.toCommon(
                        HostingLoader.readFiles(options.redisConf(), processes),
                        ports,
                        options.portCount());
        var login = ApplicationLogin.of(protection.users(), common.redisConf());
        var oldConnections = options.oldConnections().keyword();
        var group =
                translateTimeout(() ->
                        processes
                                .hostingFor(1 + options.replicas(), common)
                                .startManagedPrimary(
                                        options.replicas(),
                                        options.downAfterMillis(),
                                        oldConnections,
                                        common));
        return new ManagedPrimary(group, login);
    }

    static ManagedPrimary start(HearsayManagedPrimary annotation) {
        var options =
                new ManagedPrimaryOptions(
                        annotation.replicas(),
                        annotation.downAfterMillis(),
                        annotation.oldConnections(),
                        RedisConfLines.of(annotation.version(), annotation.redisConf()));
        var protection =
                new Protection(
                        List.of(annotation.users()), annotation.tls(), annotation.certificate());
        return start(
                options,
                Ports.of(annotation.ports()),
                protection,
                Processes.of(annotation.server()));
    }

    public String host() {
        return NodeByPort.HOST;
    }

    /// Returns the port of the primary address.
    public int port() {
        onAddressGiven();
        return group.primaryPort();
    }

    /// Returns the primary address, `127.0.0.1:port`.
    public String address() {
        return host() + ":" + port();
    }

    /// Returns the primary address as `redis://127.0.0.1:port`, or `rediss://…` with TLS.
    public String uri() {
        return (hasTls() ? "rediss://" : "redis://") + address();
    }

    /// Returns the port of the reader address. Its connections go to the replicas in turn, or to
    /// the master if no replica is available.
    public int readerPort() {
        onAddressGiven();
        return group.readerPort();
    }

    /// Returns the reader address, `127.0.0.1:port`.
    public String readerAddress() {
        return host() + ":" + readerPort();
    }

    /// Returns the node behind the primary address.
    public RedisNode master() {
        return node(group.master());
    }

    /// Returns a running replica of the master.
    ///
    /// @throws IllegalStateException if there is none
    public RedisNode replica() {
        return replicaOf(0);
    }

    /// Returns all other nodes, including those that are down.
    public List<RedisNode> replicas() {
        int master = group.master();
        return nodes.stream().filter(node -> node.port() != master).toList();
    }

    /// Kills the master, as with kill -9.
    ///
    /// @return the killed node
    public RedisNode killMaster() {
        var victim = master();
        victim.kill();
        return victim;
    }

    /// Moves the primary address to a replica without losing a write, as for planned maintenance.
    ///
    /// @return the new master
    /// @throws IllegalStateException if no replica can take over
    public RedisNode failover() {
        watch("failover", FaultWatch.Scope.DISCONNECTION);
        return translateTimeout(() -> node(group.failover()));
    }

    /// Like [#failover()], with another fate for the open connections than the configured one.
    public RedisNode failover(OldConnections oldConnections) {
        watch("failover", FaultWatch.Scope.DISCONNECTION);
        return translateTimeout(() -> node(group.failover(oldConnections.keyword())));
    }

    /// Waits until the primary address leads to a different node than when the test last waited (or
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

    /// Waits until every running replica has all writes made to the master before this call.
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
    int[] usedPorts() {
        return IntStream.concat(
                        IntStream.of(group.primaryPort(), group.readerPort()),
                        Arrays.stream(group.ports()))
                .toArray();
    }

    @Override
    ManagedGroup group() {
        return group;
    }

    @Override
    public String toString() {
        return host() + ":" + group.primaryPort();
    }
}
