package hearsay.gossip.rules;

import hearsay.gossip.version.Difference;
import java.util.Set;

/// Rule sets that each differ from a version's [Rules] in one decision. [RuleName] describes the
/// difference, and `docs/results/bug-museum.md` its consequences.
public final class RuleVariants {

    private RuleVariants() {}

    /// Returns the named variant of a version's rules, or those rules themselves if the name
    /// concerns only Sentinels.
    public static Rules of(RuleName name, Set<Difference> differences) {
        var unmodified = Rules.of(differences);
        return switch (name) {
            case SEPARATE_ELECTIONS -> unmodified.with(Difference.WON_ELECTION_IS_CLEARED);
            case DATA_AGE_FROM_1970 -> new DataAgeFrom1970(differences);
            case FULL_PAUSE -> new FullPause(differences);
            case HEIRS_STAY_ALONE -> new NoMigrationToPromoted(differences);
            case SHARED_EPOCH_SUFFICES -> new SharedEpochSuffices(differences);
            case GIVEN_UP_SLOTS_GUARDED -> new ReleasedSlotsProtected(differences);
            case NO_OFFSET_ZERO -> new NoOffsetZero(differences);
            case FIXED_GOSSIP_COUNT -> new FixedGossipCount(differences);
            case ONLY_PONGS_COUNT -> new OnlyPongsCount(differences);
            case MASTERS_IN_TURN -> unmodified.with(Difference.FAILED_MASTERS_ARE_RANKED);
            case ELECTIONS_RESTART ->
                    unmodified
                            .with(Difference.FAILED_MASTERS_ARE_RANKED)
                            .with(Difference.OVERTAKEN_ELECTION_RESTARTS);
            case REFUSALS_EXPLAINED -> unmodified.with(Difference.DENIED_CANDIDATE_IS_UPDATED);
            case REDIS, INFO_BEFORE_PING, EQUAL_TICKS, HASTY_CORRECTION -> unmodified;
        };
    }

    private static final class DataAgeFrom1970 extends Rules {
        DataAgeFrom1970(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public long dataAgeStartMillis(long lostAtMillis, boolean hasReachedMaster) {
            return hasReachedMaster ? lostAtMillis : 0;
        }
    }

    private static final class FullPause extends Rules {
        FullPause(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public boolean resumesClientsAfterFailover() {
            return false;
        }
    }

    private static final class NoMigrationToPromoted extends Rules {
        NoMigrationToPromoted(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public boolean migratesReplicasToPromoted() {
            return false;
        }
    }

    private static final class SharedEpochSuffices extends Rules {
        SharedEpochSuffices(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public long epochOfRestartedReplica(long masterEpoch) {
            return masterEpoch;
        }
    }

    private static final class ReleasedSlotsProtected extends Rules {
        ReleasedSlotsProtected(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public boolean isReleasedSlotClaimable() {
            return false;
        }
    }

    private static final class NoOffsetZero extends Rules {
        NoOffsetZero(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public boolean isValidOffset(long offset) {
            return offset != 0;
        }
    }

    private static final class FixedGossipCount extends Rules {
        FixedGossipCount(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public int randomGossipCount(int nodeCount) {
            return MIN_GOSSIP_ENTRIES;
        }

        @Override
        public boolean gossipsAllSuspects() {
            return false;
        }
    }

    private static final class OnlyPongsCount extends Rules {
        OnlyPongsCount(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public long lastSignOfLife(long pingedAtMillis, long lastPacketAtMillis) {
            return pingedAtMillis;
        }
    }
}
