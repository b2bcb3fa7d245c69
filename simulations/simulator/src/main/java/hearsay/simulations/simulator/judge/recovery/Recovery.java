package hearsay.simulations.simulator.judge.recovery;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.Durations;
import java.util.Comparator;
import java.util.Locale;

/// The finding on whether one shard recovers while the load runs.
///
/// @param millis the time from the first degraded moment until the last, if it has recovered;
///   otherwise 0
/// @param reason the evidence as a clause, if it has not
public record Recovery(int slot, State state, long millis, String reason) {
    public static final Comparator<Recovery> BY_SEVERITY =
            Comparator.comparing(Recovery::state).thenComparingLong(Recovery::millis);

    /// From the best to the worst.
    public enum State {
        KEEPS_UP,
        RECOVERS,
        /// The clients are such that no length of the run would show a collapse.
        NOT_TESTED,
        CANNOT_TELL,
        STAYS_DOWN;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public boolean serves() {
        return state == State.KEEPS_UP || state == State.RECOVERS;
    }

    public boolean staysDown() {
        return state == State.STAYS_DOWN;
    }

    /// Returns a predicate, such as `recovers after 4.2 s`.
    public String describe() {
        return switch (state) {
            case KEEPS_UP, STAYS_DOWN -> state.label();
            case RECOVERS -> "recovers after " + Durations.formatMillis(millis);
            case NOT_TESTED, CANNOT_TELL -> "is not shown to recover";
        };
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("shard", slot)
                .put("state", state.label())
                .put("millis", serves() ? millis : null)
                .put("reason", reason);
    }
}
