package hearsay.simulations.observer.status;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.simulations.observer.status.ShardList.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The state of one node that invariants can inspect. Internal state may be queried only while the
/// node [#isRunning].
public interface InspectedNode {

    /// Greater than any epoch.
    long UNKNOWN_EPOCH = Long.MAX_VALUE;

    String name();

    String ip();

    /// Returns whether the process is running and not paused.
    boolean isRunning();

    /// Returns whether the node is blocked writing nodes.conf, which delays the processing of
    /// incoming messages.
    boolean isSaving();

    /// Returns how many times the node's process has been started.
    int startCount();

    /// Returns the longest known fsync duration on the node's disk.
    long longestSyncNanos();

    /// Returns what the node guarantees to recover after a crash. May be called in any state.
    Durability durability();

    /// Returns whether the node's process is up and has `replica-priority 0`. May be called in any
    /// state.
    boolean hasPriorityZero();

    /// Returns how far the node's clock is ahead of true time.
    long clockErrorNanos();

    NodeId id();

    boolean isMaster();

    /// Returns the master that the node replicates, or null.
    @Nullable NodeId master();

    /// Returns the node's shard, or null if it is down or not in cluster mode. May be called in any
    /// state.
    @Nullable NodeId shardId();

    /// Returns the slots for which the node accepts keys. May also be called while it is paused.
    SlotSet ownedOrImportingSlots();

    long currentEpoch();

    long configEpoch();

    /// Returns the epoch of the last vote, or [#UNKNOWN_EPOCH] if the node cannot be inspected.
    long lastVoteEpoch();

    /// Returns whether the node's `cluster_state` is ok.
    boolean isOk();

    /// Returns true only if the process has counted the masters, which a master does at its first
    /// timer after a delay of 2 s. From outside, the state `ok` is the only proof.
    default boolean hasCountedMasters() {
        return isOk();
    }

    /// Returns slot ownership as this node sees it.
    SortedMap<NodeId, SlotSet> slotOwners();

    /// Returns the node's own view of itself and all others, as in CLUSTER NODES.
    List<NodesConf.Entry> knownNodes();

    default Optional<NodesConf.Entry> viewOf(NodeId id) {
        return knownNodes().stream().filter(entry -> entry.id().equals(id)).findFirst();
    }

    /// Returns the shard of each node that this one knows, as in CLUSTER SHARDS; nothing if its
    /// version has no shards. A real server is asked only after the last fault.
    Map<NodeId, Shard> knownShards();

    /// Returns whether the node's version has a difference from Redis 7.2.
    default boolean has(Difference difference) {
        return false;
    }

    /// Returns whether the node has dropped a peer's address, because another ID answered there.
    default boolean hasLostAddressOf(NodeId peer) {
        return false;
    }

    /// Returns whether the node is a replica connected to its master.
    boolean isLinkUp();

    /// Returns the time since a replica last received data from its master, on its own clock; 0 for
    /// a master.
    long dataAgeNanos();

    /// Returns the replication offset.
    long offset();

    /// Returns the position of a master, or of a replica that is in sync; otherwise nothing.
    ///
    /// @param nanos the current time
    Optional<ReplicationPosition> position(long nanos);

    /// Returns the digest of all keys and values, as in DEBUG DIGEST.
    String digest();

    /// Returns the number that a string value starts with, or null if there is none.
    @Nullable Long numericValue(String key);

    /// Returns whether a list or set contains this element.
    boolean contains(String key, long element);

    /// Returns the slots whose keys the node may hold as a master without [#dataIfMigrationTarget]
    /// being able to show them. May also be called while the node is paused.
    SlotSet hiddenSlots();

    /// Returns the node's data if it is a master whose current process has received keys through
    /// MIGRATE. May also be called while the node is paused.
    default Optional<KeyspaceView> dataIfMigrationTarget() {
        return Optional.empty();
    }

    /// Returns false if the node refuses to report its [#digest].
    default boolean hasDigest() {
        return true;
    }

    /// Returns whether slow commands keep the node from running its timers.
    default boolean isMissingTimers() {
        return false;
    }

    /// Returns for how long a replica's full sync has waited for input; 0 if that is not known.
    default long syncSilenceNanos() {
        return 0;
    }
}
