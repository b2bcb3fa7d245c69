package hearsay.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.ConnectionFailure.Kind;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.routing.Attempt.Effect;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the message exchanges of one request with a cluster. Backoff delays are 10, 20, 40 … ms,
/// because the random source returns 0.
class AttemptTest {

    private static final RandomGenerator ZERO_RANDOM = () -> 0L;
    private static final Endpoint A = new Endpoint("10.0.0.1", 7000);
    private static final Endpoint B = new Endpoint("10.0.0.2", 7000);
    private static final Target SLOT_OWNER = new Target.OwnerOf(7);

    private Attempt attempt = nonIdempotentAttempt(SLOT_OWNER);
    private long now;

    @Test
    void reply_completes_request() {
        assertThat(begin()).isEqualTo("wake at 1000, send to slot 7");
        assertThat(onReply(A, new Reply.Status("OK"))).isEqualTo("done: OK");
        assertThat(onReply(A, new Reply.Status("OK"))).isEmpty();
        assertThat(tick(5_000)).isEmpty();
    }

    @Test
    void command_error_is_returned_as_reply() {
        begin();
        assertThat(onError(A, "WRONGTYPE Operation against a key"))
                .isEqualTo("done: (error) WRONGTYPE Operation against a key");
    }

    @Test
    void moved_updates_slot_and_redirects_immediately() {
        begin();
        assertThat(onError(A, "MOVED 7 10.0.0.2:7000"))
                .isEqualTo(
                        "learn 7 is at 10.0.0.2:7000, refresh by 10.0.0.2:7000,"
                                + " send to 10.0.0.2:7000 redirected");
        assertThat(onReply(B, Reply.Nil.NIL)).isEqualTo("done: (nil)");
    }

    @Test
    void moved_with_empty_host_uses_sender_host() {
        begin();
        assertThat(onError(A, "MOVED 7 :7005")).contains("send to 10.0.0.1:7005 redirected");
    }

    @Test
    void moved_with_unknown_host_uses_sender_host() {
        begin();
        assertThat(onError(A, "MOVED 7 ?:7005")).contains("send to 10.0.0.1:7005 redirected");
    }

