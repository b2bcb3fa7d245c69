package hearsay.simulations.claim.work;

import hearsay.client.connection.Reply;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import java.time.Duration;
import java.util.List;

/// Writes more pages and sessions than fit in memory, then checks which keys remain. Sessions have
/// a TTL and pages do not.
public final class MemoryPressure implements Demonstration {

    private static final String VALUE = "x".repeat(1000);

    private final int keyCount;
    private final boolean hasSessions;
    private boolean isDone;

    /// The `keys` setting is the number of keys to write. If `sessions` is true, every second key
    /// is a session.
    public MemoryPressure(Settings settings) {
        keyCount = Math.toIntExact(settings.whole("keys", 2000));
        hasSessions = settings.flag("sessions", true);
    }

    @Override
    public void work(Worker worker) throws RequestFailed {
        if (isDone) return;
        isDone = true;
        var redis = worker.masters().getFirst();
        int rejectedCount = 0;
        for (int i = 0; i < keyCount; i++) {
            Reply reply =
                    hasSessions && i % 2 == 0
                            ? redis.call("SET", "session:" + i, VALUE, "EX", "3600")
                            : redis.call("SET", "page:" + i, VALUE);
            if (reply instanceof Reply.Failure) rejectedCount++;
            // Redis tracks the idle time of keys with a resolution of one second.
            worker.world().sleep(Duration.ofMillis(100));
        }
        worker.notes(RunMetrics.COUNTER_ENTRY, "writes refused", rejectedCount);
        worker.notes(
                RunMetrics.COUNTER_ENTRY,
                "sessions left",
                remainingKeys(redis, "session:*").size());
        List<Integer> pages = remainingKeys(redis, "page:*");
        worker.notes(RunMetrics.COUNTER_ENTRY, "pages left", pages.size());
        if (hasSessions || pages.isEmpty()) return;
        // Exact LRU would have kept the most recently written pages.
        long keptByExactLru =
                pages.stream().filter(page -> page >= keyCount - pages.size()).count();
        worker.notes(
                RunMetrics.COUNTER_ENTRY,
                "kept as an exact rule would, in %",
                100 * keptByExactLru / pages.size());
    }

    private static List<Integer> remainingKeys(RedisClient redis, String pattern)
            throws RequestFailed {
        return redis.call("KEYS", pattern).orThrow().items().stream()
                .map(Reply::text)
                .map(key -> Integer.valueOf(key.substring(key.indexOf(':') + 1)))
                .toList();
    }
}
