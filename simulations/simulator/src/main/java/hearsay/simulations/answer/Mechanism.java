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

    private static final List<String> TIMES =
            List.of("once", "twice", "three times", "four times", "five times");

    static String times(int count) {
        return count <= TIMES.size() ? TIMES.get(count - 1) : count + " times";
    }

    /// Returns `7000, 7001 and 7002`.
    static String list(Collection<String> names) {
        List<String> all = List.copyOf(names);
        if (all.size() == 1) return all.getFirst();
        return String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
    }
}
