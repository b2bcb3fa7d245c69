package hearsay.simulations.observer.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.CantFailoverReason;
import hearsay.gossip.eventlog.ClusterLogEvent.FailClearReason;
import hearsay.gossip.eventlog.ClusterLogEvent.State;
import hearsay.simulations.faults.text.SlotText;

/// Describes cluster member events in the third person, as sentences whose subject is the node.
/// Uses the specification's term where there is one.
final class MemberEventText {

    private MemberEventText() {}

    static String of(ClusterLogEvent event) {
        return switch (event) {
            case ClusterLogEvent.IdentityCreated e ->
                    "has no nodes.conf, and starts as the new node " + e.myself();
            case ClusterLogEvent.IdentityLoaded e ->
                    "loads its nodes.conf, and starts as node " + e.myself();
            case ClusterLogEvent.IdentityReset e -> "was reset, and is " + e.myself() + " now";
            case ClusterLogEvent.OwnAddressLearned e -> "learns that its own address is " + e.ip();
            case ClusterLogEvent.HandshakeKnown e ->
                    "ends a handshake, because it already knows %s".formatted(e.node().id());
            case ClusterLogEvent.AddressChanged e ->
                    "finds %s at %s:%s now".formatted(e.node().id(), e.ip(), e.port());
            case ClusterLogEvent.LinkFreed e ->
                    "closes its link %s %s, on which %s bytes wait"
                            .formatted(e.direction(), e.node(), e.bytes());
            case ClusterLogEvent.Suspected e ->
                    "suspects %s: no PONG within the node timeout (PFAIL)".formatted(e.node());
            case ClusterLogEvent.SuspicionLifted e ->
                    "hears from %s again, and no longer suspects it".formatted(e.node().id());
            case ClusterLogEvent.ReportHeard e ->
                    "hears from %s that %s does not answer"
                            .formatted(e.reporter().id(), e.about().id());
            case ClusterLogEvent.ReportWithdrawn e ->
                    "hears from %s that %s answers again"
                            .formatted(e.reporter().id(), e.about().id());
            case ClusterLogEvent.MarkedFailed e ->
                    "declares %s failed: a majority of masters cannot reach it (FAIL)"
                            .formatted(e.node().id());
            case ClusterLogEvent.FailHeard e ->
                    "hears from %s that %s has failed".formatted(e.from().id(), e.about().id());
            case ClusterLogEvent.FailIgnored e ->
                    "does not know %s, which reports that %s has failed"
                            .formatted(e.from(), e.about());
            case ClusterLogEvent.FailCleared e ->
                    "clears the FAIL flag of %s: %s"
                            .formatted(e.node().id(), describeClearReason(e.why()));
            default -> describeElection(event);
        };
    }

    private static String describeElection(ClusterLogEvent event) {
        return switch (event) {
            case ClusterLogEvent.ElectionScheduled e ->
                    "will ask for votes in %s ms (rank %s, replication offset %s)"
                            .formatted(e.delayMillis(), e.rank(), e.offset());
            case ClusterLogEvent.RankGrew e ->
                    "lets better replicas go first: rank %s, %s ms later"
                            .formatted(e.rank(), e.addedMillis());
            case ClusterLogEvent.ElectionStarted e -> "asks for votes in epoch " + e.epoch();
            case ClusterLogEvent.ElectionOvertaken e ->
                    "gives up its election in epoch %s: %s has taken epoch %s"
                            .formatted(e.epoch(), e.claimant().id(), e.claimed());
            case ClusterLogEvent.ElectionStalled e -> describeStall(e.reason());
            case ClusterLogEvent.VotesMissing e ->
                    "has %s of the %s votes it needs".formatted(e.received(), e.needed());
            case ClusterLogEvent.VoteReceived e ->
                    "gets the vote of %s in epoch %s".formatted(e.voter().id(), e.epoch());
            case ClusterLogEvent.ElectionWon _ -> "has a majority of votes: it is a master now";
            case ClusterLogEvent.VoteGranted e ->
                    "votes for %s in epoch %s".formatted(e.candidate().id(), e.epoch());
            case ClusterLogEvent.VoteDenied e ->
                    "refuses its vote to %s: %s"
                            .formatted(e.candidate().id(), VoteDenialText.reword(e.reason()));
            case ClusterLogEvent.EpochTaken e ->
                    "takes config epoch %s, in which it was elected".formatted(e.epoch());
            case ClusterLogEvent.EpochBumped e -> "raises its config epoch to " + e.epoch();
            case ClusterLogEvent.EpochCollision e ->
                    "has the same config epoch as %s, and raises its own to %s"
                            .formatted(e.with().id(), e.newEpoch());
            case ClusterLogEvent.EpochSet e -> "sets its config epoch to " + e.epoch();
            case ClusterLogEvent.EpochReset _ -> "resets its config epoch to 0";
            default -> describeSlots(event);
        };
    }

