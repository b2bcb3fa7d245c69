package hearsay.simulations.claim.work;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.KeyCopies;
import hearsay.client.pattern.cache.LocalCache;
import hearsay.client.routing.ReadFrom;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A hot-key workload: all clients read the same 4 kB value as fast as they can.
public final class BannerReaders implements Demonstration {

    private static final String KEY = "banner";
    private static final String BANNER = "x".repeat(4000);
    private static final Duration TTL = Duration.ofMinutes(5);
    private static final RequestOptions READ_FROM_ANY =
            RequestOptions.NONE.readingFrom(ReadFrom.ANY);

    private final String strategy;
    private @Nullable KeyCopies copies;
    private @Nullable LocalCache cache;

    /// The `by` setting selects how load is taken off the key's master: `nothing`, `replicas`,
    /// `copies` or `cache`.
    public BannerReaders(Settings settings) {
        strategy = settings.text("by", "nothing");
    }

    @Override
    public void work(Worker worker) throws RequestFailed {
        var redis = worker.redis();
        if (copies == null) {
            copies = new KeyCopies(redis, worker.world(), "copies", 16, TTL);
            copies.set(BANNER);
            redis.call("SET", KEY, BANNER).orThrow();
        }
        if (read(worker)) worker.notes(RunMetrics.COUNTER_ENTRY, "reads", 1);
    }

    private boolean read(Worker worker) throws RequestFailed {
        return switch (strategy) {
            case "copies" -> copies != null && copies.get().isPresent();
            case "cache" -> {
                if (cache == null)
                    cache = new LocalCache(worker.redis(), worker.world(), KEY, TTL, 10);
                yield cache.get(KEY).isPresent();
            }
            case "replicas" ->
                    worker.redis().call(READ_FROM_ANY, "GET", KEY).orThrow().text().equals(BANNER);
            default -> worker.redis().call("GET", KEY).orThrow().text().equals(BANNER);
        };
    }
}
