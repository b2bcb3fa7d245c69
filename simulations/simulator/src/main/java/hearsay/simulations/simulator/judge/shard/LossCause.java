package hearsay.simulations.simulator.judge.shard;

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
    /// A fault kept the clients from it, but not the other nodes.
    UNREACHABLE,
    /// It held back writes, as after CLIENT PAUSE or during a shutdown.
    WRITES_PAUSED,
    /// A slow command or a call to its disk blocked its event loop.
    STALLED,
    // It answered writes with the error of this name.
    NOREPLICAS,
    OOM,
    MISCONF,
    READONLY,
    LOADING,
    BUSY,
    UNKNOWN;

    /// Returns whether the other nodes have lost the master too, so that a failover is to be
    /// expected.
    public boolean callsForFailover() {
        return this == DOWN || this == PAUSED || this == CUT_OFF;
    }

    /// Returns whether a failover normally ends it.
    public boolean isPartOfFailover() {
        return callsForFailover() || this == ORDERED || this == CLUSTER_DOWN;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
