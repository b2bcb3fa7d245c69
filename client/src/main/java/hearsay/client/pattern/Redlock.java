package hearsay.client.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import hearsay.client.routing.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A distributed lock across several independent Redis servers.
///
/// **Guarantee:** one holder at a time. The lock stays available without a failover while a
/// minority of the nodes is down.
///
/// **Failure modes:** a holder that pauses or waits for longer than the lease; a node whose clock
/// jumps forward, or that restarts without its data. [Held#number] protects against all of these.
///
/// **Implementation:** a client holds the lock once a majority of the nodes has granted it. The
/// lease starts before the first request and ends 1% plus 2 ms early, to allow for clock drift.
/// Source: Redis documentation, "Distributed Locks with Redis".
public final class Redlock {

    private static final Script ACQUIRE =
            Script.of("return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0");

    private static final Script RELEASE =
            Script.of(
                    """
                    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
                    return redis.call('DEL', KEYS[1])
                    """);

    /// Proposes a fencing token. Returns 1 if accepted, 0 if the lock is lost on this node, or else
    /// the previously issued token, which is at least as great.
    private static final Script PROPOSE_TOKEN =
            Script.of(
                    """
                    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
                    local last = tonumber(redis.call('GET', KEYS[2]) or 0)
                    if last >= tonumber(ARGV[2]) then return last end
                    redis.call('SET', KEYS[2], ARGV[2])
                    return 1
                    """);

    private final List<RedisClient> nodes;
    private final TimeAndChance world;
    private final List<String> keys;
    private final Duration leaseTime;
    private final RequestOptions perNodeOptions;
    private final int majority;

    /// @param nodes at least three; use an odd number, because four nodes tolerate no more failures
    ///   than three
    /// @param leaseTime the lease time, after which the lock of a crashed holder expires
    public Redlock(List<? extends RedisClient> nodes, String key, Duration leaseTime) {
        this(nodes, TimeAndChance.real(), key, leaseTime);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public Redlock(
            List<? extends RedisClient> nodes,
            TimeAndChance world,
            String key,
            Duration leaseTime) {
        if (nodes.stream().distinct().count() < 3)
            throw new IllegalArgumentException(
                    "Redlock needs at least 3 nodes to tolerate the loss of one");
        if (Require.millis("leaseTime", leaseTime) < 10L * nodes.size())
            throw new IllegalArgumentException(
                    "leaseTime must be at least 10 ms per node, but was " + leaseTime);
        this.nodes = List.copyOf(nodes);
        this.world = world;
        this.leaseTime = leaseTime;
        majority = nodes.size() / 2 + 1;
        for (var node : nodes) KeyNames.checked(node, key);
        keys = List.of(key, KeyNames.beside(key, ":number"));
        // All unresponsive nodes together may consume at most a tenth of the lease.
        perNodeOptions =
                RequestOptions.NONE.within(new TimeLimit(leaseTime.toMillis() / 10 / nodes.size()));
    }

    /// Retries until the lock is acquired or the timeout expires.
    ///
    /// @return empty if no attempt got a majority
    public Optional<Held> acquire(Duration timeout) {
        long startNanos = world.nanoTime();
        while (true) {
            var held = tryAcquire();
            if (held.isPresent() || world.nanoTime() - startNanos >= timeout.toNanos()) return held;
            // Random backoff, so that clients that split the nodes between them do not collide
            // again.
            world.sleep(Duration.ofMillis(world.random().nextInt(10, 100)));
        }
    }

    /// Makes one attempt to acquire the lock. Returns empty if others hold it or too many nodes are
    /// down.
    public Optional<Held> tryAcquire() {
        var held = new Held();
        var replies = runOnAllNodes(ACQUIRE, held.token, "" + leaseTime.toMillis());
        boolean granted = Collections.frequency(replies, 1L) >= majority;
        if (granted && held.isHeld()) return Optional.of(held);
        held.close();
        return Optional.empty();
    }

    /// Runs the script on every node and returns the integer replies that arrive in time.
    private List<Long> runOnAllNodes(Script script, String... arguments) {
        var replies = new ArrayList<Long>();
        for (var node : nodes) {
            try {
                var reply = node.call(perNodeOptions, script, keys, arguments);
                if (reply instanceof Reply.Int(long value)) replies.add(value);
            } catch (RequestFailed _) {
                // The other nodes can still form a majority.
            }
        }
        return replies;
    }

    /// A handle to an acquired lock.
    public final class Held implements AutoCloseable {

        private final String token = HexFormat.of().toHexDigits(world.random().nextLong());
        private final long expiresAtNanos =
                world.nanoTime() + leaseTime.toNanos() / 100 * 99 - 2_000_000;

        /// Returns whether the lease is still valid. It may expire immediately after this call.
        public boolean isHeld() {
            return world.nanoTime() - expiresAtNanos < 0;
        }

        /// Returns a fencing token for a [FencedValue]. It is greater than the tokens of all
        /// previous holders, because a majority confirms that it has seen none as great. The clock
        /// only provides the first guess.
        ///
        /// @return empty if the lock is lost
        public OptionalLong number() {
            long fencingToken = world.currentTimeMillis();
            while (isHeld()) {
                var replies = runOnAllNodes(PROPOSE_TOKEN, token, "" + fencingToken);
                if (Collections.frequency(replies, 1L) >= majority)
                    return OptionalLong.of(fencingToken);
                replies.removeIf(value -> value == 0);
                if (replies.size() < majority) break; // The lock is no longer held on a majority.
                fencingToken = Math.max(fencingToken, Collections.max(replies)) + 1;
            }
            return OptionalLong.empty();
        }

        /// Releases the lock on all nodes. It is left to expire on nodes that do not reply.
        @Override
        public void close() {
            var _ = runOnAllNodes(RELEASE, token);
        }
    }
}
