package hearsay.client.routing;

import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state machine of one request in a cluster: it decides what to do after each reply or
/// failure.
///
/// A cluster's error codes indicate the remedy. MOVED and ASK name another node, which is tried
/// immediately. TRYAGAIN, CLUSTERDOWN, LOADING, MASTERDOWN, READONLY and UNBLOCKED are transient,
/// so the request is retried after a backoff. In all these cases Redis rejected the request without
/// executing it.
///
/// After a connection failure, a request that was not sent can be sent again. One that was sent may
/// have been executed, and is retried only if it is idempotent.
///
/// The request alternates between the states `InFlight` and `BackingOff`, and is `Done` once it has
/// a final reply, fails or times out.
///
/// Source: Redis Cluster specification, "Redirection and resharding", "Clients first connection and
/// handling of redirections".
public final class Attempt {

    /// An input to the state machine.
    public sealed interface Event {
        enum Begin implements Event {
            BEGIN
        }

        record Replied(Endpoint from, Reply reply) implements Event {}

        record Lost(Endpoint to, ConnectionFailure failure) implements Event {}

        /// A time requested with [Effect.WakeAt] has been reached.
        enum Tick implements Event {
            TICK
        }
    }

    /// An action that the caller must perform for the request.
    public sealed interface Effect {
        /// Sends the request.
        ///
        /// @param asking whether to send ASKING first, on the same connection
        record Send(Target target, boolean asking, Why why) implements Effect {}

        record WakeAt(long millis) implements Effect {}

        /// Records the master of a slot.
        record Learn(int slot, Endpoint master) implements Effect {}

        /// Requests a refresh of the outdated slot map.
        ///
        /// @param hint a node that certainly has newer information, or null
        record Refresh(@Nullable Endpoint hint) implements Effect {}

        /// Marks a node as unresponsive, so that other nodes are asked first.
        record Distrust(Endpoint endpoint) implements Effect {}

        record Complete(Reply reply) implements Effect {}

        record Fail(RequestFailed failure) implements Effect {}
    }

    /// The reason for sending a request.
    public enum Why {
        FIRST,
        REDIRECTED,
        RETRIED
    }

    private sealed interface State {
        enum New implements State {
            NEW
        }

        record InFlight() implements State {}

        record Pausing(long untilMillis, Target next) implements State {}

        enum Done implements State {
            DONE
        }
    }

    /// Number of consecutive redirections that are followed without backoff. While a slot changes
    /// owner, two nodes may redirect to each other until gossip has spread the change.
    private static final int MAX_IMMEDIATE_REDIRECTS = 3;

    private final Target initialTarget;
    private final boolean idempotent;
    private final RetryPolicy policy;
    private final RandomGenerator random;
    private final long deadlineMillis;
    private State state = State.New.NEW;
    private int attempts;
    private int pauses;
    private int consecutiveRedirects;
    private boolean maybeExecuted;
    private String lastError = "no reply";
    private String lastErrorCode = "";
    private @Nullable ConnectionFailure lastConnectionFailure;

    /// @param initialTarget the request's target; a request for one specific node is never
    ///   redirected, and is not retried once it has a reply
    /// @param idempotent whether the request is idempotent
    /// @param deadlineMillis the time at which the request times out
    public Attempt(
            Target initialTarget,
            boolean idempotent,
            RetryPolicy policy,
            long deadlineMillis,
            RandomGenerator random) {
        this.initialTarget = initialTarget;
        this.idempotent = idempotent;
        this.policy = policy;
        this.deadlineMillis = deadlineMillis;
        this.random = random;
    }

    /// Creates an attempt for a request that has already been sent to its target by a caller that
    /// tracks the deadline. Most requests succeed immediately and never need an attempt.
    static Attempt inFlight(
            Target initialTarget,
            boolean idempotent,
            RetryPolicy policy,
            long deadlineMillis,
            RandomGenerator random) {
        var attempt = new Attempt(initialTarget, idempotent, policy, deadlineMillis, random);
        attempt.attempts = 1;
        attempt.state = new State.InFlight();
        return attempt;
    }

    public List<Effect> on(Event event, long nowMillis) {
        if (state == State.Done.DONE) return List.of();
        return switch (event) {
            case Event.Begin _ -> begin();
            case Event.Tick _ -> onTick(nowMillis);
            case Event.Replied(Endpoint from, Reply reply) -> onReply(from, reply, nowMillis);
            case Event.Lost(Endpoint to, ConnectionFailure failure) ->
                    onConnectionFailure(to, failure, nowMillis);
        };
    }

