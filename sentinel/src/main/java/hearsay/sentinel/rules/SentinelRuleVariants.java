package hearsay.sentinel.rules;

import hearsay.gossip.rules.RuleName;
import hearsay.gossip.version.Difference;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Variants of [SentinelRules#REDIS] that each change one decision. [RuleName] describes the
/// change, and `docs/results/bug-museum.md` its consequences.
public final class SentinelRuleVariants {

    private SentinelRuleVariants() {}

    /// Returns the Sentinel rules with that name, or the version's rules if the variant affects
    /// only clusters.
    public static SentinelRules of(RuleName name, Set<Difference> differences) {
        return switch (name) {
            case SEPARATE_ELECTIONS -> new SentinelRules.SeparateElections(differences);
            case INFO_BEFORE_PING -> new InfoBeforePing(differences);
            case EQUAL_TICKS -> new FixedTickRate(differences);
            case HASTY_CORRECTION -> new ImmediateDemotion(differences);
            case REDIS,
                    DATA_AGE_FROM_1970,
                    FULL_PAUSE,
                    HEIRS_STAY_ALONE,
                    SHARED_EPOCH_SUFFICES,
                    GIVEN_UP_SLOTS_GUARDED,
                    NO_OFFSET_ZERO,
                    FIXED_GOSSIP_COUNT,
                    ONLY_PONGS_COUNT,
                    MASTERS_IN_TURN,
                    ELECTIONS_RESTART,
                    REFUSALS_EXPLAINED ->
                    new SentinelRules(differences);
        };
    }

    private static final class InfoBeforePing extends SentinelRules {
        InfoBeforePing(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public boolean pingsWhileInfoPending() {
            return false;
        }
    }

    private static final class FixedTickRate extends SentinelRules {
        FixedTickRate(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public int ticksPerSecond(RandomGenerator random) {
            return MIN_TICKS_PER_SECOND;
        }
    }

    private static final class ImmediateDemotion extends SentinelRules {
        ImmediateDemotion(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public long demotionDelayMillis(long helloMillis) {
            return -1; // No delay, not even one clock tick.
        }
    }
}
