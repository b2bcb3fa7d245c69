package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state machine that discovers the master through Sentinel. It queries the sentinels in turn
/// and verifies that the node they name reports the master role. A sentinel that answered is
/// queried first next time. Failed rounds are retried with exponential backoff.
///
/// A successful search goes from `Idle` through `Querying` and `Verifying` back to `Idle`. If a
/// sentinel does not reply or its candidate is not a master, the next sentinel is queried. After
/// the last one, the state is `BackingOff` until the next round.
///
/// Source: Redis documentation, "Guidelines for Redis clients with support for Redis Sentinel".
final class MasterSearch {

    sealed interface Event {
        /// The known master is out of date.
        enum Wanted implements Event {
            WANTED
        }

        /// A sentinel's reply.
        ///
        /// @param master null if this sentinel knows no master of that name
        /// @param replicas the replicas that it considers usable
        record Named(Endpoint sentinel, @Nullable Endpoint master, List<Endpoint> replicas)
                implements Event {}

        record NoAnswer(Endpoint sentinel, String reason) implements Event {}

        /// The candidate's reply to ROLE.
        ///
        /// @param role `master`, `slave`, `sentinel`, or the reason why the role is unknown
        record Role(Endpoint of, String role) implements Event {}

        /// A sentinel has announced the end of a failover.
        record Switched(Endpoint master) implements Event {}

        /// A time requested with [Effect.WakeAt] has been reached.
        enum Tick implements Event {
            TICK
        }
    }

    sealed interface Effect {
        record Ask(Endpoint sentinel) implements Effect {}

        record AskRole(Endpoint candidate) implements Effect {}

        record Use(Endpoint master, List<Endpoint> replicas) implements Effect {}

        record WakeAt(long millis) implements Effect {}

        /// Reports that a round found no master.
        ///
        /// @param hopeless true if no sentinel named a master, so that waiting for a failover to
        ///   finish is pointless
        record InVain(String reason, boolean hopeless) implements Effect {}
    }

    private sealed interface State {
        record Resting(long notBeforeMillis) implements State {}

        record Asking(Endpoint sentinel, List<Endpoint> others) implements State {}

        record Checking(Endpoint candidate, List<Endpoint> replicas, List<Endpoint> others)
                implements State {}

        record Pausing(long untilMillis) implements State {}
    }

    private final List<Endpoint> sentinels;
    private final RetryPolicy policy;
    private final RandomGenerator random;
    private State state = new State.Resting(Long.MIN_VALUE);
    private List<Endpoint> replicas = List.of();
    private @Nullable Endpoint master;
    private String lastError = "no Sentinel was queried";
    private boolean masterReported;
    private int failedRounds;

    MasterSearch(List<Endpoint> sentinels, RetryPolicy policy, RandomGenerator random) {
        this.sentinels = new ArrayList<>(sentinels);
        this.policy = policy;
        this.random = random;
    }

    List<Effect> on(Event event, long nowMillis) {
        return switch (event) {
            case Event.Wanted _ -> onRefreshRequested(nowMillis);
            case Event.Tick _ -> onTick(nowMillis);
            case Event.Named(
                            Endpoint sentinel,
                            Endpoint reportedMaster,
                            List<Endpoint> usableReplicas) ->
                    onMasterReported(sentinel, reportedMaster, usableReplicas, nowMillis);
            case Event.NoAnswer(Endpoint sentinel, String reason) ->
                    onSentinelFailed(sentinel, reason, nowMillis);
            case Event.Role(Endpoint node, String role) -> onRole(node, role, nowMillis);
            case Event.Switched(Endpoint newMaster) -> onMasterSwitched(newMaster);
        };
    }

    /// Starts a search, unless one is in progress. If that search yields a stale result, the caller
    /// will notice and ask again.
    private List<Effect> onRefreshRequested(long nowMillis) {
        if (!(state instanceof State.Resting(long notBefore))) return List.of();
        if (nowMillis >= notBefore) return begin();
        state = new State.Pausing(notBefore);
        return List.of(new Effect.WakeAt(notBefore));
    }

    private List<Effect> onTick(long nowMillis) {
        return state instanceof State.Pausing(long until) && nowMillis >= until
                ? begin()
                : List.of();
    }

    private List<Effect> begin() {
        masterReported = false;
        return querySentinel(List.copyOf(sentinels));
    }

    private List<Effect> querySentinel(List<Endpoint> remaining) {
        state = new State.Asking(remaining.getFirst(), remaining.subList(1, remaining.size()));
        return List.of(new Effect.Ask(remaining.getFirst()));
    }

    private List<Effect> onMasterReported(
            Endpoint sentinel,
            @Nullable Endpoint reportedMaster,
            List<Endpoint> usableReplicas,
            long nowMillis) {
        if (!(state instanceof State.Asking(Endpoint queried, List<Endpoint> others))
                || !queried.equals(sentinel)) return List.of();
        if (reportedMaster == null)
            return tryNextSentinel(
                    others, sentinel + " does not monitor a master with that name", nowMillis);
        masterReported = true;
        sentinels.remove(sentinel);
        sentinels.addFirst(sentinel);
        state = new State.Checking(reportedMaster, usableReplicas, others);
        return List.of(new Effect.AskRole(reportedMaster));
    }

    private List<Effect> onSentinelFailed(Endpoint sentinel, String reason, long nowMillis) {
        if (!(state instanceof State.Asking(Endpoint queried, List<Endpoint> others))
                || !queried.equals(sentinel)) return List.of();
        return tryNextSentinel(others, reason, nowMillis);
    }

    private List<Effect> onRole(Endpoint node, String role, long nowMillis) {
        if (!(state
                        instanceof
                        State.Checking(
                                Endpoint candidate,
                                List<Endpoint> usableReplicas,
                                List<Endpoint> others))
                || !candidate.equals(node)) return List.of();
        if (!role.equals("master"))
            return tryNextSentinel(
                    others,
                    node + " was reported as the master, but its role is: " + role,
                    nowMillis);
        master = node;
        replicas = usableReplicas;
        failedRounds = 0;
        state = new State.Resting(nowMillis + RefreshGate.MIN_INTERVAL_MILLIS);
        return List.of(new Effect.Use(node, usableReplicas));
    }

    /// Verifies the announced master. The old master is not added to the replicas: it will become
    /// one when it returns, but it is unknown when.
    private List<Effect> onMasterSwitched(Endpoint newMaster) {
        if (newMaster.equals(master) && state instanceof State.Resting) return List.of();
        var others = new ArrayList<>(replicas);
        others.remove(newMaster);
        masterReported = true;
        state = new State.Checking(newMaster, others, List.copyOf(sentinels));
        return List.of(new Effect.AskRole(newMaster));
    }

    private List<Effect> tryNextSentinel(List<Endpoint> others, String reason, long nowMillis) {
        lastError = reason;
        if (!others.isEmpty()) return querySentinel(others);
        long until = nowMillis + policy.pauseMillis(failedRounds++, random);
        state = new State.Pausing(until);
        return List.of(new Effect.InVain(lastError, !masterReported), new Effect.WakeAt(until));
    }
}
