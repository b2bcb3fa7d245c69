package hearsay.simulations.realtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.process.LaunchedMember;
import hearsay.simulations.process.NodeStatus;
import hearsay.simulations.process.NodeStatus.NodeReport;
import hearsay.simulations.process.ProcessDirectory;
import hearsay.simulations.program.RespConnection;
import hearsay.simulations.reshard.ClusterNodesLine;
import hearsay.simulations.status.ShardList;
import hearsay.simulations.status.ShardList.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A real process as the invariants see it, based on its replies to the latest poll.
final class PolledNodeView implements hearsay.simulations.status.InspectedNode {

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;
    private static final long SECOND_NANOS = 1_000_000_000;

    private final Path directory;
    private LaunchedMember member;
    private Optional<NodeReport> report = Optional.empty();
    private Optional<ClusterNodesLine> myselfLine = Optional.empty();

    /// The last value of [#myselfLine] that was present.
    private Optional<ClusterNodesLine> lastKnownLine = Optional.empty();

    private int startCount = 1;

    PolledNodeView(Path directory, LaunchedMember member) {
        this.directory = directory;
        this.member = member;
    }

    /// Updates this view from a poll.
    void update(NodeStatus status) {
        if (!status.member().sharesProcessWith(member)) startCount++;
        member = status.member();
        report = status.report();
        myselfLine =
                report.flatMap(
                        a -> a.nodes().stream().filter(ClusterNodesLine::isMyself).findFirst());
        if (myselfLine.isPresent()) lastKnownLine = myselfLine;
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
                        myselfLine().slots(),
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
        return myselfLine.isPresent();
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
    public NodeId id() {
        return new NodeId(myselfLine().id());
    }

    @Override
    public boolean isMaster() {
        return myselfLine().isMaster();
    }

    @Override
    public @Nullable NodeId master() {
        return myselfLine().masterId().isEmpty() ? null : new NodeId(myselfLine().masterId());
    }

    /// CLUSTER NODES has no shard IDs, so the ID of the shard's master stands for it.
    @Override
    public @Nullable NodeId shardId() {
        return lastKnownLine
                .map(line -> new NodeId(line.masterId().isEmpty() ? line.id() : line.masterId()))
                .orElse(null);
    }

    @Override
    public SlotSet ownedOrImportingSlots() {
        var line = lastKnownLine.orElseThrow();
        var slots = line.slots();
        for (int slot : line.importing().keySet()) slots = slots.with(slot);
        return slots;
    }

    @Override
    public long currentEpoch() {
        return report().currentEpoch();
    }

    @Override
    public long configEpoch() {
        return myselfLine().configEpoch();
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

    @Override
    public SortedMap<NodeId, SlotSet> slotOwners() {
        SortedMap<NodeId, SlotSet> owners = new TreeMap<>();
        for (ClusterNodesLine node : report().nodes())
            if (node.isMaster() && !node.slots().isEmpty())
                owners.put(new NodeId(node.id()), node.slots());
        return Collections.unmodifiableSortedMap(owners);
    }

    @Override
    public boolean isLinkUp() {
        return report().isLinkUp();
    }

    /// Returns the age with the one-second resolution of INFO.
    @Override
    public long dataAgeNanos() {
        if (report().isMaster()) return 0;
        Map<String, String> replication = report().replication();
        String field = isLinkUp() ? "master_last_io_seconds_ago" : "master_link_down_since_seconds";
        return Math.max(0, Long.parseLong(replication.getOrDefault(field, "0"))) * SECOND_NANOS;
    }

    @Override
    public long offset() {
        return report().offset();
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return report().nodes().stream().map(PolledNodeView::toEntry).toList();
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
                List.of());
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

    @Override
    public @Nullable Long numericValue(String key) {
        throw new UnsupportedOperationException("the content of the process is unknown");
    }

    @Override
    public boolean contains(String key, long element) {
        throw new UnsupportedOperationException("the content of the process is unknown");
    }

    private NodeReport report() {
        return report.orElseThrow(() -> new IllegalStateException(name() + " is not running"));
    }

    private ClusterNodesLine myselfLine() {
        return myselfLine.orElseThrow(() -> new IllegalStateException(name() + " is not running"));
    }
}
