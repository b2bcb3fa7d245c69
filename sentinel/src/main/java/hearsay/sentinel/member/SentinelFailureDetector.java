package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.version.Difference;
import hearsay.sentinel.member.InstanceConnections.Purpose;
import hearsay.sentinel.model.ReportedRole;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.PeerSentinel;

/// Failure detection: subjective down (SDOWN) and objective down (ODOWN).
final class SentinelFailureDetector {

    /// Number of ask periods without a reply after which another Sentinel's last answer is
    /// discarded.
    private static final int STALE_ASK_PERIODS = 5;

    private static final int ROLE_CHANGE_INFO_PERIODS = 2;

    private final SentinelCore core;
    private final InstanceConnections connections;

    SentinelFailureDetector(SentinelCore core, InstanceConnections connections) {
        this.core = core;
        this.connections = connections;
    }

    /// Updates the instance's SDOWN state.
    void checkSubjectivelyDown(Instance instance) {
        connections.closeIfSilent(instance);
        boolean down =
                instance.link.unresponsiveMillis(core.now) > Master.of(instance).downAfterMillis
                        || instance instanceof Master master && isDemotedOrRebooting(master);
        if (down && !instance.isDown()) {
            core.emitEvent(Level.WARNING, "+sdown", instance);
            instance.markDown(core.now);
        } else if (!down && instance.isDown()) {
            core.emitEvent(Level.WARNING, "-sdown", instance);
            instance.markUp();
        }
    }

    /// Returns whether a responsive master counts as down: it has reported the replica role for so
    /// long that no Sentinel will fix it, or it restarted and has not become ready in time.
    private boolean isDemotedOrRebooting(Master master) {
        boolean demoted =
                master.info.role() == ReportedRole.SLAVE
                        && core.now - master.info.roleSinceMillis()
                                > master.downAfterMillis
                                        + core.periods.info() * ROLE_CHANGE_INFO_PERIODS;
        boolean rebooting =
                master.rebootSinceMillis != 0
                        && core.now - master.rebootSinceMillis > master.rebootDownAfterMillis;
        return demoted || rebooting;
    }

    /// Updates the master's ODOWN state. This is a weak quorum, since the Sentinels need not agree
    /// at the same moment.
    void checkObjectivelyDown(Master master) {
        int downVotes = 0;
        if (master.isDown()) {
            downVotes = 1;
            for (var peer : master.sentinels.values()) if (peer.reportsMasterDown) downVotes++;
        }
        boolean down = master.isDown() && core.rules.isObjectivelyDown(downVotes, master.quorum);
        if (down && !master.isObjectivelyDown()) {
            core.emitEvent(
                    Level.WARNING, "+odown", master, " #quorum " + downVotes + "/" + master.quorum);
            master.markObjectivelyDown(core.now);
        } else if (!down && master.isObjectivelyDown()) {
            core.emitEvent(Level.WARNING, "-odown", master);
            master.clearObjectivelyDown();
        }
    }

    /// Asks the other Sentinels whether they also see the master as down and, during a failover
    /// attempt, for their vote.
    ///
    /// @param force true to also ask those that answered recently
    void askMasterState(Master master, boolean force) {
        if (!master.isDown() && core.rules.has(Difference.SENTINEL_KEEPS_OLD_OPINIONS)) return;
        for (var peer : master.sentinels.values()) {
            long ageMillis = core.now - peer.lastMasterDownReplyMillis;
            if (ageMillis > core.periods.ask() * STALE_ASK_PERIODS) {
                peer.reportsMasterDown = false;
                peer.vote = null;
            }
            boolean due = force || ageMillis >= core.periods.ask();
            if (master.isDown() && !peer.link.disconnected && due) askMasterState(master, peer);
        }
    }

    private void askMasterState(Master master, PeerSentinel peer) {
        var attempt = master.failover.current();
        long epoch =
                attempt == null
                        ? core.currentEpoch()
                        : core.rules.voteRequestEpoch(attempt.epoch(), core.currentEpoch());
        connections.sendRequest(
                peer,
                Purpose.ASK,
                "SENTINEL",
                "is-master-down-by-addr",
                core.announcedHost(master.address),
                Integer.toString(master.address.port()),
                Long.toUnsignedString(epoch),
                attempt == null ? "*" : core.myId());
    }
}
