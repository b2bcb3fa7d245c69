package hearsay.simulations.testkit.embedded;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.KitDefaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// A Redis Cluster inside this JVM.
///
/// Its nodes are the same as those of `./hearsay up`, on real ports of 127.0.0.1, with their own
/// clocks, timeouts and elections; only their bus and their disks are in memory. They form a
/// cluster because each starts with a prepared nodes.conf.
final class EmbeddedCluster extends EmbeddedBackend {

    private final int masterCount;
    private final int replicasPerMaster;
    private final int nodeTimeoutMillis;

    EmbeddedCluster(
            List<Integer> ports,
            int masterCount,
            int replicasPerMaster,
            int nodeTimeoutMillis,
            AccessSettings access) {
        super(
                ports.stream()
                        .map(port -> new EmbeddedNode(port, EmbeddedNode.Kind.CLUSTER_NODE))
                        .toList(),
                access);
        this.masterCount = masterCount;
        this.replicasPerMaster = replicasPerMaster;
        this.nodeTimeoutMillis = nodeTimeoutMillis;
    }

    @Override
    void install(GroupRuntime runtime) throws IOException {
        var plan = new ClusterPlan(masterCount, replicasPerMaster, nodes().getFirst().port(), true);
        var generator =
                new NodesConfGenerator(
                        plan,
                        planned -> node(planned.port()).address(access()),
                        RandomGenerator.of("L64X128MixRandom"));
        for (var node : nodes()) {
            node.install(new NodeId(generator.idOf(node.port())), directives(node));
            access().install(node.home());
            node.write(NodeHome.NODES_CONF, generator.of(node.port()).text());
        }
        // Start masters first: a replica that cannot reach its master retries only after a second.
        runtime.start(nodes().subList(0, masterCount), true);
        runtime.start(nodes().subList(masterCount, nodes().size()), true);
    }

    @Override
    public KitDefaults defaults() {
        var topology =
                Topology.cluster(
                        masterCount, replicasPerMaster, Duration.ofMillis(nodeTimeoutMillis));
        return KitDefaults.of(topology, access().redisConf());
    }

    private String directives(EmbeddedNode node) {
        return access().portDirectives(node.port())
                + NodeHome.DIRECTIVES
                + "cluster-enabled yes\ncluster-port "
                + node.address(access()).busPort()
                + "\ncluster-node-timeout "
                + nodeTimeoutMillis
                + "\n"
                + CommonDirectives.ofCluster(nodeTimeoutMillis)
                + access().trailingDirectives();
    }
}
