package hearsay.node.cluster;

import hearsay.gossip.bus.Payload;
import hearsay.gossip.member.ReplicationStatus;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.SlotSet;

/// The operations that the cluster protocol needs from the rest of the node.
public interface ClusterActions {

    /// Returns the current replication status.
    ReplicationStatus replicationStatus();

    /// Starts replicating from the node at this address, or follows the current master to it.
    void replicateFrom(Address master);

    /// Makes the next [#replicateFrom] start a full sync, with offset 0 until it completes.
    void forgetOffset();

    /// Stops replicating and keeps the data.
    void becomeMaster();

    /// Reconciles the keys with the slots that this node owns.
    void checkKeys();

    void dropKeys(SlotSet slots);

    void dropAllKeys();

    /// Pauses client writes until `untilMillis` (Unix time) at the latest.
    void pauseWrites(long untilMillis);

    /// Returns whether the data is stable once writes are paused: no key is being migrated to
    /// another node.
    boolean isDataStable();

    void resumeWrites();

    /// Delivers a message published on another node to local subscribers.
    void publish(Payload channel, Payload message, boolean sharded);

    /// Drops state other than keys that is tied to these slots, whose owner has changed.
    void onSlotsChanged(SlotSet slots);

    /// Signals a change of slot ownership or `cluster_state`, after which blocked clients may have
    /// to be redirected.
    void onRoutesChanged();

    /// Stops the node because its cluster configuration could not be written.
    void onSaveFailed(String reason);
}
