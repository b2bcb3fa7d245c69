package hearsay.simulations.simulator.planted;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.rules.Rules;

/// Variants of Redis' cluster rules, each with one rule broken.
final class BrokenRules {

    private BrokenRules() {}

    static final class ForgetLastVoteOnCrash extends Rules {
        @Override
        public long restoredVoteEpoch(long savedVoteEpoch) {
            return 0;
        }
    }

    static final class VoteTwice extends Rules {
        @Override
        public boolean hasVoted(long lastVoteEpoch, long currentEpoch) {
            return false;
        }
    }

    static final class CountReplicaReports extends Rules {
        @Override
        public boolean isTrustedReporter(Role reporter, boolean ownsSlots) {
            return true;
        }
    }

    static final class ExcludeFailedFromQuorum extends Rules {
        @Override
        public boolean countsTowardQuorum(Role role, boolean ownsSlots, Health health) {
            return super.countsTowardQuorum(role, ownsSlots, health) && health != Health.FAIL;
        }
    }

    static final class LetMinorityElect extends Rules {
        @Override
        public int suspicionsNeeded(int masters) {
            return 1;
        }

        @Override
        public int votesNeeded(int masters) {
            return 1;
        }
    }

    static final class SkipEpochBump extends Rules {
        @Override
        public long epochOfElection(long currentEpoch) {
            return currentEpoch;
        }
    }

    static final class SkipCollisionResolution extends Rules {
        @Override
        public boolean yieldsOnCollision(NodeId ownId, NodeId otherId) {
            return false;
        }
    }

    static final class AcceptOlderClaim extends Rules {
        @Override
        public boolean outranks(long claimedEpoch, long ownersEpoch) {
            return true;
        }
    }

    static final class PromoteWithoutEnoughVotes extends Rules {
        @Override
        public boolean isElected(int votes, int needed) {
            return votes > 0;
        }
    }

    static final class IgnoreDataAge extends Rules {
        @Override
        public boolean isDataTooOld(long dataAgeMillis, long limitMillis) {
            return false;
        }
    }

    static final class SendVoteBeforeSaving extends Rules {
        @Override
        public boolean persistsVoteBeforeSending() {
            return false;
        }
    }

    static final class ServeInMinority extends Rules {
        @Override
        public boolean mayServe(int reachableMasters, int masters) {
            return true;
        }
    }
}
