package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.observer.status.ReplicationPosition;
import hearsay.simulations.observer.status.ShardList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A fake node whose state is set by the test.
public final class FakeInspectedNode implements InspectedNode {

    Durability durability = Durability.NONE;

    final Set<Difference> differences = new HashSet<>();
    final Set<NodeId> peersWithoutAddress = new HashSet<>();

    final int port;
    NodeId id;
    boolean running = true;
    boolean saving;
    boolean missingTimers;
    int startCount = 1;
    long clockErrorNanos;
    @Nullable FakeInspectedNode master;
    SlotSet slots = SlotSet.EMPTY;
    long currentEpoch;
    long configEpoch;
    long lastVoteEpoch;
    boolean ok = true;
    SortedMap<NodeId, SlotSet> owners = new TreeMap<>();
    boolean linkUp = true;
    long dataAgeNanos;
    long offset = 100;
    String digest = "same";
    @Nullable Long number;
    final TreeSet<Long> elements = new TreeSet<>();

    FakeInspectedNode(int port) {
        this.port = port;
        id = new NodeId("%040d".formatted(port));
    }

    /// Returns three masters, 7000 to 7002, and their replicas, 7003 to 7005, with identical views.
    static List<FakeInspectedNode> newCluster() {
        var nodes = new ArrayList<FakeInspectedNode>();
        for (int i = 0; i < 6; i++) nodes.add(new FakeInspectedNode(7000 + i));
        for (int i = 0; i < 3; i++) {
            nodes.get(i).slots = SlotSet.range(i * 5462, Math.min(16383, i * 5462 + 5461));
            nodes.get(i).configEpoch = i + 1;
            nodes.get(i + 3).master = nodes.get(i);
        }
        for (var node : nodes) {
            node.currentEpoch = 3;
            node.owners = ownersOf(nodes);
        }
        return nodes;
    }

    static SortedMap<NodeId, SlotSet> ownersOf(List<FakeInspectedNode> nodes) {
        var owners = new TreeMap<NodeId, SlotSet>();
        for (var node : nodes) if (!node.slots.isEmpty()) owners.put(node.id, node.slots);
        return owners;
    }

    LoggedNodeName toName() {
        return new LoggedNodeName(id, "");
    }

    BusMessage ping() {
        return ping(List.of());
    }

    BusMessage ping(List<GossipEntry> gossip) {
        var slotOwner = master == null ? this : master;
        var header =
                new Header(
                        id,
                        currentEpoch,
                        slotOwner.configEpoch,
                        offset,
                        slotOwner.slots,
                        master == null ? null : master.id,
                        ip(),
                        port,
                        0,
                        port + 10000,
                        master == null ? NodeFlags.MASTER : NodeFlags.REPLICA,
                        ok,
                        0);
        return new BusMessage.Ping(header, Gossip.of(gossip), Extensions.NONE);
    }

    /// Returns a PING that reports the other node as PFAIL.
    BusMessage pingSuspecting(FakeInspectedNode other) {
        var flags = NodeFlags.MASTER | NodeFlags.PFAIL;
        return ping(List.of(new GossipEntry(other.id, 0, 0, other.ip(), other.port, 0, 0, flags)));
    }

    @Override
    public String name() {
        return Integer.toString(port);
    }

    @Override
    public String ip() {
        return "10.0.0." + (port - 6999);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isMissingTimers() {
        return missingTimers;
    }

    @Override
    public boolean isSaving() {
        return saving;
    }

    @Override
    public int startCount() {
        return startCount;
    }

    @Override
    public long clockErrorNanos() {
        return clockErrorNanos;
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public boolean isMaster() {
        return master == null;
    }

    @Override
    public @Nullable NodeId master() {
        return master == null ? null : master.id;
    }

    @Override
    public NodeId shardId() {
        return master == null ? id : master.id;
    }

    @Override
    public SlotSet ownedOrImportingSlots() {
        return slots;
    }

    @Override
    public long currentEpoch() {
        return currentEpoch;
    }

    @Override
    public long configEpoch() {
        return configEpoch;
    }

    @Override
    public long lastVoteEpoch() {
        return lastVoteEpoch;
    }

    @Override
    public boolean isOk() {
        return ok;
    }

    @Override
    public SortedMap<NodeId, SlotSet> slotOwners() {
        return owners;
    }

    @Override
    public Durability durability() {
        return durability;
    }

    @Override
    public boolean has(Difference difference) {
        return differences.contains(difference);
    }

    @Override
    public boolean hasLostAddressOf(NodeId peer) {
        return peersWithoutAddress.contains(peer);
    }

    @Override
    public boolean isLinkUp() {
        return linkUp;
    }

    @Override
    public long dataAgeNanos() {
        return dataAgeNanos;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public String digest() {
        return digest;
    }

    @Override
    public @Nullable Long numericValue(String key) {
        return number;
    }

    @Override
    public boolean contains(String key, long element) {
        return elements.contains(element);
    }

    @Override
    public long longestSyncNanos() {
        return 0;
    }

    @Override
    public boolean hasPriorityZero() {
        return false;
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return List.of();
    }

    @Override
    public Map<NodeId, ShardList.Shard> knownShards() {
        return Map.of();
    }

    @Override
    public SlotSet hiddenSlots() {
        return SlotSet.EMPTY;
    }

    @Override
    public Optional<ReplicationPosition> position(long nanos) {
        return Optional.empty();
    }
}
