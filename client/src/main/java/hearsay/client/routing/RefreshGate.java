package hearsay.client.routing;

/// Rate-limits slot map refreshes: at most one is in flight, and they start at least
/// [#MIN_INTERVAL_MILLIS] apart. Refreshes requested in the meantime are coalesced into one, which
/// starts as soon as it is allowed.
///
/// This matters because a failed node fails all its in-flight requests at once, and each of them
/// asks for a refresh.
final class RefreshGate {

    /// Minimum interval between refreshes: short compared with a failover (a second), long compared
    /// with a CLUSTER SLOTS round trip.
    static final long MIN_INTERVAL_MILLIS = 50;

    /// The action that the caller must perform now.
    sealed interface Effect {
        enum Ask implements Effect {
            ASK
        }

        enum Nothing implements Effect {
            NOTHING
        }

        record WakeAt(long millis) implements Effect {}
    }

    private sealed interface State {
        record Idle(long notBeforeMillis) implements State {}

        record Scheduled(long atMillis) implements State {}

        record Asking(long sinceMillis, boolean again) implements State {}
    }

    private State state = new State.Idle(Long.MIN_VALUE);

    Effect requestRefresh(long nowMillis) {
        return switch (state) {
            case State.Idle(long notBefore) when nowMillis >= notBefore -> startRefresh(nowMillis);
            case State.Idle(long notBefore) -> schedule(notBefore);
            case State.Scheduled _ -> Effect.Nothing.NOTHING;
            case State.Asking(long since, boolean _) -> {
                state = new State.Asking(since, true);
                yield Effect.Nothing.NOTHING;
            }
        };
    }

    Effect tick(long nowMillis) {
        return state instanceof State.Scheduled(long at) && nowMillis >= at
                ? startRefresh(nowMillis)
                : Effect.Nothing.NOTHING;
    }

    /// Ends a refresh, whether or not a node returned a map.
    ///
    /// If another refresh was requested in the meantime, it still runs, because this map may
    /// already be out of date.
    Effect onCompleted(long nowMillis) {
        if (!(state instanceof State.Asking(long since, boolean refreshPending)))
            return Effect.Nothing.NOTHING;
        state = new State.Idle(since + MIN_INTERVAL_MILLIS);
        return refreshPending ? requestRefresh(nowMillis) : Effect.Nothing.NOTHING;
    }

    private Effect startRefresh(long nowMillis) {
        state = new State.Asking(nowMillis, false);
        return Effect.Ask.ASK;
    }

    private Effect schedule(long atMillis) {
        state = new State.Scheduled(atMillis);
        return new Effect.WakeAt(atMillis);
    }
}
