package hearsay.simulations.run.realtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.ReportedNodeView;
import hearsay.simulations.observer.status.ShardList;
import hearsay.simulations.observer.status.ShardList.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A real process as the invariants see it, based on its replies to the latest poll.
final class PolledNodeView extends ReportedNodeView {

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;

    private final Path directory;
    private LaunchedMember member;
    private Optional<NodeReport> report = Optional.empty();

    /// The last reply to CLUSTER NODES, which outlasts the process.
    private List<NodesConf.Entry> nodes = List.of();

    private long askedNanos;
    private boolean isRunning;

    private int startCount = 1;

    PolledNodeView(Path directory, LaunchedMember member, Durability durability) {
        super(durability);
        this.directory = directory;
        this.member = member;
    }

    /// Updates this view from a poll.
    ///
    /// @param nanos a time before the poll
    void update(NodeStatus status, long nanos) {
        askedNanos = nanos;
        if (!status.member().sharesProcessWith(member)) startCount++;
        member = status.member();
        report = status.report();
        List<ClusterNodesLine> lines = report.map(NodeReport::nodes).orElse(List.of());
        boolean isMember = lines.stream().anyMatch(ClusterNodesLine::isMyself);
        if (isMember) nodes = lines.stream().map(PolledNodeView::toEntry).toList();
        isRunning = isMember || (report.isPresent() && nodes.isEmpty());
    }

    @Override
    protected Map<String, String> replication() {
        return report.map(NodeReport::replication).orElse(Map.of());
    }

    @Override
    protected long askedNanos() {
        return askedNanos;
    }

    /// Returns 0, because only processes are killed here, and the kernel keeps what they have
    /// written.
    @Override
    public long longestSyncNanos() {
        return 0;
    }

    int port() {
        return member.port();
    }

    /// Returns the bus packet that the node would send about itself, built from its polled replies.
    BusMessage toBusMessage() {
        var header =
                new Header(
                        id(),
                        currentEpoch(),
                        configEpoch(),
                        offset(),
                        myself().slots(),
                        master(),
                        member.host(),
                        member.port(),
                        0,
                        0,
                        isMaster() ? NodeFlags.MASTER : NodeFlags.REPLICA,
                        isOk(),
                        0);
        return new BusMessage.Pong(header, Gossip.NONE, Extensions.NONE);
    }

    @Override
    public String name() {
        return Integer.toString(member.port());
    }

    /// Includes the port, because all processes run on the same machine.
    @Override
    public String ip() {
        return member.host() + ":" + member.port();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /// Always false, because nodes do not report this.
    @Override
    public boolean isSaving() {
        return false;
    }

    @Override
    public int startCount() {
        return startCount;
    }

    @Override
    public long clockErrorNanos() {
        return 0;
    }

    @Override
    public long currentEpoch() {
        return report().currentEpoch();
    }

    /// Nodes do not report the epoch of their last vote.
    @Override
    public long lastVoteEpoch() {
        return UNKNOWN_EPOCH;
    }

    @Override
    public boolean isOk() {
        return report().clusterState().equals("ok");
    }

    /// Returns the age with the one-second resolution of INFO.
    @Override
    public long dataAgeNanos() {
        return Math.max(0, reportedDataAgeNanos());
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return nodes;
    }

    private static NodesConf.Entry toEntry(ClusterNodesLine line) {
        return new NodesConf.Entry(
                new NodeId(line.id()),
                Address.of(line.host(), line.port()),
                "",
                null,
                line.flags().stream().mapToInt(NodeFlags::parse).filter(flag -> flag > 0).sum(),
                line.masterId().isEmpty() ? null : new NodeId(line.masterId()),
                0,
                0,
                line.configEpoch(),
                true,
                line.slots(),
                line.importing().entrySet().stream()
                        .map(open ->
                                new NodesConf.OpenSlot(
                                        open.getKey(), true, new NodeId(open.getValue())))
                        .toList());
    }

    /// Queries the node now, instead of using the latest poll.
    @Override
    public Map<NodeId, Shard> knownShards() {
        try (var node = connect()) {
            return ShardList.parse(
                    node.exchange(List.of("CLUSTER".getBytes(UTF_8), "SHARDS".getBytes(UTF_8))));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot read the shards of " + name() + ": " + e.getMessage());
        }
    }

    private RespConnection connect() throws IOException {
        return NodeStatus.connect(
                member, new ProcessDirectory(member.directory(directory)), REPLY_TIMEOUT_MILLIS);
    }

    /// Queries the node now, instead of using the latest poll.
    @Override
    public String digest() {
        try (var node = connect()) {
            return node.call("DEBUG", "DIGEST");
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot read the digest of " + name() + ": " + e.getMessage());
        }
    }

    private NodeReport report() {
        return report.orElseThrow(() -> new IllegalStateException(name() + " is not running"));
    }

    @Override
    public boolean hasDigest() {
        try (var node = connect()) {
            node.call("DEBUG", "SLEEP", "0");
            return true;
        } catch (IOException e) {
            return !(e instanceof RespConnection.ErrorReplyException);
        }
    }
}
