package hearsay.gossip.eventlog;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.Optional;

/// An event in a member's log, described from that member's point of view.
///
/// Most events are Redis log lines, verbatim, because tools search for them. A few cover actions
/// that Redis does not log ([Level#UNLOGGED]). Lines are formatted lazily.
///
/// Source: the log messages of Redis 7.2; each corresponds to a paragraph of the Redis Cluster
/// specification.
public sealed interface ClusterLogEvent {

    default Level level() {
        return LogLineTemplate.of(this).level();
    }

    /// Returns the log message, without timestamp and level.
    default String line() {
        return LogLineTemplate.of(this).format(this);
    }

    /// Parses the output of [#line], or a real Redis log line without its timestamp and level.
    /// Returns empty if the line is not a known event.
    static Optional<ClusterLogEvent> parse(String line) {
        return LogLineTemplate.parse(line);
    }

    // ---- Identity. ----

    @LogLineFormat("No cluster configuration found, I'm {myself}")
    record IdentityCreated(NodeId myself) implements ClusterLogEvent {}

    @LogLineFormat("Node configuration loaded, I'm {myself}")
    record IdentityLoaded(NodeId myself) implements ClusterLogEvent {}

    @LogLineFormat("Node hard reset, now I'm {myself}")
    record IdentityReset(NodeId myself) implements ClusterLogEvent {}

    @LogLineFormat("IP address for this node updated to {ip}")
    record OwnAddressLearned(String ip) implements ClusterLogEvent {}

    // ---- Membership. ----

    @LogLineFormat(
            value = "Handshake: we already know node {node}, updating the address if needed.",
            level = Level.VERBOSE)
    record HandshakeKnown(LoggedNodeName node) implements ClusterLogEvent {}

    @LogLineFormat("Address updated for node {node}, now {ip}:{port}")
    record AddressChanged(LoggedNodeName node, String ip, int port) implements ClusterLogEvent {}

    /// A bus link was closed because its send buffer exceeded `cluster-link-sendbuf-limit`.
    ///
    /// @param direction `to` or `from`
    @LogLineFormat(
            value =
                    "Freeing cluster link({direction} node {node}, used memory: {bytes}) due to"
                            + " exceeding send buffer memory limit.",
            level = Level.WARNING)
    record LinkFreed(String direction, NodeId node, long bytes) implements ClusterLogEvent {}

    // ---- Failure detection. ----

