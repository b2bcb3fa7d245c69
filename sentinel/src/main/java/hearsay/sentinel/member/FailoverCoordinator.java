package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.sentinel.failover.Candidate;
import hearsay.sentinel.failover.FailoverState;
import hearsay.sentinel.failover.FailoverState.Attempt;
import hearsay.sentinel.failover.FailoverState.Idle;
import hearsay.sentinel.failover.FailoverState.ReconfigureReplicas;
import hearsay.sentinel.failover.FailoverState.SelectReplica;
import hearsay.sentinel.failover.FailoverState.SendSlaveOfNoOne;
import hearsay.sentinel.failover.FailoverState.UpdateConfig;
import hearsay.sentinel.failover.FailoverState.WaitPromotion;
import hearsay.sentinel.failover.FailoverState.WaitStart;
import hearsay.sentinel.failover.ReplicaSelection;
import hearsay.sentinel.model.Milestone;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.MonitoredReplica;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Drives the failover state machine, one step per tick.
final class FailoverCoordinator {

    /// The format of C's ctime, in UTC.
    private static final DateTimeFormatter CTIME =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final SentinelCore core;
    private final InstanceConnections connections;
    private final LeaderElections elections;
    private final PeriodicCommands periodicCommands;
    private final InstanceRegistry instances;
    private final ReplicaReconfigurer reconfigurer;

    FailoverCoordinator(
            SentinelCore core,
            InstanceConnections connections,
            LeaderElections elections,
            PeriodicCommands periodicCommands,
            InstanceRegistry instances) {
        this.core = core;
        this.connections = connections;
        this.elections = elections;
        this.periodicCommands = periodicCommands;
        this.instances = instances;
        reconfigurer = new ReplicaReconfigurer(core, connections);
    }

    // ---- Starting. ----

    /// Starts a failover of an objectively down master, unless the last attempt was too recent.
    ///
    /// @return true if a failover was started
    boolean startIfDue(Master master) {
        if (!master.isObjectivelyDown() || master.failover.isInProgress()) return false;
        long notBeforeMillis =
                master.lastFailoverAttemptMillis
                        + core.rules.retryMillis(master.failoverTimeoutMillis);
        if (core.now < notBeforeMillis) {
            logDelay(master, notBeforeMillis);
            return false;
        }
        start(master, false);
        return true;
    }

    private void logDelay(Master master, long notBeforeMillis) {
        if (master.delayLoggedForAttemptMillis == master.lastFailoverAttemptMillis) return;
        master.delayLoggedForAttemptMillis = master.lastFailoverAttemptMillis;
        core.log(
                Level.NOTICE,
                "Next failover delay: I will not start a failover before "
                        + CTIME.format(Instant.ofEpochMilli(notBeforeMillis)));
    }

    /// @param forced true to proceed without the agreement of other Sentinels
    void start(Master master, boolean forced) {
        long epoch = core.rules.nextFailoverEpoch(core.currentEpoch());
        core.currentEpoch(epoch);
        core.emitRawEvent(Level.WARNING, "+new-epoch", master, Long.toUnsignedString(epoch));
        core.emitEvent(Level.WARNING, "+try-failover", master);
        master.lastFailoverAttemptMillis = core.nowWithJitter();
        master.failover = new WaitStart(new Attempt(epoch, forced), core.now);
    }

    // ---- State transitions. ----

    void step(Master master) {
        switch (master.failover) {
            case Idle _ -> {}
            case WaitStart state -> waitForStart(master, state);
            case SelectReplica state -> selectReplica(master, state);
            case SendSlaveOfNoOne state -> sendSlaveOfNoOne(master, state);
            case WaitPromotion state -> waitForPromotion(master, state);
            case ReconfigureReplicas state -> reconfigure(master, state);
            case UpdateConfig _ -> {}
        }
    }

    private void waitForStart(Master master, WaitStart state) {
        var attempt = state.attempt();
        var election = elections.countVotes(master, attempt.epoch());
        if (!core.rules.canPromote(election.isElected(), attempt.forced())) {
            long timeoutMillis =
                    core.rules.electionTimeoutMillis(
                            core.periods.electionTimeout(), master.failoverTimeoutMillis);
            if (core.now - master.lastFailoverAttemptMillis > timeoutMillis) {
                abort(master, "-failover-abort-not-elected");
            }
            return;
        }
        core.emitEvent(Level.WARNING, "+elected-leader", master);
        core.reportMilestone(
                new Milestone.Elected(
                        master.name(),
                        attempt.epoch(),
                        attempt.forced(),
                        election.voteCount(),
                        master.voterCount(),
                        master.quorum));
        if (core.simulatedFailures.crashAfterElection) core.crash();
        master.failover = new SelectReplica(attempt, core.now);
        core.emitEvent(Level.WARNING, "+failover-state-select-slave", master);
    }

