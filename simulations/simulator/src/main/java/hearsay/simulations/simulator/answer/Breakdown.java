package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.metric.MetricId;

/// Harm so severe that it fails every scenario with a limit, unless a limit allows it. A kill for
/// memory is [ImpliedLimit#MEMORY].
public enum Breakdown {
    LOST_DATA_SET("a shard lost all its declared data", MetricId.EMPTIED_SHARDS),
    EMPTIED_SHARD(
            "a master restarted without its data, and emptied its shard", MetricId.LOST_WRITES),
    NO_RECOVERY("the service never recovers", MetricId.SHARDS_DOWN),
    SYNC_LOOP("a replica got into a full-sync loop", MetricId.FULL_SYNCS);

    private final String clause;

    /// The metric whose limit the user writes to allow it.
    @SuppressWarnings("ImmutableEnumChecker")
    private final MetricId metric;

    Breakdown(String clause, MetricId metric) {
        this.clause = clause;
        this.metric = metric;
    }

    /// Returns the text by which results name the limit that forbids it.
    public String label() {
        return switch (this) {
            case LOST_DATA_SET, EMPTIED_SHARD -> "the shards' data";
            case NO_RECOVERY -> "the service's recovery";
            case SYNC_LOOP -> "the replicas' sync";
        };
    }

    String clause() {
        return clause;
    }

    MetricId metric() {
        return metric;
    }
}