    @Test
    void parses_moved_with_unbracketed_ipv6_address() {
        begin();
        assertThat(onError(A, "MOVED 7 ::1:7005")).contains("send to ::1:7005 redirected");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MOVED",
                "MOVED 7",
                "MOVED x 10.0.0.2:7000",
                "MOVED 16384 10.0.0.2:7000",
                "MOVED 7 nowhere",
                "ASK 7 10.0.0.2:port",
                "ASK 7 10.0.0.2:70000"
            })
    void malformed_redirection_is_returned_as_reply(String malformed) {
        begin();
        assertThat(onError(A, malformed)).isEqualTo("done: (error) " + malformed);
    }

    @Test
    void ask_redirects_without_updating_slot_map() {
        begin();
        assertThat(onError(A, "ASK 7 10.0.0.2:7000"))
                .isEqualTo("send to 10.0.0.2:7000 with ASKING redirected");
        assertThat(onReply(B, new Reply.Int(1))).isEqualTo("done: (integer) 1");
    }

    @Test
    void tryagain_retries_at_slot_owner_after_backoff() {
        begin();
        onError(A, "ASK 7 10.0.0.2:7000");
        assertThat(onError(B, "TRYAGAIN Multiple keys request during rehashing of slot"))
                .isEqualTo("wake at 10");
        assertThat(tick(9)).isEmpty();
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CLUSTERDOWN The cluster is down",
                "CLUSTERDOWN Hash slot not served",
                "LOADING Redis is loading the dataset in memory",
                "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
                "READONLY You can't write against a read only replica."
            })
    void transient_error_refreshes_slot_map_and_retries(String transientError) {
        begin();
        assertThat(onError(A, transientError)).isEqualTo("refresh, wake at 10");
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
        assertThat(onError(A, transientError)).isEqualTo("refresh, wake at 30");
        assertThat(tick(30)).isEqualTo("send to slot 7 retried");
        assertThat(onError(A, transientError)).isEqualTo("refresh, wake at 70");
        assertThat(tick(70)).isEqualTo("send to slot 7 retried");
        assertThat(onReply(B, new Reply.Status("OK"))).isEqualTo("done: OK");
    }

    @Test
    void redirect_loop_triggers_backoff() {
        var manyAttempts = new RetryPolicy(10, 10, 100, TimeLimit.ofSeconds(1));
        attempt = new Attempt(SLOT_OWNER, false, manyAttempts, 1_000, ZERO_RANDOM);
        begin();
        assertThat(onError(A, "MOVED 7 10.0.0.2:7000")).contains("send to 10.0.0.2:7000");
        assertThat(onError(B, "MOVED 7 10.0.0.1:7000")).contains("send to 10.0.0.1:7000");
        assertThat(onError(A, "MOVED 7 10.0.0.2:7000")).contains("send to 10.0.0.2:7000");
        assertThat(onError(B, "MOVED 7 10.0.0.1:7000"))
                .isEqualTo("learn 7 is at 10.0.0.1:7000, refresh by 10.0.0.1:7000, wake at 10");
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
        assertThat(onError(A, "MOVED 7 10.0.0.2:7000")).contains("send to 10.0.0.2:7000");
    }

    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"BROKEN", "TIMEOUT", "MALFORMED"})
    void sent_write_is_not_retried_after_connection_failure(Kind kind) {
        begin();
        assertThat(onConnectionFailure(A, kind, true))
                .isEqualTo(
                        "distrust 10.0.0.1:7000, refresh,"
                                + " failed: problem (1 attempt; it may have been executed)");
    }

    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"BROKEN", "TIMEOUT", "MALFORMED"})
    void idempotent_write_is_retried_after_connection_failure(Kind kind) {
        attempt = idempotentAttempt(SLOT_OWNER);
        begin();
        assertThat(onConnectionFailure(A, kind, true))
                .isEqualTo("distrust 10.0.0.1:7000, refresh, wake at 10");
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
    }

    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"CONNECT", "HANDSHAKE", "BROKEN"})
    void unsent_write_is_retried(Kind kind) {
        begin();
        assertThat(onConnectionFailure(A, kind, false))
                .isEqualTo("distrust 10.0.0.1:7000, refresh, wake at 10");
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
    }

    @Test
    void authentication_failure_is_not_retried() {
        begin();
        assertThat(onConnectionFailure(A, Kind.AUTHENTICATION, false))
                .isEqualTo("failed: problem (1 attempt)");
    }

    @Test
    void fails_with_last_error_after_max_attempts() {
        begin();
        for (int i = 1; i < 5; i++) {
            onError(A, "CLUSTERDOWN The cluster is down");
            assertThat(tick(now + 100)).isEqualTo("send to slot 7 retried");
        }
        assertThat(onError(A, "CLUSTERDOWN The cluster is down"))
                .isEqualTo("refresh, failed: CLUSTERDOWN The cluster is down (5 attempts)");
        assertThat(onError(A, "MOVED 7 10.0.0.2:7000")).isEmpty();
    }

    @Test
    void timeout_after_send_is_marked_maybe_executed() {
        begin();
        assertThat(tick(999)).isEmpty();
        assertThat(tick(1_000))
                .isEqualTo(
                        "refresh, failed: timed out; last error: no reply"
                                + " (1 attempt; it may have been executed)");
        assertThat(onReply(A, new Reply.Status("OK"))).isEmpty();
    }

    @Test
    void fails_early_when_backoff_exceeds_deadline() {
        begin();
        now = 995;
        assertThat(onError(A, "TRYAGAIN later"))
                .isEqualTo("failed: timed out; last error: TRYAGAIN later (1 attempt)");
    }

    @Test
    void maybe_executed_flag_persists_across_retries() {
        attempt = idempotentAttempt(SLOT_OWNER);
        begin();
        onConnectionFailure(A, Kind.BROKEN, true);
        tick(10);
        now = 995;
        assertThat(onError(A, "CLUSTERDOWN The cluster is down"))
                .endsWith("(2 attempts; it may have been executed)");
    }

    @Test
    void keyless_request_is_retried_on_another_node() {
        attempt = nonIdempotentAttempt(new Target.Anyone(null));
        assertThat(begin()).endsWith("send to anyone");
        onConnectionFailure(A, Kind.CONNECT, false);
        assertThat(tick(10)).isEqualTo("send to anyone but 10.0.0.1:7000 retried");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVED 7 10.0.0.2:7000", "ASK 7 10.0.0.2:7000", "CLUSTERDOWN down"})
    void request_to_fixed_node_is_not_redirected_or_retried(String error) {
        attempt = nonIdempotentAttempt(new Target.Exactly(A));
        assertThat(begin()).endsWith("send to 10.0.0.1:7000");
        assertThat(onError(A, error)).isEqualTo("done: (error) " + error);
    }

    @Test
    void backoff_doubles_up_to_limit_with_bounded_jitter() {
        var policy = new RetryPolicy(5, 10, 100, TimeLimit.ofSeconds(1));
        var backoffs = new java.util.ArrayList<Long>();
        for (int pauses = 0; pauses < 6; pauses++)
            backoffs.add(policy.pauseMillis(pauses, ZERO_RANDOM));
        assertThat(backoffs).containsExactly(10L, 20L, 40L, 80L, 100L, 100L);
        var random = new java.util.SplittableRandom(1);
        for (int i = 0; i < 1_000; i++)
            assertThat(policy.pauseMillis(3, random)).isBetween(40L, 80L);
        assertThat(policy.pauseMillis(1_000, ZERO_RANDOM)).isEqualTo(100);
    }

    private static Attempt nonIdempotentAttempt(Target target) {
        return new Attempt(target, false, policy(), 1_000, ZERO_RANDOM);
    }

    private static Attempt idempotentAttempt(Target target) {
        return new Attempt(target, true, policy(), 1_000, ZERO_RANDOM);
    }

    private static RetryPolicy policy() {
        return new RetryPolicy(5, 10, 100, TimeLimit.ofSeconds(1));
    }

    @Test
    void failed_replica_read_is_retried_on_another_node() {
        attempt =
                new Attempt(
                        new Target.ReaderOf(7, ReadFrom.REPLICA, null),
                        true,
                        new RetryPolicy(10, 10, 500, new TimeLimit(1_000)),
                        1_000,
                        ZERO_RANDOM);
        assertThat(begin()).endsWith("send to reader of slot 7");
        assertThat(onError(A, "MASTERDOWN Link with MASTER is down"))
                .isEqualTo("refresh, wake at 10");
        assertThat(tick(10)).isEqualTo("send to reader of slot 7 but " + A + " retried");
        assertThat(onError(B, "MOVED 7 10.0.0.1:7000"))
                .endsWith("send to 10.0.0.1:7000 redirected");
    }

    @Test
    void unblocked_error_is_retried_only_after_role_change() {
        begin();
        assertThat(
                        onError(
                                A,
                                "UNBLOCKED force unblock from blocking operation, instance state"
                                        + " changed (master -> replica?)"))
                .isEqualTo("refresh, wake at 10");
        assertThat(tick(10)).isEqualTo("send to slot 7 retried");
        var clientUnblockError = "UNBLOCKED client unblocked via CLIENT UNBLOCK";
        assertThat(onError(A, clientUnblockError)).isEqualTo("done: (error) " + clientUnblockError);
    }

    private String begin() {
        return format(attempt.on(Attempt.Event.Begin.BEGIN, now));
    }

    private String onReply(Endpoint from, Reply reply) {
        return format(attempt.on(new Attempt.Event.Replied(from, reply), now));
    }

    private String onError(Endpoint from, String text) {
        return onReply(from, new Reply.Failure(text));
    }

    private String onConnectionFailure(Endpoint to, Kind kind, boolean maybeExecuted) {
        var failure = new ConnectionFailure(kind, maybeExecuted, "problem");
        return format(attempt.on(new Attempt.Event.Lost(to, failure), now));
    }

    private String tick(long nowMillis) {
        now = nowMillis;
        return format(attempt.on(Attempt.Event.Tick.TICK, now));
    }

    private static String format(List<Effect> effects) {
        return effects.stream().map(AttemptTest::format).collect(Collectors.joining(", "));
    }

    private static String format(Effect effect) {
        return switch (effect) {
            case Effect.Send(Target target, boolean asking, Attempt.Why reason) ->
                    "send to "
                            + format(target)
                            + (asking ? " with ASKING" : "")
                            + switch (reason) {
                                case FIRST -> "";
                                case REDIRECTED -> " redirected";
                                case RETRIED -> " retried";
                            };
            case Effect.WakeAt(long millis) -> "wake at " + millis;
            case Effect.Learn(int slot, Endpoint master) -> "learn " + slot + " is at " + master;
            case Effect.Refresh(Endpoint hint) -> hint == null ? "refresh" : "refresh by " + hint;
            case Effect.Distrust(Endpoint endpoint) -> "distrust " + endpoint;
            case Effect.Complete(Reply reply) -> "done: " + reply.pretty();
            case Effect.Fail(RequestFailed failure) -> "failed: " + failure.getMessage();
        };
    }

    private static String format(Target target) {
        return switch (target) {
            case Target.OwnerOf(int slot) -> "slot " + slot;
            case Target.Anyone(Endpoint excluded) ->
                    excluded == null ? "anyone" : "anyone but " + excluded;
            case Target.ReaderOf(int slot, ReadFrom _, Endpoint excluded) ->
                    "reader of slot " + slot + (excluded == null ? "" : " but " + excluded);
            case Target.Exactly(Endpoint endpoint) -> endpoint.toString();
        };
    }
}
