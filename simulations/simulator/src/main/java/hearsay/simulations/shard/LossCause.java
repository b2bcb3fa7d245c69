package hearsay.simulations.shard;

import java.util.Locale;

/// The reason why a master stopped serving, or was replaced.
public enum LossCause {
    /// Its process ended, or it was still starting.
    DOWN,
    PAUSED,
    CUT_OFF,

    /// A fault impaired its links or its machine.
    IMPAIRED,

    /// An operator asked for the failover.
    ORDERED,

    /// It refused writes because of the state of the whole cluster.
    CLUSTER_DOWN,
    UNKNOWN;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
