package hearsay.simulations.testkit.embedded;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.KitDefaults;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// A non-cluster master, its replicas and the Sentinels that monitor them, inside this JVM.
///
/// Each sentinel.conf already lists the other Sentinels and the replicas, so the Sentinels need not
/// wait for hello messages.
class EmbeddedServers extends EmbeddedBackend {

    private final int serverCount;
    private final Common common;
    private final String masterName;
    private final int downAfterMillis;
    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");

    EmbeddedServers(
            List<Integer> ports,
            int replicas,
            String masterName,
            int downAfterMillis,
            Common common) {
        super(createNodes(ports, 1 + replicas), AccessSettings.of(common));
        if (common.redisConf().stream()
                .anyMatch(line -> line.matches("(?ism).*^\\s*cluster-enabled\\s+[\"']?yes.*")))
            throw new IllegalArgumentException(
                    "cluster-enabled yes needs a cluster. Use Cluster.start(1, 0) for a single node in cluster mode, or remove the directive.");
        this.common = common;
        serverCount = 1 + replicas;
        this.masterName = masterName;
        this.downAfterMillis = downAfterMillis;
    }

    @Override
    public KitDefaults defaults() {
        int sentinels = nodes().size() - serverCount;
        var topology =
                sentinels == 0
                        ? Topology.standalone(serverCount - 1)
                        : Topology.sentinel(
                                serverCount - 1, sentinels, Duration.ofMillis(downAfterMillis));
        return KitDefaults.of(topology, access().redisConf());
    }

    private static List<EmbeddedNode> createNodes(List<Integer> ports, int serverCount) {
        var nodes = new ArrayList<EmbeddedNode>();
        for (int port : ports) {
            var kind =
                    nodes.size() < serverCount
                            ? EmbeddedNode.Kind.SERVER
                            : EmbeddedNode.Kind.SENTINEL;
            nodes.add(new EmbeddedNode(port, kind));
        }
        return nodes;
    }

    private List<EmbeddedNode> servers() {
        return nodes().subList(0, serverCount);
    }

    private List<EmbeddedNode> sentinels() {
        return nodes().subList(serverCount, nodes().size());
    }

    @Override
    void install(GroupRuntime runtime) throws IOException {
        for (var server : servers()) server.install(NodeId.random(random), directives(server));
        for (var sentinel : sentinels()) sentinel.install(NodeId.random(random), "");
        for (var node : nodes()) access().install(node.home());
        for (var sentinel : sentinels())
            sentinel.write(NodeHome.REDIS_CONF, sentinelConf(sentinel));
        // Start the master first: a replica that cannot reach it retries only after a second.
        runtime.start(servers().subList(0, 1), true);
        runtime.start(servers().subList(1, serverCount), true);
        runtime.startSentinels(sentinels());
    }

    private String directives(EmbeddedNode server) {
        int master = nodes().getFirst().port();
        boolean isReplica = server.port() != master;
        return access().portDirectives(server.port())
                + NodeHome.DIRECTIVES
                + (isReplica ? "replicaof " + NodeHome.HOST + " " + master + "\n" : "")
                + access().trailingDirectives();
    }

    private String sentinelConf(EmbeddedNode sentinel) {
        int master = nodes().getFirst().port();
        int quorum = common.quorumOf(sentinels().size());
        var conf = new StringBuilder(access().portDirectives(sentinel.port()));
        conf.append("bind 127.0.0.1\ndir %s\n".formatted(NodeHome.DIRECTORY));
        conf.append("sentinel myid %s\n".formatted(sentinel.id().hex()));
        conf.append(
                "sentinel monitor %s %s %s %s\n"
                        .formatted(masterName, NodeHome.HOST, master, quorum));
        conf.append(
                "sentinel down-after-milliseconds %s %s\n".formatted(masterName, downAfterMillis));
        conf.append(access().user().directives(masterName));
        int failoverTimeoutMillis = CommonDirectives.FAILOVER_TIMEOUT_FACTOR * downAfterMillis;
        conf.append(
                "sentinel failover-timeout %s %s\n".formatted(masterName, failoverTimeoutMillis));
        common.sentinelConf(masterName).forEach(line -> conf.append(line).append('\n'));
        for (var replica : servers().subList(1, serverCount)) {
            conf.append(
                    "sentinel known-replica %s %s %s\n"
                            .formatted(masterName, NodeHome.HOST, replica.port()));
        }
        for (var other : sentinels()) {
            if (other == sentinel) continue;
            conf.append(
                    "sentinel known-sentinel %s %s %s %s\n"
                            .formatted(masterName, NodeHome.HOST, other.port(), other.id().hex()));
        }
        return conf.toString();
    }
}
