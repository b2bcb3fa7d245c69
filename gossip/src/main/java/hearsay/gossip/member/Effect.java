package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;

/// The actions that a member asks its environment to perform, in order.
public sealed interface Effect {

    /// Connects to the bus port at `address`. Answered by [Event.LinkOpened] or [Event.LinkClosed],
    /// never synchronously.
    record OpenLink(long link, Address address) implements Effect {}

    record CloseLink(long link) implements Effect {}

    /// Sends a message on an outbound or inbound link. A link that is still connecting buffers the
    /// message, and drops it if the connection fails.
    record Send(long link, BusMessage message) implements Effect {}

    /// Writes nodes.conf. All later effects, in this list and in later ones, wait until the file is
    /// written, and fsynced if `sync` is set, because it may contain a vote or an epoch that must
    /// be durable.
    record Save(NodesConf conf, boolean sync) implements Effect {}

    /// Delivers [Event.Saved] once all saves requested so far are written. One event may answer
    /// several requests, so that decisions made in the meantime can be announced together.
    record AwaitSaved() implements Effect {}

    /// Becomes a replica of `master`, or reconnects to it at a new address.
    record ReplicateFrom(NodeId master, Address address) implements Effect {}

    /// Precedes a [ReplicateFrom] whose master has unrelated data: the node must report offset 0
    /// and must not try a partial resync.
    record ForgetOffset() implements Effect {}

    /// Stops replicating and keeps the data.
    record BecomeMaster() implements Effect {}

    /// Reports the slots that contain keys to [Member#adoptKeys].
    record CheckKeys() implements Effect {}

    /// Deletes the keys in `slots`, which now belong to a master that this node does not replicate.
    record DropKeysInSlots(SlotSet slots) implements Effect {}

    /// Deletes all keys because a replica was reset.
    record DropAllKeys() implements Effect {}

    /// Pauses client writes until `untilMillis` at the latest. As soon as they are paused, delivers
    /// [Event.OffsetUpdated] with the offset that the replica will wait for.
    record PauseClients(long untilMillis) implements Effect {}

    record ResumeClients() implements Effect {}

    /// Delivers [Event.OffsetUpdated] as soon as this node's replication offset reaches `offset`.
    record AwaitOffset(long offset) implements Effect {}

    /// Delivers a message that was published on another node to the local subscribers.
    record Publish(Payload channel, Payload message, boolean sharded) implements Effect {}

    /// Reports that these slots changed, gained or lost their owner, or that this replica has left
    /// their shard. Clients that are blocked on keys or subscribed to sharded channels in them may
    /// have to be redirected.
    record SlotsChanged(SlotSet slots) implements Effect {}

    /// `cluster_state` changed.
    record StateChanged(boolean ok) implements Effect {}

    /// Reports an event to the log and to other listeners.
    record RecordEvent(ClusterLogEvent event) implements Effect {}
}