    private List<Effect> begin() {
        return List.of(new Effect.WakeAt(deadlineMillis), send(initialTarget, false, Why.FIRST));
    }

    private List<Effect> onTick(long nowMillis) {
        if (nowMillis >= deadlineMillis) {
            boolean unanswered = state instanceof State.InFlight;
            maybeExecuted |= unanswered;
            return unanswered ? prependRefresh(timeOut()) : timeOut();
        }
        if (state instanceof State.Pausing(long until, Target next) && nowMillis >= until)
            return List.of(send(next, false, Why.RETRIED));
        return List.of();
    }

    private List<Effect> onReply(Endpoint from, Reply reply, long nowMillis) {
        if (!(reply instanceof Reply.Failure failure) || initialTarget instanceof Target.Exactly)
            return complete(reply);
        var errorKind = ErrorKind.of(failure);
        if (errorKind == null) return complete(reply);
        lastError = failure.text();
        lastErrorCode = failure.code();
        lastConnectionFailure = null;
        return switch (errorKind) {
            case MOVED, ASK -> onRedirect(failure, from, nowMillis);
            case TRYAGAIN -> backOff(initialTarget, nowMillis);
            case CLUSTERDOWN, LOADING, MASTERDOWN, READONLY, UNBLOCKED ->
                    refreshAndBackOff(from, nowMillis);
            default -> complete(reply);
        };
    }

    private List<Effect> onRedirect(Reply.Failure failure, Endpoint from, long nowMillis) {
        var redirection = Redirection.parse(failure, from);
        if (redirection == null) return complete(failure);
        boolean moved = failure.code().equals("MOVED");
        var destination = redirection.endpoint();
        var effects = new ArrayList<Effect>();
        if (moved) {
            effects.add(new Effect.Learn(redirection.slot(), destination));
            effects.add(new Effect.Refresh(destination));
        }
        if (++consecutiveRedirects > MAX_IMMEDIATE_REDIRECTS || attempts >= policy.attemptsMax()) {
            effects.addAll(backOff(new Target.OwnerOf(redirection.slot()), nowMillis));
        } else {
            effects.add(send(new Target.Exactly(destination), !moved, Why.REDIRECTED));
        }
        return effects;
    }

    private List<Effect> onConnectionFailure(
            Endpoint to, ConnectionFailure failure, long nowMillis) {
        lastError = String.valueOf(failure.getMessage());
        lastErrorCode = failure.errorCode();
        lastConnectionFailure = failure;
        maybeExecuted |= failure.maybeExecuted();
        return switch (failure.kind()) {
            case AUTHENTICATION, CLOSED -> fail(lastError);
            case OVERLOAD -> backOff(initialTarget, nowMillis);
            case CONNECT, HANDSHAKE, BROKEN, TIMEOUT, MALFORMED -> {
                var effects = new ArrayList<Effect>();
                effects.add(new Effect.Distrust(to));
                boolean unsafeToRetry = failure.maybeExecuted() && !idempotent;
                effects.addAll(
                        unsafeToRetry
                                ? prependRefresh(fail(lastError))
                                : refreshAndBackOff(to, nowMillis));
                yield effects;
            }
        };
    }

    private List<Effect> refreshAndBackOff(Endpoint failedNode, long nowMillis) {
        return prependRefresh(backOff(initialTarget.butNot(failedNode), nowMillis));
    }

    private static List<Effect> prependRefresh(List<Effect> effects) {
        var combined = new ArrayList<Effect>();
        combined.add(new Effect.Refresh(null));
        combined.addAll(effects);
        return combined;
    }

    private List<Effect> backOff(Target next, long nowMillis) {

        consecutiveRedirects = 0;
        if (policy.redirectsOnly()) return fail(lastError);
        if (attempts >= policy.attemptsMax()) return fail(lastError);
        long until = nowMillis + policy.pauseMillis(pauses++, random);
        if (until >= deadlineMillis) return timeOut();
        state = new State.Pausing(until, next);
        return List.of(new Effect.WakeAt(until));
    }

    private Effect send(Target target, boolean asking, Why why) {
        attempts++;
        state = new State.InFlight();
        return new Effect.Send(target, asking, why);
    }

    private List<Effect> complete(Reply reply) {
        state = State.Done.DONE;
        return List.of(new Effect.Complete(reply));
    }

    private List<Effect> timeOut() {
        return fail("timed out; last error: " + lastError);
    }

    private List<Effect> fail(String reason) {
        state = State.Done.DONE;
        return List.of(
                new Effect.Fail(
                        new RequestFailed(
                                reason,
                                maybeExecuted,
                                attempts,
                                lastErrorCode,
                                lastConnectionFailure)));
    }
}