    @LogLineFormat(value = "*** NODE {node} possibly failing", level = Level.DEBUG)
    record Suspected(NodeId node) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Node {node} answers again: no longer suspected.",
            level = Level.UNLOGGED)
    record SuspicionLifted(LoggedNodeName node) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Node {reporter} reported node {about} as not reachable.",
            level = Level.VERBOSE)
    record ReportHeard(LoggedNodeName reporter, LoggedNodeName about) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Node {reporter} reported node {about} is back online.",
            level = Level.VERBOSE)
    record ReportWithdrawn(LoggedNodeName reporter, LoggedNodeName about)
            implements ClusterLogEvent {}

    @LogLineFormat("Marking node {node} as failing (quorum reached).")
    record MarkedFailed(LoggedNodeName node) implements ClusterLogEvent {}

    @LogLineFormat("FAIL message received from {from} about {about}")
    record FailHeard(LoggedNodeName from, LoggedNodeName about) implements ClusterLogEvent {}

    @LogLineFormat("Ignoring FAIL message from unknown node {from} about {about}")
    record FailIgnored(NodeId from, NodeId about) implements ClusterLogEvent {}

    @LogLineFormat("Clear FAIL state for node {node}:{why}")
    record FailCleared(LoggedNodeName node, FailClearReason why) implements ClusterLogEvent {}

    /// The reason for clearing a node's FAIL flag.
    enum FailClearReason {
        REPLICA("replica is reachable again."),
        MASTER_WITHOUT_SLOTS("master without slots is reachable again."),
        MASTER_NOT_REPLACED(" is reachable again and nobody is serving its slots after some time.");

        private final String text;

        FailClearReason(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    // ---- Elections: the candidate. ----

    @LogLineFormat(
            "Start of election delayed for {delayMillis} milliseconds (rank #{rank}, offset {offset}).")
    record ElectionScheduled(long delayMillis, int rank, long offset) implements ClusterLogEvent {}

    @LogLineFormat("Replica rank updated to #{rank}, added {addedMillis} milliseconds of delay.")
    record RankGrew(int rank, long addedMillis) implements ClusterLogEvent {}

    @LogLineFormat("Starting a failover election for epoch {epoch}.")
    record ElectionStarted(long epoch) implements ClusterLogEvent {}

    /// Occurs only under Valkey's rules, and uses Valkey's wording.
    @LogLineFormat(
            value =
                    "Failover election in progress for epoch {epoch}, but received a claim from node {claimant} with an equal or higher epoch {claimed}. Resetting the election since we cannot win an election in the past.",
            level = Level.WARNING)
    record ElectionOvertaken(long epoch, LoggedNodeName claimant, long claimed)
            implements ClusterLogEvent {}

    @LogLineFormat("Currently unable to failover: {reason}")
    record ElectionStalled(CantFailoverReason reason) implements ClusterLogEvent {}

    /// The reason why a replica's failover is not making progress.
    enum CantFailoverReason {
        DATA_AGE(
                "Disconnected from master for longer than allowed. Please check the"
                        + " 'cluster-replica-validity-factor' configuration option."),
        WAITING_DELAY("Waiting the delay before I can start a new failover."),
        EXPIRED("Failover attempt expired."),
        WAITING_VOTES("Waiting for votes, but majority still not reached.");

        private final String text;

        CantFailoverReason(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @LogLineFormat("Needed quorum: {needed}. Number of votes received so far: {received}")
    record VotesMissing(int needed, int received) implements ClusterLogEvent {}

    @LogLineFormat(value = "Vote of {voter} received in epoch {epoch}.", level = Level.UNLOGGED)
    record VoteReceived(LoggedNodeName voter, long epoch) implements ClusterLogEvent {}

    @LogLineFormat("Failover election won: I'm the new master.")
    record ElectionWon() implements ClusterLogEvent {}

    // ---- Elections: the voter. ----

    @LogLineFormat("Failover auth granted to {candidate} for epoch {epoch}")
    record VoteGranted(LoggedNodeName candidate, long epoch) implements ClusterLogEvent {}

    @LogLineFormat(value = "Failover auth denied to {candidate}: {reason}", level = Level.WARNING)
    record VoteDenied(LoggedNodeName candidate, String reason) implements ClusterLogEvent {}

    // ---- Epochs. ----

    @LogLineFormat("configEpoch set to {epoch} after successful failover")
    record EpochTaken(long epoch) implements ClusterLogEvent {}

    @LogLineFormat("New configEpoch set to {epoch}")
    record EpochBumped(long epoch) implements ClusterLogEvent {}

    @LogLineFormat(
            value =
                    "WARNING: configEpoch collision with node {with}. configEpoch set to {newEpoch}",
            level = Level.VERBOSE)
    record EpochCollision(LoggedNodeName with, long newEpoch) implements ClusterLogEvent {}

    @LogLineFormat("configEpoch set to {epoch} via CLUSTER SET-CONFIG-EPOCH")
    record EpochSet(long epoch) implements ClusterLogEvent {}

    @LogLineFormat("configEpoch set to 0 via CLUSTER RESET HARD")
    record EpochReset() implements ClusterLogEvent {}

    // ---- Slot ownership and replication. ----

    @LogLineFormat(
            value = "Slots {slots} are mine under configEpoch {epoch}.",
            level = Level.UNLOGGED)
    record SlotsTaken(SlotSet slots, long epoch) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Slots {slots} now belong to node {owner} under configEpoch {epoch}.",
            level = Level.UNLOGGED)
    record SlotsRebound(LoggedNodeName owner, SlotSet slots, long epoch)
            implements ClusterLogEvent {}

    @LogLineFormat(value = "Slot {slot} is migrating to node {to}.", level = Level.UNLOGGED)
    record SlotMigrating(int slot, LoggedNodeName to) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Slot {slot} is being imported from node {from}.",
            level = Level.UNLOGGED)
    record SlotImporting(int slot, LoggedNodeName from) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Slot {slot} is neither migrating nor importing.",
            level = Level.UNLOGGED)
    record SlotStable(int slot) implements ClusterLogEvent {}

    @LogLineFormat(
            value = "Slot {slot} was assigned to node {owner} by command.",
            level = Level.UNLOGGED)
    record SlotAssigned(int slot, LoggedNodeName owner) implements ClusterLogEvent {}

    @LogLineFormat(
            "Slots that were migrating to or from node {former} continue with {heir}, which replaced it.")
    record OpenSlotsInherited(LoggedNodeName former, LoggedNodeName heir)
            implements ClusterLogEvent {}

    @LogLineFormat("configEpoch updated after importing slot {slot}")
    record ImportEnded(int slot) implements ClusterLogEvent {}

    @LogLineFormat("Configuration change detected. Reconfiguring myself as a replica of {master}")
    record Follows(LoggedNodeName master) implements ClusterLogEvent {}

    @LogLineFormat("I'm a sub-replica! Reconfiguring myself as a replica of grandmaster {master}")
    record FollowsGrandmaster(LoggedNodeName master) implements ClusterLogEvent {}

    @LogLineFormat("Migrating to orphaned master {master}")
    record Migrates(NodeId master) implements ClusterLogEvent {}

    @LogLineFormat(
            value =
                    "Node {to} has old slots configuration, sending an UPDATE message about {about}",
            level = Level.VERBOSE)
    record UpdateSent(NodeId to, NodeId about) implements ClusterLogEvent {}

    @LogLineFormat("Discarding UPDATE message about myself.")
    record UpdateDiscarded() implements ClusterLogEvent {}

    @LogLineFormat("I have keys for unassigned slot {slot}. Taking responsibility for it.")
    record KeysAdopted(int slot) implements ClusterLogEvent {}

    @LogLineFormat(
            "I have keys for slot {slot}, but the slot is assigned to another node. Setting it to"
                    + " importing state.")
    record KeysOfAnother(int slot) implements ClusterLogEvent {}

    /// A master has keys in another node's slot and deletes them.
    @LogLineFormat(
            "I have keys for slot {slot}, but the slot is assigned to another node. Deleting keys in"
                    + " the slot.")
    record UnownedKeysDeleted(int slot) implements ClusterLogEvent {}

    /// A change of `cluster_state`. A change to `fail` is logged as a warning.
    @LogLineFormat("Cluster state changed: {state}")
    record StateChanged(State state) implements ClusterLogEvent {
        @Override
        public Level level() {
            return state == State.OK ? Level.NOTICE : Level.WARNING;
        }
    }

    enum State {
        OK("ok"),
        FAIL("fail");

        private final String text;

        State(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    // ---- Manual failover. ----

    @LogLineFormat("Manual failover user request accepted.")
    record ManualFailoverAccepted() implements ClusterLogEvent {}

    @LogLineFormat("Forced failover user request accepted.")
    record ForcedFailoverAccepted() implements ClusterLogEvent {}

    @LogLineFormat("Taking over the master (user request).")
    record TakeoverAccepted() implements ClusterLogEvent {}

    @LogLineFormat("Manual failover requested by replica {replica}.")
    record ManualFailoverRequested(LoggedNodeName replica) implements ClusterLogEvent {}

    @LogLineFormat("Received replication offset for paused master manual failover: {offset}")
    record PausedOffsetHeard(long offset) implements ClusterLogEvent {}

    @LogLineFormat("All master replication stream processed, manual failover can start.")
    record CaughtUp() implements ClusterLogEvent {}

    @LogLineFormat(value = "Manual failover timed out.", level = Level.WARNING)
    record ManualFailoverTimedOut() implements ClusterLogEvent {}
}
