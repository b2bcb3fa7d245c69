package hearsay.gossip.model;

/// The events of nodes and Sentinels that a Java test can match, with actors and with the JUnit
/// kit. Those of Sentinels are named after their channels.
public enum EventType {
    /// The node becomes a master.
    BECOMES_MASTER("becomes-master"),
    /// The node becomes a replica.
    BECOMES_REPLICA("becomes-replica"),
    /// The node got no PONG from a peer within the node timeout (PFAIL).
    SUSPECTS("suspects"),
    /// The node hears from a suspected peer again.
    TRUSTS_AGAIN("trusts-again"),
    /// The node declares a peer failed, because a majority of masters suspects it (FAIL).
    FAILED("failed"),
    /// The node learns from a FAIL message that a peer has failed.
    HEARS_FAIL("hears-fail"),
    /// The node clears the FAIL flag of a peer.
    CLEARS_FAIL("clears-fail"),
    /// The node begins to refuse clients.
    STATE_FAIL("state-fail"),
    /// The node begins to serve clients.
    STATE_OK("state-ok"),
    /// A replica schedules its election.
    PLANS_ELECTION("plans-election"),
    /// A replica postpones its election, so that better replicas go first.
    RANKS_LOWER("ranks-lower"),
    /// A replica begins its election.
    ASKS_FOR_VOTES("asks-for-votes"),
    /// A replica cannot replace its master yet.
    WAITS("waits"),
    /// A replica abandons its election, because another node has taken the epoch.
    IS_OVERTAKEN("is-overtaken"),
    /// A master grants its vote.
    VOTES("votes"),
    /// A master refuses its vote.
    REFUSES_VOTE("refuses-vote"),
    /// A replica has a majority of votes.
    ELECTED("elected"),
    /// The winner takes the epoch of its election as its config epoch.
    TAKES_EPOCH("takes-epoch"),
    /// The node takes over slots.
    TAKES_SLOTS("takes-slots"),
    /// The node raises its config epoch without an election.
    RAISES_EPOCH("raises-epoch"),
    /// A master has the same config epoch as another, and raises its own.
    EPOCH_COLLISION("epoch-collision"),
    /// The node begins to replicate another master.
    FOLLOWS("follows"),
    /// A replica moves to a master that has no replica.
    MIGRATES("migrates"),
    /// A replica accepts `CLUSTER FAILOVER`.
    MANUAL_FAILOVER("manual-failover"),
    /// A replica accepts `CLUSTER FAILOVER FORCE`.
    FORCED_FAILOVER("forced-failover"),
    /// A replica accepts `CLUSTER FAILOVER TAKEOVER`.
    TAKEOVER("takeover"),
    /// The master pauses writes for its replica.
    HANDS_OVER("hands-over"),
    /// The replica learns the offset at which its master has paused.
    HEARS_OFFSET("hears-offset"),
    /// The replica has reached that offset.
    CAUGHT_UP("caught-up"),
    /// The manual failover has timed out.
    GIVES_UP("gives-up"),
    /// The Sentinel considers an instance down.
    SDOWN("+sdown"),
    /// The Sentinel no longer considers an instance down.
    SDOWN_CLEARED("-sdown"),
    /// A quorum considers a master down.
    ODOWN("+odown"),
    /// A quorum no longer considers a master down.
    ODOWN_CLEARED("-odown"),
    /// The Sentinel raises its current epoch.
    NEW_EPOCH("+new-epoch"),
    /// The Sentinel stands for election.
    TRY_FAILOVER("+try-failover"),
    /// The Sentinel votes.
    VOTE_FOR_LEADER("+vote-for-leader"),
    /// The Sentinel wins the election.
    ELECTED_LEADER("+elected-leader"),
    /// The leader chooses the replica to promote.
    SELECTED_SLAVE("+selected-slave"),
    /// The chosen replica reports that it is a master.
    PROMOTED_SLAVE("+promoted-slave"),
    /// The leader sends REPLICAOF to another replica.
    SLAVE_RECONF_SENT("+slave-reconf-sent"),
    /// That replica is in sync with the new master.
    SLAVE_RECONF_DONE("+slave-reconf-done"),
    /// The failover ends.
    FAILOVER_END("+failover-end"),
    /// The failover times out before all replicas follow the new master.
    FAILOVER_END_FOR_TIMEOUT("+failover-end-for-timeout"),
    /// The Sentinel was not elected in time.
    FAILOVER_ABORT_NOT_ELECTED("-failover-abort-not-elected"),
    /// The leader finds no replica to promote.
    FAILOVER_ABORT_NO_GOOD_SLAVE("-failover-abort-no-good-slave"),
    /// The chosen replica was not promoted in time.
    FAILOVER_ABORT_SLAVE_TIMEOUT("-failover-abort-slave-timeout"),
    /// The Sentinel adopts a new master.
    SWITCH_MASTER("+switch-master"),
    /// The Sentinel learns of a new master from another Sentinel.
    CONFIG_UPDATE_FROM("+config-update-from"),
    /// The Sentinel demotes a node that wrongly acts as a master.
    CONVERT_TO_SLAVE("+convert-to-slave"),
    /// The Sentinel corrects a replica that follows the wrong master.
    FIX_SLAVE_CONFIG("+fix-slave-config"),
    /// The Sentinel executes `SENTINEL RESET`.
    RESET_MASTER("+reset-master"),
    /// The Sentinel notices that an instance has restarted.
    REBOOT("+reboot"),
    /// The Sentinel discovers a replica.
    SLAVE("+slave"),
    /// The Sentinel discovers another Sentinel.
    SENTINEL("+sentinel"),
    /// The Sentinel enters TILT.
    TILT("+tilt"),
    /// The Sentinel leaves TILT.
    TILT_CLEARED("-tilt"),
    /// A replica loses the link to its master.
    LINK_DOWN("link-down"),
    /// A replica begins to receive all data of its master.
    FULL_SYNC_STARTED("full-sync-started"),
    /// A replica has loaded all data of its master.
    FULL_SYNC("full-sync"),
    /// A replica continues from the data that it has.
    PARTIAL_SYNC("partial-sync"),
    /// The node opens a slot, to migrate it to a target.
    GIVES_SLOT("gives-slot"),
    /// The node opens a slot, to import it from a source.
    TAKES_SLOT("takes-slot"),
    /// The node closes a slot by `CLUSTER SETSLOT STABLE`.
    CLOSES_SLOT("closes-slot"),
    /// The node gives a slot its owner, as `CLUSTER SETSLOT NODE` does at the end of a migration.
    ASSIGNS_SLOT("assigns-slot"),
    /// The node learns from a peer that slots have a new owner.
    SEES_OWNER("sees-owner");

    private final String keyword;

    EventType(String keyword) {
        this.keyword = keyword;
    }

    /// Returns the event's name in a protocol test, such as `elected` or `+sdown`.
    public String keyword() {
        return keyword;
    }
}
