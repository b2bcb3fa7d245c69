package hearsay.simulations.virtual;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.binary.ReportedStatus;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.MemberView;
import hearsay.simulations.testkit.group.ProcessView;
import hearsay.simulations.testkit.group.ReportedViews;
import hearsay.simulations.testkit.group.SentinelView;
import hearsay.simulations.testkit.group.ServerView;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A simulated host as a node of the test kit. It only reads, so any simulated thread may use it.
final class VirtualNode implements GroupNode {

    private final Host host;
    private final String masterName;
    private final KitUser user;
    private final Set<String> allIds = new TreeSet<>();

    /// Outside a cluster, a node's ID is made from its port.
    private NodeId lastId;

    VirtualNode(Host host, String masterName, KitUser user) {
        this.host = host;
        this.masterName = masterName;
        this.user = user;
        lastId = new NodeId("%040x".formatted(host.port()));
        allIds.add(id().hex());
    }

    @Override
    public int port() {
        return host.port();
    }

    @Override
    public NodeId id() {
        var status = host.status();
        var cluster = status == null ? null : status.cluster();
        if (cluster != null && !cluster.id().equals(lastId)) {
            lastId = cluster.id();
            allIds.add(lastId.hex());
        }
        return lastId;
    }

    @Override
    public boolean hasId(String hex) {
        return id().hex().equals(hex) || allIds.contains(hex);
    }

    @Override
    public KitUser kitUser() {
        return user;
    }

    @Override
    public boolean isUp() {
        return host.isUp();
    }

    @Override
    public boolean isPaused() {
        return host.isPaused();
    }

    @Override
    public @Nullable ProcessView view() {
        if (host.status() instanceof ReportedStatus reported)
            return ReportedViews.of(reported, masterName);
        var components = host.components();
        if (components == null) return null;
        var sentinel = host.sentinel();
        if (sentinel != null) return SentinelView.of(sentinel, masterName, host.clock().millis());
        var member = host.member();
        return member == null ? ServerView.of(components) : MemberView.of(components, member);
    }

    @Override
    public String toString() {
        return HOST + ":" + port();
    }
}