    private void selectReplica(Master master, SelectReplica state) {
        var selected = findBestReplica(master);
        if (selected == null) {
            abort(master, "-failover-abort-no-good-slave");
            return;
        }
        core.emitEvent(Level.WARNING, "+selected-slave", selected);
        master.failover = new SendSlaveOfNoOne(state.attempt(), core.now, selected.name());
        core.emitEvent(Level.NOTICE, "+failover-state-send-slaveof-noone", selected);
    }

    /// Returns the replica to promote, or null if none is eligible.
    @Nullable MonitoredReplica findBestReplica(Master master) {
        var candidates = new ArrayList<Candidate>();
        for (var replica : master.replicas.values()) {
            candidates.add(
                    new Candidate(
                            replica.name(),
                            !replica.isDown() && !replica.link.disconnected,
                            core.now - replica.link.lastAvailable,
                            core.now - replica.info.lastRefreshMillis,
                            replica.priority,
                            replica.masterLinkDownMillis,
                            replica.offset,
                            replica.runId));
        }
        long downMillis = master.isDown() ? core.now - master.downSinceMillis() : -1;
        var best =
                new ReplicaSelection(core.rules, core.periods)
                        .select(candidates, master.downAfterMillis, downMillis);
        return best == null ? null : master.replicas.get(best.name());
    }

    private void sendSlaveOfNoOne(Master master, SendSlaveOfNoOne state) {
        var selected = master.promotedReplica();
        if (selected == null || selected.link.disconnected) {
            abortIfTimedOut(master, state.sinceMillis());
            return;
        }
        if (!connections.replicateFrom(selected, null)) return;
        core.reportMilestone(
                new Milestone.PromotionRequested(
                        master.name(), state.attempt().epoch(), selected.address));
        core.emitEvent(Level.NOTICE, "+failover-state-wait-promotion", selected);
        master.failover = new WaitPromotion(state.attempt(), core.now, state.replica());
    }

    private void waitForPromotion(Master master, WaitPromotion state) {
        abortIfTimedOut(master, state.sinceMillis());
    }

    /// Handles the selected replica reporting the master role. Commits the new configuration and
    /// announces it to the others right away.
    void onPromoted(Master master, MonitoredReplica replica, WaitPromotion state) {
        var attempt = state.attempt();
        master.configEpoch = attempt.epoch();
        master.failover = new ReconfigureReplicas(attempt, core.now, state.replica());
        core.outbox.requestSave();
        core.emitEvent(Level.WARNING, "+promoted-slave", replica);
        core.reportMilestone(
                new Milestone.Promoted(master.name(), attempt.epoch(), replica.address));
        if (core.simulatedFailures.crashAfterPromotion) core.crash();
        core.emitEvent(Level.WARNING, "+failover-state-reconf-slaves", master);
        core.runClientReconfigScript(master, "leader", master.address, replica.address);
        periodicCommands.forceHelloUpdate(master);
    }

    private void reconfigure(Master master, ReconfigureReplicas state) {
        var promoted = master.promotedReplica();
        if (promoted == null) return;
        if (reconfigurer.reconfigureStep(master, promoted, state.sinceMillis())) {
            master.failover = new UpdateConfig(state.attempt(), core.now, state.replica());
        }
    }

    /// Switches the master to the promoted replica once the failover is complete.
    void finish(Master master) {
        if (!(master.failover instanceof UpdateConfig)) return;
        var promoted = master.promotedReplica();
        var newAddress = promoted == null ? master.address : promoted.address;
        core.emitRawEvent(
                Level.WARNING,
                "+switch-master",
                master,
                String.join(
                        " ",
                        master.name(),
                        core.announcedHost(master.address),
                        Integer.toString(master.address.port()),
                        core.announcedHost(newAddress),
                        Integer.toString(newAddress.port())));
        instances.switchMaster(master, newAddress.host(), newAddress.port());
    }

    // ---- Aborting. ----

    private void abortIfTimedOut(Master master, long sinceMillis) {
        if (core.now - sinceMillis > master.failoverTimeoutMillis) {
            abort(master, "-failover-abort-slave-timeout");
        }
    }

    private void abort(Master master, String event) {
        var attempt = master.failover.current();
        if (attempt == null || master.failover.isPastPromotion()) {
            throw new AssertionError("cannot abort a failover in state " + master.failover);
        }
        core.emitEvent(Level.WARNING, event, master);
        core.reportMilestone(
                new Milestone.Aborted(master.name(), attempt.epoch(), master.failover.stateName()));
        master.failover = FailoverState.IDLE;
    }
}
