package hearsay.gossip.rules;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The rule sets that `hearsay-rules` can select for a cluster or for Sentinels: [#REDIS], and
/// variants that differ from it in one decision.
///
/// Most reproduce how Redis behaved until the consequences were reported as a bug. Two are Valkey's
/// fixes for behaviour that Redis 7.2 still has. `hearsay sim museum` compares each with its
/// alternative. The cluster variants are in [RuleVariants], and the Sentinel variants in a similar
/// class of the Sentinel module.
public enum RuleName {
    /// The rules of Redis 7.2.
    REDIS,

    /// No state carries over from one election or failover to the next.
    SEPARATE_ELECTIONS,

    // ---- Cluster rules. ----

    /// A replica that has never reached its new master measures its data age from the Unix epoch.
    DATA_AGE_FROM_1970,

    /// A manual failover pauses the old master's clients for the full 10 s, even if it finishes
    /// sooner.
    FULL_PAUSE,

    /// Replicas do not migrate to a promoted master that has none.
    HEIRS_STAY_ALONE,

    /// A restarted replica has its master's epoch, and keeps it in a takeover if it is the
    /// greatest.
    SHARED_EPOCH_SUFFICES,

    /// A slot that its owner has given up is still protected by that owner's epoch.
    GIVEN_UP_SLOTS_GUARDED,

    /// A paused master's offset of 0 is treated as no offset at all.
    NO_OFFSET_ZERO,

    /// A heartbeat mentions three nodes regardless of cluster size, and suspects only if they are
    /// picked at random.
    FIXED_GOSSIP_COUNT,

    /// Only a timely PONG counts as a sign of life; other packets do not.
    ONLY_PONGS_COUNT,

    /// Replicas of masters that failed together request votes one after another, as in Valkey.
    MASTERS_IN_TURN,

    /// As [#MASTERS_IN_TURN], and a candidate whose epoch another one has won tries again at once,
    /// as in Valkey 8.1.
    ELECTIONS_RESTART,

    /// A voter informs a candidate of the newer epoch that it has missed, as in Valkey.
    REFUSALS_EXPLAINED,

    // ---- Sentinel rules. ----

    /// No PING is sent while a reply to INFO is pending.
    INFO_BEFORE_PING,

    /// All Sentinels tick at the same rate, ten times a second.
    EQUAL_TICKS,

    /// A replica that reports the master role is immediately reconfigured to follow the old master.
    HASTY_CORRECTION;

    /// The released name of [#FIXED_GOSSIP_COUNT] in `hearsay-rules`.
    private static final String FIXED_GOSSIP_COUNT_NAME = "three-nodes-told";

    /// Returns the name used in `hearsay-rules`, such as `data-age-from-1970`.
    public String configName() {
        if (this == FIXED_GOSSIP_COUNT) return FIXED_GOSSIP_COUNT_NAME;
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static List<String> configNames() {
        return Arrays.stream(values()).map(RuleName::configName).toList();
    }

    /// @param text one of [#configNames]
    public static RuleName of(String text) {
        if (text.replace('_', '-').equalsIgnoreCase(FIXED_GOSSIP_COUNT_NAME))
            return FIXED_GOSSIP_COUNT;
        return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
