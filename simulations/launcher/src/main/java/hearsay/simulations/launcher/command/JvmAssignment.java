package hearsay.simulations.launcher.command;

import hearsay.gossip.model.Address;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.node.config.ClusterSettings;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Assigns a plan's nodes to JVMs round-robin, keeping each replica out of its master's JVM unless
/// there is only one JVM. For 3 masters with one replica each:
///
/// ```
/// 2 JVMs:  7000 7002 7004 | 7001 7003 7005
/// 3 JVMs:  7000 7005 | 7001 7003 | 7002 7004
/// ```
///
/// Each node has its own bus port. The exception is `--cluster-bus akka`, where the nodes of a JVM
/// share its remoting port, which is derived from the first node's port.
///
/// @param jvmCount the number of JVMs, from 1 to the number of nodes
/// @param kind the kind of all nodes except those in `redisServerPorts`
/// @param overAkka true if the nodes also communicate through Akka remoting
/// @param redisServerPorts the ports of redis-server nodes in a mixed cluster
record JvmAssignment(
        ClusterPlan plan,
        NodeKind kind,
        int jvmCount,
        boolean overAkka,
        Set<Integer> redisServerPorts) {

    JvmAssignment {
        if (jvmCount < 1)
            throw CommandFailedException.usage(
                    "--jvms must be at least 1, but was " + jvmCount + ".");
        if (jvmCount > plan.size())
            throw new CommandFailedException(
                    "More JVMs than nodes: --jvms %s for %s nodes."
                            .formatted(jvmCount, plan.size()));
        if (kind == NodeKind.REDIS_SERVER && jvmCount != plan.size())
            throw new CommandFailedException(
                    "Each redis-server is a separate process. Remove --jvms.");
        if (!redisServerPorts.isEmpty()) checkMixedCluster(plan, jvmCount, redisServerPorts);
        if (overAkka && (kind != NodeKind.HEARSAY || !redisServerPorts.isEmpty()))
            throw new CommandFailedException(
                    "redis-server cannot use the Akka bus. Remove --cluster-bus.");
        redisServerPorts = Set.copyOf(redisServerPorts);
    }

    private static void checkMixedCluster(
            ClusterPlan plan, int jvmCount, Set<Integer> redisServerPorts) {
        for (int port : redisServerPorts)
            if (port < plan.firstPort() || port > plan.lastPort())
                throw new CommandFailedException(
                        "No node is on port %s: the ports are %s to %s."
                                .formatted(port, plan.firstPort(), plan.lastPort()));
        if (jvmCount != plan.size())
            throw new CommandFailedException(
                    "Each redis-server is a separate process. Remove --jvms.");
    }

    JvmAssignment(ClusterPlan plan, NodeKind kind, int jvmCount) {
        this(plan, kind, jvmCount, false, Set.of());
    }

    /// Returns an assignment with one process per node.
    static JvmAssignment onePerNode(ClusterPlan plan, NodeKind kind) {
        return new JvmAssignment(plan, kind, plan.size());
    }

    JvmAssignment overAkka(boolean enabled) {
        return new JvmAssignment(plan, kind, jvmCount, enabled, redisServerPorts);
    }

    /// Returns a copy with redis-server nodes on these ports.
    JvmAssignment withRedisServerPorts(Set<Integer> ports) {
        return new JvmAssignment(plan, kind, jvmCount, overAkka, ports);
    }

    NodeKind kindOf(PlannedNode node) {
        return redisServerPorts.contains(node.port()) ? NodeKind.REDIS_SERVER : kind;
    }

    boolean isMixed() {
        return !redisServerPorts.isEmpty();
    }

    /// Returns each JVM's nodes in port order. No group is empty: the first nodes are never
    /// shifted, so JVM `j` starts with node `j`.
    List<List<PlannedNode>> groups() {
        List<List<PlannedNode>> groups = new ArrayList<>();
        for (int i = 0; i < jvmCount; i++) groups.add(new ArrayList<>());
        for (PlannedNode node : plan.nodes()) groups.get(jvmOf(node)).add(node);
        return groups;
    }

    /// Returns true if the node shares its JVM with other nodes.
    boolean isShared(PlannedNode node) {
        return groups().get(jvmOf(node)).size() > 1;
    }

    /// Returns true if the node gets its bus port by default, and false if the port must be
    /// configured. Among nodes that share a bus port, the first one owns it.
    boolean ownsBusPort(PlannedNode node) {
        return !overAkka || jvmOf(node) == node.port() - plan.firstPort();
    }

    /// Returns the port on which other nodes reach this node.
    int busPort(PlannedNode node) {
        return overAkka ? akkaPort(node) : node.port() + Address.BUS_PORT_OFFSET;
    }

    private int akkaPort(PlannedNode node) {
        return plan.firstPort() + jvmOf(node) + ClusterSettings.AKKA_PORT_OFFSET;
    }

    /// Returns the nodes.conf generator for the planned cluster.
    ///
    /// @param hosts returns each node's address
    NodesConfGenerator nodesConfGenerator(
            Function<PlannedNode, String> hosts, boolean tls, RandomGenerator random) {
        return new NodesConfGenerator(plan, node -> address(hosts.apply(node), tls, node), random);
    }

    private Address address(String host, boolean tls, PlannedNode node) {
        int port = node.port();
        return new Address(host, tls ? 0 : port, tls ? port : 0, busPort(node), "");
    }

    private int jvmOf(PlannedNode node) {
        int jvm = roundRobinJvm(node.port());
        boolean sharesMasterJvm =
                node.masterPort().map(master -> roundRobinJvm(master) == jvm).orElse(false);
        return sharesMasterJvm ? (jvm + 1) % jvmCount : jvm;
    }

    private int roundRobinJvm(int port) {
        return (port - plan.firstPort()) % jvmCount;
    }
}
