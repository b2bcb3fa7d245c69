package hearsay.simulations.deployment.input;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.deployment.Deployment;
import hearsay.simulations.deployment.Member;
import hearsay.simulations.deployment.MonitorSettings;
import hearsay.simulations.deployment.ReportedVersion;
import hearsay.simulations.scenario.ClusterReader;
import hearsay.simulations.text.InputException;
import hearsay.simulations.world.NodeOverrides;
import hearsay.simulations.world.ObservedNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the file that a scenario names with `world { like = FILE }`.
public final class LikeClusterReader implements ClusterReader {

    private static final int ID_LENGTH = 40;

    @Override
    public Model read(Path file, Optional<Path> places) {
        Deployment cluster;
        try {
            cluster = InventoryReader.readDeployment(file.toString(), places);
        } catch (InputException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).replace('\n', ' '), e);
        }
        if (!cluster.isCluster()) {
            if (places.isPresent())
                throw new IllegalArgumentException("places works only with a cluster; remove it");
            return modelOfGroup(cluster);
        }
        // The input's ids may be shortened, and a scenario assigns its own anyway.
        Map<String, NodeId> ids = new HashMap<>();
        for (Member member : cluster.members()) {
            String number = Integer.toString(ids.size() + 1);
            ids.put(member.id(), new NodeId("0".repeat(ID_LENGTH - number.length()) + number));
        }
        List<ObservedNode> nodes = new ArrayList<>();
        for (Member member : cluster.members())
            nodes.add(
                    new ObservedNode(
                            Objects.requireNonNull(ids.get(member.id())),
                            ids.get(member.masterId()),
                            member.slots(),
                            0,
                            member.isUp(),
                            new NodeOverrides(
                                    member.place().machine(),
                                    member.place().zone().orElse(""),
                                    new TreeMap<>())));
        return new Model(nodes, cluster.version().map(ReportedVersion::nearest));
    }

    private static Model modelOfGroup(Deployment group) {
        MonitorSettings monitor = group.monitor().orElseThrow();
        return new Model(
                List.of(),
                group.version().map(ReportedVersion::nearest),
                Optional.of(
                        new SentinelGroup(
                                group.members(Member::isSentinel).size(),
                                monitor.quorum(),
                                group.members(Member::isReplica).stream()
                                        .map(Member::priority)
                                        .toList(),
                                monitor.downAfter(),
                                monitor.failoverTimeout())));
    }
}
