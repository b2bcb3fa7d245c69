package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage.VoteRequest;
import hearsay.gossip.bus.Header;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.failover.Election;
import hearsay.gossip.failover.ElectionInputs;
import hearsay.gossip.failover.ReplicaMigration;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;

/// Drives failover and migration on a replica: gathers the inputs for [Election] and
/// [ReplicaMigration] and carries out their decisions.
final class FailoverCoordinator {

    /// Ticks between migration checks. A check is expensive in a cluster of a thousand nodes, and a
    /// master stays orphaned for seconds.
    private static final int TICKS_PER_MIGRATION_CHECK = 10;

    private final MemberState state;
    private final Heartbeats heartbeats;
    private final ReplicaMigration migration = new ReplicaMigration();
    private int tickCount;

    /// The view's change counter at the last migration check. The check is skipped if nothing has
    /// changed.
    private int changesAtLastCheck = -1;

    private boolean wasOkAtLastCheck;

    /// Cached result of [#countFailedMastersAhead], which is needed for every vote.
    private int failedMasterRank;

    private int changesAtLastRank = -1;

    /// The time at which the cached count expires, because one of the counted masters has then been
    /// failed for too long.
    private long countExpiresAt;

    FailoverCoordinator(MemberState state, Heartbeats heartbeats) {
        this.state = state;
        this.heartbeats = heartbeats;
    }

    void tick() {
        if (state.manualFailover.isTimedOut(state.now)) {
            state.out.log(new ClusterLogEvent.ManualFailoverTimedOut());
            state.endManualFailover();
        }
        onOffsetUpdated();
        state.out.consume(DeferredTask.CHECK_FAILOVER);
        checkElection();
        checkMigration();
    }

    /// Returns whether the next tick has no failover work, unless something changes first.
    boolean isIdle() {
        if (state.manualFailover.isInProgress()
                || (migration.isTrackingOrphans() && isMigrationCheckDue())) return false;
        var self = state.self();
        if (!self.isReplica()) return true;
        var master = self.master();
        return master != null
                && !master.isFailed()
                && master.isMaster()
                && state.followedMasterId != null
                && (tickCount + 1) % TICKS_PER_MIGRATION_CHECK != 0;
    }

    /// Accounts for a tick without failover work.
    void idleTick() {
        if (state.self().isReplica() && state.settings.allowReplicaMigration()) tickCount++;
    }

    private void checkMigration() {
        if (!state.self().isReplica() || !state.settings.allowReplicaMigration()) {
            migration.reset();
            return;
        }
        if (++tickCount % TICKS_PER_MIGRATION_CHECK != 0 && !migration.isTrackingOrphans()) return;
        if (!isMigrationCheckDue()) return;
        changesAtLastCheck = state.view.nodes.changeCount();
        wasOkAtLastCheck = state.view.ok;
        var orphan = migration.findTarget(state.view, state.settings.migrationBarrier(), state.now);
        if (orphan == null) return;
        state.out.log(new ClusterLogEvent.Migrates(orphan.id()));
        state.becomeReplicaOf(orphan);
        state.broadcastRoleIf(Difference.REPLICA_MOVE_IS_BROADCAST);
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveSync();
    }

    private boolean isMigrationCheckDue() {
        return migration.isReady()
                || state.view.nodes.changeCount() != changesAtLastCheck
                || state.view.ok != wasOkAtLastCheck;
    }

    /// Handles a fresh replication offset, which a manual failover may be waiting for.
    void onOffsetUpdated() {
        if (!state.manualFailover.updateOffset(state.replication.offset())) return;
        state.out.log(new ClusterLogEvent.CaughtUp());
        state.abandonElectionIf(Difference.MANUAL_FAILOVER_RESETS_ELECTION);
        state.out.defer(DeferredTask.CHECK_FAILOVER);
    }

    void checkElection() {
        var self = state.self();
        if (!self.isReplica()) return;
        var event = new Election.Event.CheckRequested(electionInputs(self));
        for (Election.Effect effect : state.election.on(event, state.now)) {
            switch (effect) {
                case Election.Effect.RecordEvent(var logEvent) -> state.out.log(logEvent);
                case Election.Effect.AnnounceOffset _ -> heartbeats.broadcastPong(true);
                case Election.Effect.RequestVotes(long epoch) -> requestVotes(epoch);
                case Election.Effect.Promote(long epoch) -> promote(epoch);
            }
        }
    }

