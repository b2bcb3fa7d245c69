package hearsay.simulations.observer.timeline;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.fault.ClientFaultRule;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.observer.eventlog.MigrationStateEvent;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import java.util.List;

/// A state of a node, of the world or of its clients, or a single event. [StateKind] says which
/// states replace each other.
///
/// A `peer` is the master of a replica, or the node that an opinion or a vote is about.
public sealed interface State {
    default String peer() {
        return "";
    }

    /// A fault, or an action of an operator or a platform.
    sealed interface Quoted extends State {
        /// Returns the event log's text for it, which is only ever printed.
        String quote();
    }

    // Processes
    record Up() implements State {}

    record Down(Exit cause) implements State {}

    enum Exit {
        CRASH,
        MEMORY,
        POWER_CUT,
        SHUTDOWN,
        ERROR
    }

    record Paused() implements State {}

    /// @param plannedNanos 0 if the length is not known at its start
    record Stalled(Cause cause, long plannedNanos) implements State {}

    record Resumed() implements State {}

    record Tilt() implements State {}

    record Untilted() implements State {}

    // Files
    record Loading() implements State {}

    record Loaded() implements State {}

    record SaveFailing() implements State {}

    record Saving() implements State {}

    /// A save has finished, or the one before an exit has begun.
    record Saved(boolean isFinal) implements State {}

    /// A server has logged why it crashed, or could not load its files.
    record FatalLine(String line) implements State {}

    record SnapshotRefused(String line) implements State {}

    /// The node has restarted without its nodes.conf, and nobody has given it a role or slots yet.
    record NewIdentity() implements State {}

    // Roles and replication
    /// The process has started as a master, as a replica does too for a moment.
    record InitialMaster() implements State {}

    /// @param peer the master that it has replaced in a cluster's failover; otherwise ""
    /// @param slots "" if its log does not have them
    record Master(String peer, String slots, int votes) implements State {}

    record Replica(String peer, String host) implements State {}

    /// @param error the warning that the replica has logged most often, or ""
    record LinkDown(String peer, String error) implements State {}

    record Waiting(String peer) implements State {}

    record Syncing(String peer) implements State {}

    record FullySynced(String peer) implements State {}

    record PartiallySynced(String peer) implements State {}

    record Unlinked() implements State {}

    /// A master has dropped a replica, whose name is "" if its log does not have it.
    record Dropped(String replica, Drop reason) implements State {}

    enum Drop {
        BUFFER_OVERFLOW,
        TIMEOUT
    }

    // Failure detection and failovers
    record Serving() implements State {}

    record Refusing() implements State {}

    record Suspects(String peer, boolean isSentinel) implements State {}

    record Convicts(String peer, boolean isSentinel) implements State {}

    record Trusts(String peer) implements State {}

    record AddressLearned(String peer) implements State {}

    record Candidate() implements State {}

    /// @param reason as Redis logs it
    record VoteRefused(String peer, String reason) implements State {}

    record ElectionStalled(ClusterLogEvent.CantFailoverReason reason) implements State {}

    record Overtaken(String peer) implements State {}

    /// An operator has asked for a failover in the node's shard.
    record Ordered(boolean isTakeover) implements State {}

    record HandingOver() implements State {}

    record OrderAbandoned() implements State {}

    /// The voters, the Sentinels or an operator have made the node its shard's master.
    record Elected() implements State {}

    /// A managed service has moved its address to the node.
    record GotAddress(OldConnections oldConnections) implements State {}

    // A Sentinel's steps in the failover of a group
    record TriesFailover(String group) implements State {}

    record Leads(String group, boolean isForced, int votes, int voters) implements State {}

    record SelectedReplica(String group) implements State {}

    /// @param reason as Redis logs it, such as `no-good-slave`
    record GaveUp(String group, String reason) implements State {}

    record Switched(String group, String master) implements State {}

    record Demoted(String peer) implements State {}

    // Slots
    record Migrating(int first, int last, String target) implements State {}

    record Migrated(int first, int last) implements State {}

    record MigrationFailed(MigrationStateEvent migration) implements State {}

    /// The scenario's own CLUSTER SETSLOT has opened a slot.
    record SlotOpen(int slot, String node, boolean isImport) implements State {}

    record SlotClosed() implements State {}

    // Faults and operators
    /// @param others the nodes from which a partition separates its targets; none for all the rest
    record Impaired(String quote, List<String> targets, Reach reach, List<Integer> others)
            implements Quoted {}

    enum Reach {
        CLIENTS,
        LINKS,
        PARTITION
    }

    record Healed(String quote) implements Quoted {}

    /// @param targets the nodes of a fault of the network that has no end of its own
    record Action(String quote, List<String> targets) implements Quoted {}

    /// @param slowNanos the time until the reply; 0 unless that was long
    record Answered(String command, String reply, long slowNanos) implements State {}

    record Hit(ClientFaultRule rule) implements State {}

    record Readdressed(String quote) implements Quoted {}

    record Upgraded(String version, String quote) implements Quoted {}

    record UpgradeStopped(List<String> rolledBack, String quote) implements Quoted {}

    record FileHalfReplaced(String quote) implements Quoted {}

    /// @param isLongestOutage whether the clients failed during the longest outage of a shard, and
    ///   at no other time
    record Failing(int clientCount, List<String> errors, boolean isLongestOutage)
            implements State {}

    // Kubernetes, managed services and names
    record Noted(String quote) implements Quoted {}

    record Unready() implements State {}

    /// It lasts until the pod's successor starts.
    record Deleted(Cause cause) implements State {}

    /// @param formerOwner the node that had its address before, or ""
    record Created(
            String address, boolean isNewAddress, boolean isEmpty, String formerOwner, String quote)
            implements Quoted {}

    record ProbeKill(String probe, boolean wasBusy, String quote) implements Quoted {}

    record GracePeriodOver(long nanos) implements State {}

    record ContainerRestarted() implements State {}

    record BackOff(String quote) implements Quoted {}

    record EvictionRefused(String quote) implements Quoted {}

    record Rollout(Cause cause) implements State {}

    record RolloutComplete(Cause cause) implements State {}

    record StaleName(String name, Cause cache) implements State {}
}
