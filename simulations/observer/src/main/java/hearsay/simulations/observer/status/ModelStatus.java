package hearsay.simulations.observer.status;

import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.member.Sentinel;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// The status of a modelled server, read from its live state.
///
/// @param member null if the server is not in cluster mode
/// @param sentinel null if the server is not a Sentinel
public record ModelStatus(
        NodeComponents components, @Nullable Member member, @Nullable Sentinel sentinel)
        implements ServerStatus {

    @Override
    public boolean isLoading() {
        return components.storage().isLoading();
    }

    @Override
    public OptionalInt masterPort() {
        var link = components.replication().master();
        return link == null ? OptionalInt.empty() : OptionalInt.of(link.port());
    }

    @Override
    public boolean isLinkUp() {
        var link = components.replication().master();
        return link != null && link.isUp();
    }

    @Override
    public long keyCount() {
        return components.server().keyspaces().all().stream().mapToLong(Keyspace::size).sum();
    }

    @Override
    public long offset() {
        return components.replication().offset();
    }

    @Override
    public @Nullable ClusterStatus cluster() {
        return member == null ? null : new MemberStatus(member);
    }

    @Override
    public List<MonitoredMaster> monitoredMasters() {
        if (sentinel == null) return List.of();
        return sentinel.info(components.server().environment().clock().millis()).masters().stream()
                .map(master ->
                        new MonitoredMaster(
                                master.name(),
                                master.port(),
                                MonitoredMaster.healthOf(master.status()),
                                master.replicaCount(),
                                master.sentinelCount()))
                .toList();
    }

    @Override
    public OptionalInt advertisedPort(String masterName) {
        var address = sentinel == null ? null : sentinel.masterAddress(masterName);
        return address == null ? OptionalInt.empty() : OptionalInt.of(address.port());
    }

    private record MemberStatus(Member member) implements ClusterStatus {

        @Override
        public NodeId id() {
            return member.myId();
        }

        @Override
        public boolean isMaster() {
            return member.isMaster();
        }

        @Override
        public @Nullable NodeId master() {
            return member.master();
        }

        @Override
        public SlotSet slots() {
            return member.mySlots();
        }

        @Override
        public long configEpoch() {
            return member.myConfigEpoch();
        }

        @Override
        public boolean isOk() {
            return member.isOk();
        }

        @Override
        public NodesConf conf() {
            return member.conf();
        }
    }
}