    private ElectionInputs electionInputs(Node self) {
        var master = self.master();
        boolean manual = state.manualFailover.isReady();
        boolean needsElection =
                manual
                        || (master != null
                                && master.isFailed()
                                && !state.settings.replicaNoFailover());
        return new ElectionInputs(
                needsElection && master != null && isReplaceable(master),
                manual,
                state.manualFailover.isInProgress(),
                master != null && master.isFailed() ? master.failedAt() : Node.NEVER,
                dataAgeMillis(),
                state.settings.maxDataAgeMillis(),
                computeRank(self),
                state.replication.offset(),
                state.view.rules.votesNeeded(state.view.voterCount),
                state.view.currentEpoch,
                state.settings.nodeTimeoutMillis(),
                needsElection ? priorityDelayMillis(self) : 0,
                needsElection
                        && master != null
                        && master.replicas().stream().allMatch(Node::sawMasterFail));
    }

    private boolean isReplaceable(Node master) {
        return !master.slots().isEmpty() || state.has(Difference.EMPTY_SHARDS_FAIL_OVER);
    }

    /// Returns the time since the last contact with the master.
    private long dataAgeMillis() {
        var replication = state.replication;
        if (replication.linkUp()) return state.now - replication.lastInteractionMillis();
        long lostAt = replication.linkDownSinceMillis();
        return state.now - state.view.rules.dataAgeStartMillis(lostAt, state.hasReachedMaster);
    }

    /// Returns the extra delay that lets the replicas of other failed masters go first. Shards with
    /// smaller IDs have priority.
    private long priorityDelayMillis(Node self) {
        long delayPerMaster =
                state.view.rules.delayPerFailedMaster(state.settings.nodeTimeoutMillis());
        if (delayPerMaster == 0) return 0;
        if (changesAtLastRank != state.view.nodes.changeCount() || state.now > countExpiresAt) {
            changesAtLastRank = state.view.nodes.changeCount();
            failedMasterRank = countFailedMastersAhead(self);
        }
        return failedMasterRank * delayPerMaster;
    }

    /// Counts the failed masters with a smaller shard ID that can still be replaced: they have
    /// slots and a replica, whose data is not too old yet.
    private int countFailedMastersAhead(Node self) {
        long validityMillis =
                state.settings.replicaValidityFactor() * state.settings.nodeTimeoutMillis();
        countExpiresAt = Long.MAX_VALUE;
        var nodes = state.view.nodes;
        int count = 0;
        for (int i = nodes.nextFailed(0); i >= 0; i = nodes.nextFailed(i + 1)) {
            var node = nodes.get(i);
            if (!node.isVoter() || node.replicas().isEmpty()) continue;
            long expiresAt =
                    validityMillis == 0 ? Long.MAX_VALUE : node.failedAt() + validityMillis;
            if (state.now > expiresAt || node.shardId().compareTo(self.shardId()) >= 0) continue;
            countExpiresAt = Math.min(countExpiresAt, expiresAt);
            count++;
        }
        return count;
    }

    /// Returns the number of eligible siblings that go before this replica.
    private int computeRank(Node self) {
        var master = self.master();
        if (master == null) return 0;
        int rank = 0;
        for (Node sibling : master.replicas()) {
            if (sibling.isMyself() || sibling.isNoFailover()) continue;
            int order = Long.compare(sibling.offset(), state.replication.offset());
            if (order == 0 && state.has(Difference.EQUAL_OFFSETS_RANK_BY_ID))
                order = self.id().compareTo(sibling.id());
            if (order > 0) rank++;
        }
        return rank;
    }

    private void requestVotes(long epoch) {
        state.view.currentEpoch = epoch;
        state.out.saveSync();
        state.out.defer(DeferredTask.UPDATE_STATE);
        // A replica that does not wait may be faster than the news of its master's failure.
        boolean isImmediate =
                state.has(Difference.BEST_REPLICA_DOES_NOT_WAIT)
                        && electionInputs(state.self()).isBestRanked();
        int flags = isImmediate || state.manualFailover.isInProgress() ? Header.FORCEACK : 0;
        heartbeats.broadcast(new VoteRequest(heartbeats.header(flags)));
    }

    private void promote(long epoch) {
        var self = state.self();
        if (self.configEpoch() < epoch) {
            self.setConfigEpoch(epoch);
            state.out.log(new ClusterLogEvent.EpochTaken(epoch));
        }
        replaceMaster();
    }

    /// Takes over the master's role and slots, using this node's current config epoch.
    void replaceMaster() {
        var self = state.self();
        var oldMaster = self.master();
        if (oldMaster == null) return;
        state.view.setMaster(self);
        state.stopReplicating();
        var slots = oldMaster.slots();
        state.view.bind(self, slots);
        state.out.log(new ClusterLogEvent.SlotsTaken(slots, self.configEpoch()));
        state.updateState();
        state.out.saveSync();
        heartbeats.broadcastPong(false);
        state.endManualFailover();
        if (state.has(Difference.PROMOTION_CHECKS_KEYS)) state.out.add(new Effect.CheckKeys());
    }
}
