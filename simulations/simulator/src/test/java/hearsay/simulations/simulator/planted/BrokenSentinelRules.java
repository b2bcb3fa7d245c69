package hearsay.simulations.simulator.planted;

import hearsay.sentinel.rules.SentinelRules;

/// Variants of Redis' Sentinel rules, each with one rule broken.
final class BrokenSentinelRules {

    private BrokenSentinelRules() {}

    static final class VoteTwice extends SentinelRules {
        @Override
        public boolean canVote(long requestedEpoch, long lastVoteEpoch, long currentEpoch) {
            return currentEpoch <= requestedEpoch;
        }
    }

    static final class ForgetLastVoteOnCrash extends SentinelRules {
        @Override
        public long restoredVoteEpoch(long savedLeaderEpoch) {
            return 0;
        }
    }

    static final class SendVoteBeforeSaving extends SentinelRules {
        @Override
        public boolean isVoteSavedFirst() {
            return false;
        }
    }

    static final class ElectWithoutMajority extends SentinelRules {
        @Override
        public boolean isElected(int votes, int voters, int quorum) {
            return votes > 0;
        }
    }

    static final class ElectWithoutQuorum extends SentinelRules {
        @Override
        public boolean isElected(int votes, int voters, int quorum) {
            return votes >= voters / 2 + 1;
        }
    }

    static final class PromoteUnelected extends SentinelRules {
        @Override
        public boolean canPromote(boolean elected, boolean forced) {
            return true;
        }
    }

    static final class IgnoreReplicaPriority extends SentinelRules {
        @Override
        public boolean isEligible(int priority) {
            return true;
        }
    }

    static final class AcceptOlderConfigurations extends SentinelRules {
        @Override
        public boolean isNewerConfig(long receivedEpoch, long ownEpoch) {
            return receivedEpoch != ownEpoch;
        }
    }
}
