package hearsay.client.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// Runs an operation once even if its request arrives twice, as when a user clicks again or a
/// program retries after a timeout. Both requests carry the same key.
///
/// **Guarantee:** an operation whose result has been stored is not run again.
///
/// **Failure modes:** a crash between running the operation and storing its result, an operation
/// that exceeds its time limit, or a Redis that is unavailable for that long. The next request then
/// runs the operation again, as it does after a failover that lost the result. Only an operation
/// that writes its key and its effect in one transaction of one database runs exactly once in all
/// cases.
///
/// **Implementation:** the first request sets an expiring in-progress marker on the key and later
/// replaces it with the result. Other requests find either the marker or the result.
///
/// ```
/// var payments =
///         new IdempotencyKeys(client, "payment", Duration.ofMinutes(1), Duration.ofDays(1));
/// var receipt = payments.once(request.header("Idempotency-Key"), () -> pay(order));
/// return receipt.isPresent() ? ok(receipt.get()) : conflict("still being paid");
/// ```
public final class IdempotencyKeys {

    private static final String IN_PROGRESS_PREFIX = "working ";
    private static final String DONE_PREFIX = "done ";

    /// Delay before retrying after Redis did not reply.
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /// Replaces this worker's marker with the result, or deletes it if there is no result. The
    /// result is stored even if the marker has expired, unless another worker has claimed the key
    /// since.
    private static final Script FINISH =
            Script.of(
                    """
                    local mark = redis.call('GET', KEYS[1])
                    if mark and mark ~= ARGV[1] then return 0 end
                    if not ARGV[2] then return redis.call('DEL', KEYS[1]) end
                    redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
                    return 1
                    """);

    /// Options for idempotent requests, which the client resends if a connection breaks.
    private static final RequestOptions IDEMPOTENT = RequestOptions.NONE.asIdempotent();

    private final RedisClient client;
    private final TimeAndChance world;
    private final String name;
    private final Duration operationTimeout;
    private final String retentionMillis;

    /// @param name the key prefix
    /// @param operationTimeout the maximum duration of an operation; after a crash it can be rerun
    ///   only once this time has passed
    /// @param retention the retention time of results; must be longer than clients keep retrying
    public IdempotencyKeys(
            RedisClient client, String name, Duration operationTimeout, Duration retention) {
        this(client, TimeAndChance.real(), name, operationTimeout, retention);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public IdempotencyKeys(
            RedisClient client,
            TimeAndChance world,
            String name,
            Duration operationTimeout,
            Duration retention) {
        this.client = client;
        this.world = world;
        this.name = KeyNames.checked(client, name);
        this.operationTimeout = operationTimeout;
        var _ = Require.millis("operationTimeout", operationTimeout);
        retentionMillis = "" + Require.millis("retention", retention);
    }

    /// Runs the operation, unless it has already run for this key.
    ///
    /// @param operation the operation; if it throws, it counts as not done and may be run again
    /// @return the result of this run or an earlier one; empty while another request is running it
    /// @throws RequestFailed if Redis does not reply; the operation was not run
    public Optional<String> once(String key, Supplier<String> operation) {
        var id = name + ":" + key;
        var marker = IN_PROGRESS_PREFIX + HexFormat.of().toHexDigits(world.random().nextLong());
        var previous =
                client.call(
                        IDEMPOTENT,
                        "SET",
                        id,
                        marker,
                        "NX",
                        "GET",
                        "PX",
                        "" + operationTimeout.toMillis());
        if (previous != Reply.Nil.NIL && !previous.orThrow().text().equals(marker)) {
            var stored = previous.text();
            if (!stored.startsWith(DONE_PREFIX)) return Optional.empty();
            return Optional.of(stored.substring(DONE_PREFIX.length()));
        }
        String result;
        try {
            // The operation counts as done even if it returns null.
            result = Objects.requireNonNullElse(operation.get(), "");
        } catch (RuntimeException | Error failure) {
            finish(id, marker);
            throw failure;
        }
        finish(id, marker, DONE_PREFIX + result, retentionMillis);
        return Optional.of(result);
    }

    /// Records the outcome. If that fails, retries in the background for up to the operation's time
    /// limit.
    private void finish(String id, String... arguments) {
        if (tryFinish(id, arguments)) return;
        long startNanos = world.nanoTime();
        var _ =
                world.after(
                        RETRY_DELAY,
                        () -> {
                            while (!tryFinish(id, arguments)
                                    && world.nanoTime() - startNanos < operationTimeout.toNanos())
                                world.sleep(RETRY_DELAY);
                        });
    }

    private boolean tryFinish(String id, String... arguments) {
        try {
            return !(client.call(IDEMPOTENT, FINISH, List.of(id), arguments)
                    instanceof Reply.Failure);
        } catch (RequestFailed _) {
            return false;
        }
    }
}
