package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Difference;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.ReportedNodeView;
import hearsay.simulations.observer.status.ShardList.Shard;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.binary.BinaryServer;
import hearsay.simulations.simulator.world.binary.ReportedStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// A read-only view of a real server, as far as it can be seen from outside. Most of it is the
/// status that the server reported last, which is up to 100 ms old.
final class BinaryNodeView extends ReportedNodeView {

    private final Host host;

    BinaryNodeView(Host host, Durability durability) {
        super(durability);
        this.host = host;
    }

    @Override
    protected Map<String, String> replication() {
        return host.status() == null ? Map.of() : status().replication();
    }

    @Override
    protected long askedNanos() {
        return status().askedNanos();
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public String ip() {
        return host.ip();
    }

    @Override
    public boolean isRunning() {
        return !host.isPaused() && host.status() != null;
    }

    @Override
    public boolean isSaving() {
        return server().isWaitingForDisk();
    }

    @Override
    public boolean isMissingTimers() {
        return host.status() != null && server().isUnresponsive();
    }

    @Override
    public int startCount() {
        return host.startCount();
    }

    @Override
    public long longestSyncNanos() {
        return host.disk().longestSyncNanos();
    }

    @Override
    public long clockErrorNanos() {
        return host.clock().skewNanos();
    }

    @Override
    public boolean has(Difference difference) {
        return Difference.of(server().release()).contains(difference);
    }

    @Override
    public boolean hasLostAddressOf(NodeId peer) {
        return server().elections().hasSeenOtherIdAtAddressOf(peer);
    }

    private BinaryServer server() {
        return Objects.requireNonNull(host.binary());
    }

    private ReportedStatus status() {
        return Objects.requireNonNull(server().status());
    }

    private ClusterStatus cluster() {
        return Objects.requireNonNull(status().cluster());
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return host.status() == null || status().cluster() == null
                ? List.of()
                : cluster().conf().nodes();
    }

    @Override
    public Map<NodeId, Shard> knownShards() {
        return status().shards();
    }

    @Override
    public long currentEpoch() {
        return Math.max(cluster().conf().currentEpoch(), server().elections().sentEpoch());
    }

    @Override
    public long lastVoteEpoch() {
        return server().elections().lastVoteEpoch();
    }

    @Override
    public boolean isOk() {
        return cluster().isOk();
    }

    @Override
    public long dataAgeNanos() {
        if (server().hasJustSynced()) return 0;
        long age = reportedDataAgeNanos();
        return age < 0 && !isLinkUp() ? TimeUnit.SECONDS.toNanos(Integer.MAX_VALUE) : age;
    }

    @Override
    public String digest() {
        return status().digest();
    }
}
