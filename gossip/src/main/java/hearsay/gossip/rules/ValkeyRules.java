package hearsay.gossip.rules;

import hearsay.gossip.model.Role;

/// How a cluster of Valkey decides, where that is not as in Redis 7.2.
///
/// The delays of 9.0 are those that its replicas log.
public class ValkeyRules extends Rules {

    public static final Rules SINCE_8_0 = new ValkeyRules();
    public static final Rules SINCE_9_0 = new Since90();

    private ValkeyRules() {}

    /// As with [RuleName#SEPARATE_ELECTIONS].
    @Override
    public boolean isWonAttemptKept() {
        return false;
    }

    @Override
    public boolean isBelieved(Role reporter, boolean ownsSlots) {
        return reporter == Role.MASTER && ownsSlots;
    }

    private static final class Since90 extends ValkeyRules {

        private static final int STEP_MAX = 500;

        /// Fits a node timeout of 15 s. With a shorter one all waits are shorter.
        private static final int STEPS_PER_TIMEOUT = 30;

        private static final long WITHOUT_DATA = 500;

        private static int step(long nodeTimeoutMillis) {
            return (int) Math.clamp(nodeTimeoutMillis / STEPS_PER_TIMEOUT, 1, STEP_MAX);
        }

        @Override
        public ElectionDelay electionDelay(long nodeTimeoutMillis) {
            int step = step(nodeTimeoutMillis);
            return new ElectionDelay(step, step, 2L * step, WITHOUT_DATA);
        }

        /// As with [RuleName#MASTERS_IN_TURN], but for shorter.
        @Override
        public long delayPerFailedMaster(long nodeTimeoutMillis) {
            return step(nodeTimeoutMillis);
        }

        /// Source: valkey-io/valkey#1009.
        @Override
        public boolean isOvertakenElectionRepeated() {
            return true;
        }

        /// As with [RuleName#REFUSALS_EXPLAINED].
        @Override
        public boolean isRefusalExplained() {
            return true;
        }
    }
}
