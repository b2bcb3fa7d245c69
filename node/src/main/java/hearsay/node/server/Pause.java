package hearsay.node.server;

import hearsay.node.server.Conditions.Condition;

/// Client pauses, caused by CLIENT PAUSE or by a failover or shutdown that needs the data to stay
/// unchanged.
///
/// Each purpose is tracked independently, and the strictest pause applies. Keys do not expire
/// during a pause, because expiry is a write.
///
/// Source: Redis documentation of CLIENT PAUSE.
public final class Pause {

    /// The reason for a pause.
    public enum Purpose {
        CLIENT_PAUSE,
        FAILOVER,
        /// Lets the replicas catch up before the node shuts down.
        SHUTDOWN,
        /// Lets the target of an atomic slot migration catch up and take the slots.
        SLOT_MIGRATION
    }

    /// The commands that a pause blocks.
    public enum Scope {
        NONE,
        /// Commands that modify data or would be replicated.
        WRITES,
        ALL
    }

    private final Conditions conditions;
    private final Scope[] scopes = {Scope.NONE, Scope.NONE, Scope.NONE, Scope.NONE};
    private final long[] untilMillis = new long[Purpose.values().length];
    private Scope effectiveScope = Scope.NONE;

    Pause(Conditions conditions) {
        this.conditions = conditions;
    }

    /// Starts a pause, replacing any with the same purpose. The end time never moves earlier.
    ///
    /// @param endMillis Unix time in milliseconds
    /// @return true if the pause became less strict, so some clients can resume
    boolean begin(Purpose purpose, Scope scope, long endMillis, long nowMillis) {
        int i = purpose.ordinal();
        scopes[i] = scope;
        untilMillis[i] = Math.max(untilMillis[i], endMillis);
        return update(nowMillis);
    }

    boolean end(Purpose purpose, long nowMillis) {
        scopes[purpose.ordinal()] = Scope.NONE;
        untilMillis[purpose.ordinal()] = 0;
        return update(nowMillis);
    }

    /// Expires pauses and recomputes the effective scope.
    ///
    /// @return true if the pause became less strict, so some clients can resume
    boolean update(long nowMillis) {
        var previous = effectiveScope;
        effectiveScope = Scope.NONE;
        for (int i = 0; i < scopes.length; i++) {
            if (untilMillis[i] <= nowMillis) {
                scopes[i] = Scope.NONE;
                untilMillis[i] = 0;
            }
            if (scopes[i].compareTo(effectiveScope) > 0) effectiveScope = scopes[i];
        }
        conditions.set(Condition.WRITES_PAUSED, effectiveScope == Scope.WRITES);
        conditions.set(Condition.ALL_PAUSED, effectiveScope == Scope.ALL);
        return effectiveScope.compareTo(previous) < 0;
    }

    public boolean isActive() {
        return effectiveScope != Scope.NONE;
    }

    public Scope effectiveScope() {
        return effectiveScope;
    }

    /// Returns the scope of the active pause for this purpose.
    public Scope scope(Purpose purpose) {
        return scopes[purpose.ordinal()];
    }

    /// Returns when the last pause ends, as Unix time in milliseconds, or 0 if there is none.
    public long endMillis() {
        long end = 0;
        for (long until : untilMillis) end = Math.max(end, until);
        return end;
    }
}
