package hearsay.simulations.answer;

import java.util.Collection;
import java.util.List;

/// A known way in which a deployment fails, as it occurred in one run.
///
/// @param sentence what happened, and why
/// @param remedy the setting that prevents it, as a sentence fragment; "" if none is known
public record Mechanism(Kind kind, String sentence, String remedy) {

    public enum Kind {
        PROBE_KILL,
        /// A master was deleted while its replicas counted as ready but lacked its data.
        READY_TOO_EARLY,
        GRACE_PERIOD_KILL,
        SHARD_EVICTED,
        MAJORITY_EVICTED,
        /// A rolling update or a drain did not finish.
        UNFINISHED,
        STALE_ADDRESSES,
        ADDRESS_REUSED,
        STALE_NAME,
        RETURNED_EMPTY,
        SYNC_LOOP,
        STALL_FAILOVER,
        OUT_OF_MEMORY
    }

    
}
