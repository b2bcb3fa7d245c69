package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.BackgroundRefresh;
import hearsay.client.pattern.cache.CacheAside;
import hearsay.client.pattern.cache.EarlyExpiry;
import hearsay.client.pattern.cache.OneLoader;
import java.time.Duration;
import java.util.List;

/// Demonstrates a cache stampede: all workers constantly request one page that is slow to load.
public final class StampedeDemo implements Demonstration {

    private static final String NAME = "home";
    private static final String LOAD_LABEL = "loads the page";

    private final String strategy;
    private final Duration ttl;
    private final Duration loadTime;

    /// Settings: `by` selects the database protection, `lock`, `early-expiry`, `refresh` or
    /// `nothing`; `time` is the page's TTL; `load` is the time it takes to load.
    public StampedeDemo(Settings settings) {
        strategy = settings.text("by", "lock");
        ttl = settings.duration("time", Duration.ofSeconds(10));
        loadTime = settings.duration("load", Duration.ofMillis(500));
        if (!List.of("lock", "early-expiry", "refresh", "nothing").contains(strategy))
            throw new IllegalArgumentException(
                    "by: '%s' is unknown; expected lock, early-expiry, refresh or nothing"
                            .formatted(strategy));
    }

    @Override
    public void work(Worker worker) {
        var redis = worker.redis();
        var world = worker.world();
        var loadTimeout = Duration.ofSeconds(5);
        var _ =
                switch (strategy) {
                    case "lock" ->
                            new OneLoader(redis, world, "page", ttl, loadTimeout, _ -> load(worker))
                                    .get(NAME);
                    case "early-expiry" ->
                            new EarlyExpiry(redis, world, "page", ttl, _ -> load(worker)).get(NAME);
                    case "refresh" -> readRefreshed(worker);
                    default ->
                            new CacheAside(redis, world, "page", ttl).get(NAME, () -> load(worker));
                };
    }

    /// Reads with background refresh for a limited time, like a process that is restarted
    /// occasionally.
    private String readRefreshed(Worker worker) {
        var world = worker.world();
        var ids = List.of(NAME);
        var page = "";
        try (var pages =
                new BackgroundRefresh(worker.redis(), world, "page", ttl, ids, _ -> load(worker))) {
            for (int i = 0; i < 100; i++) {
                page = pages.get(NAME);
                world.sleep(Duration.ofMillis(world.random().nextLong(200)));
            }
        }
        return page;
    }

    @Override
    public List<Promise> promises() {
        var mutualExclusion = new OneAtATime(LOAD_LABEL, "loaded the page");
        return List.of(
                strategy.equals("lock")
                        ? mutualExclusion.unlessDisturbed()
                        : new Usually(mutualExclusion));
    }

    private String load(Worker worker) {
        try (var _ = worker.begins(LOAD_LABEL, NAME)) {
            worker.world().sleep(loadTime);
            return "a page";
        }
    }
}