    private static String describeSlots(ClusterLogEvent event) {
        return switch (event) {
            case ClusterLogEvent.SlotsTaken e ->
                    "takes slots %s with config epoch %s"
                            .formatted(SlotText.of(e.slots()), e.epoch());
            case ClusterLogEvent.SlotsRebound e ->
                    "sees that slots %s belong to %s, config epoch %s"
                            .formatted(SlotText.of(e.slots()), e.owner().id(), e.epoch());
            case ClusterLogEvent.SlotMigrating e ->
                    "begins to give slot %s to %s".formatted(e.slot(), e.to().id());
            case ClusterLogEvent.SlotImporting e ->
                    "begins to take slot %s from %s".formatted(e.slot(), e.from().id());
            case ClusterLogEvent.SlotStable e -> "marks slot %s as stable".formatted(e.slot());
            case ClusterLogEvent.SlotAssigned e ->
                    "assigns slot %s to %s".formatted(e.slot(), e.owner().id());
            case ClusterLogEvent.OpenSlotsInherited e ->
                    "continues its open slot migrations with %s, which has replaced %s"
                            .formatted(e.heir().id(), e.former().id());
            case ClusterLogEvent.ImportEnded e ->
                    "has imported slot %s, and claims it with a new config epoch"
                            .formatted(e.slot());
            case ClusterLogEvent.Follows e -> "follows " + e.master().id();
            case ClusterLogEvent.FollowsGrandmaster e ->
                    "follows %s, the master of its master".formatted(e.master().id());
            case ClusterLogEvent.Migrates e ->
                    "follows %s, which has no other replica".formatted(e.master());
            case ClusterLogEvent.UpdateSent e ->
                    "sends %s the slots of %s (UPDATE)".formatted(e.to(), e.about());
            case ClusterLogEvent.UpdateDiscarded _ -> "ignores an UPDATE about its own slots";
            case ClusterLogEvent.KeysAdopted e ->
                    "has keys in slot %s, which no node serves: takes it".formatted(e.slot());
            case ClusterLogEvent.KeysOfAnother e ->
                    "has keys in slot %s, which another node serves: imports it"
                            .formatted(e.slot());
            case ClusterLogEvent.UnownedKeysDeleted e ->
                    "has keys in slot %s, which another node serves: deletes them"
                            .formatted(e.slot());
            case ClusterLogEvent.StateChanged e ->
                    e.state() == State.OK
                            ? "serves clients: cluster_state:ok"
                            : "refuses clients: cluster_state:fail";
            default -> describeManualFailover(event);
        };
    }

    private static String describeManualFailover(ClusterLogEvent event) {
        return switch (event) {
            case ClusterLogEvent.ManualFailoverAccepted _ -> "is told to replace its master";
            case ClusterLogEvent.ForcedFailoverAccepted _ ->
                    "is told to replace its master without asking it (FORCE)";
            case ClusterLogEvent.TakeoverAccepted _ ->
                    "is told to replace its master without any vote (TAKEOVER)";
            case ClusterLogEvent.ManualFailoverRequested e ->
                    "pauses writes for a manual failover to " + e.replica().id();
            case ClusterLogEvent.PausedOffsetHeard e ->
                    "hears that its master is paused at offset " + e.offset();
            case ClusterLogEvent.CaughtUp _ -> "has caught up with its master, and may replace it";
            case ClusterLogEvent.ManualFailoverTimedOut _ ->
                    "abandons the manual failover, which has timed out";
            // Events handled above never get here. Any that were missed fall back to their log
            // line.
            default -> event.line();
        };
    }

    private static String describeClearReason(FailClearReason reason) {
        return switch (reason) {
            case REPLICA -> "that replica answers again";
            case MASTER_WITHOUT_SLOTS -> "that master has no slots, and answers again";
            case MASTER_NOT_REPLACED ->
                    "it answers again, and no other node took its slots for a while";
        };
    }

    private static String describeStall(CantFailoverReason reason) {
        return switch (reason) {
            case DATA_AGE -> "may not replace its master: its data is too old";
            case WAITING_DELAY -> "waits before it asks for votes";
            case EXPIRED -> "did not get enough votes in time";
            case WAITING_VOTES -> "waits for more votes";
        };
    }
}
