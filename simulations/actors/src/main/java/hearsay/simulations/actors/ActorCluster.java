package hearsay.simulations.actors;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import hearsay.client.actor.NodeMessage;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.simulations.testkit.group.CommonDirectives;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// A Redis Cluster whose nodes are actors in the user's test kit. The masters have the first ports.
public final class ActorCluster extends ActorGroup {

    private static final String DIRECTIVES =
            "cluster-enabled yes\ncluster-node-timeout "
                    + FAILURE_TIMEOUT_MILLIS
                    + "\n"
                    + CommonDirectives.ofCluster(FAILURE_TIMEOUT_MILLIS);

    private ActorCluster(ActorTestKit testKit, int size) {
        super(testKit, size);
    }

    /// Spawns a cluster, and waits until it serves all slots and its replicas have synchronized.
    ///
    /// @param replicas the number of replicas per master
    /// @param config lines of redis.conf; the default `cluster-node-timeout` is one second
    public static ActorCluster spawn(
            ActorTestKit testKit, int masters, int replicas, String... config) {
        requireAtLeast(1, masters, "masters");
        requireAtLeast(0, replicas, "replicas");
        var plan = new ClusterPlan(masters, replicas, FIRST_PORT, true);
        var cluster = new ActorCluster(testKit, plan.size());
        cluster.startOrClose(() -> cluster.startNodes(plan, parseConfig(config)));
        return cluster;
    }

    /// Returns the master of a slot, as [#masterOf(int)] does.
    public ActorRef<NodeMessage> master(int slot) {
        return masterOf(slot);
    }

    /// Returns a replica of a slot's master, as [#replicaOf(int)] does.
    public ActorRef<NodeMessage> replica(int slot) {
        return replicaOf(slot);
    }

    /// Waits for the new master of a slot, as [#awaitFailoverOf(int)] does.
    public ActorRef<NodeMessage> awaitFailover(int slot) {
        return awaitFailoverOf(slot);
    }

    /// Like [#awaitFailover(int)], with another timeout than 30 seconds.
    public ActorRef<NodeMessage> awaitFailover(int slot, Duration timeout) {
        return awaitFailoverOf(slot, timeout);
    }

    private void startNodes(ClusterPlan plan, List<String> config) {
        var generator =
                new NodesConfGenerator(
                        plan,
                        node -> machine(node.port()).address(),
                        RandomGenerator.of("L64X128MixRandom"));
        var ports = plan.nodes().stream().map(ClusterPlan.PlannedNode::port).toList();
        for (int port : ports) {
            register(new NodeId(generator.idOf(port)), port);
            machine(port).writeNodesConf(generator.of(port));
        }
        // Masters start first: a replica that cannot reach its master retries only after a second.
        startServers(ports.subList(0, plan.masters()), DIRECTIVES, config);
        startServers(ports.subList(plan.masters(), ports.size()), DIRECTIVES, config);
        for (int port : ports) process(port).awaitJoined();
    }
}
