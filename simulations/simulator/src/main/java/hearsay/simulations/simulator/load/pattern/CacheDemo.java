package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Never;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.ReadsTheLast;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.CacheAside;
import hearsay.client.pattern.cache.ReadThrough;
import hearsay.client.pattern.cache.WriteThrough;
import java.time.Duration;
import java.util.List;

/// Demonstrates caching: a price changes repeatedly in a database while many workers read it
/// through a cache.
public final class CacheDemo implements Demonstration {

    private static final String NAME = "shoe";

    private final String strategy;
    private final String changeLabel;
    private final String readLabel;
    private final String staleReadLabel;
    private final Duration ttl;
    private final Duration maxLoadTime;
    private final PriceDatabase priceDatabase;

    /// Settings: `cache` is `cache-aside`, `read-through` or `write-through`; `time` is the maximum
    /// time a value is served; `changes` is the mean interval between price changes; `load` is the
    /// maximum database latency.
    public CacheDemo(Settings settings) {
        strategy = settings.text("cache", "cache-aside");
        changeLabel = "changes the price by " + strategy;
        readLabel = "reads the price by " + strategy;
        staleReadLabel = "reads an old price by " + strategy;
        ttl = settings.duration("time", Duration.ofSeconds(5));
        priceDatabase = new PriceDatabase(settings.duration("changes", Duration.ofSeconds(3)));
        maxLoadTime = settings.duration("load", Duration.ofMillis(50));
        if (!List.of("cache-aside", "read-through", "write-through").contains(strategy))
            throw new IllegalArgumentException(
                    "cache: '%s' is unknown; expected cache-aside, read-through or write-through"
                            .formatted(strategy));
    }

    /// The first worker changes the price, the others read it.
    @Override
    public void work(Worker worker) {
        var world = worker.world();
        if (worker.place() == 0) {
            world.sleep(
                    Duration.ofNanos(
                            priceDatabase.endNanos(priceDatabase.currentPrice(world))
                                    - world.nanoTime()));
            var changeSpan = worker.begins(changeLabel, NAME);
            long price = priceDatabase.currentPrice(world);
            updatePrice(worker, price);
            changeSpan.end(price);
            return;
        }
        var readSpan = worker.begins(readLabel, NAME);
        long startNanos = world.nanoTime();
        long price = Long.parseLong(read(worker));
        readSpan.end(price);
        long staleNanos = startNanos - priceDatabase.endNanos(price);
        if (staleNanos > 0) worker.notes(staleReadLabel, NAME, staleNanos / 1_000_000);
    }

    @Override
    public List<Promise> promises() {
        // Allow for a request that takes as long as the client's timeout.
        var maxStaleness = ttl.plusSeconds(2);
        var violation = "An old price was served by " + strategy;
        var boundedStaleness =
                new Never(
                        staleReadLabel,
                        maxStaleness,
                        "No price was served by %s for longer than %d s after it had changed."
                                .formatted(strategy, maxStaleness.toSeconds()),
                        violation);
        var noReadAfterInvalidation =
                new ReadsTheLast(
                        changeLabel,
                        readLabel,
                        Duration.ZERO,
                        "No price was served by %s once it knew of the change.".formatted(strategy),
                        violation + " that knew of the change");
        return List.of(
                boundedStaleness.unlessDisturbed(),
                strategy.equals("cache-aside")
                        ? new Usually(noReadAfterInvalidation)
                        : noReadAfterInvalidation.unlessDisturbed());
    }

    private String read(Worker worker) {
        return switch (strategy) {
            case "cache-aside" -> cacheAside(worker).get(NAME, () -> load(worker));
            case "read-through" -> readThrough(worker).get(NAME);
            default -> writeThrough(worker).get(NAME);
        };
    }

    private void updatePrice(Worker worker, long price) {
        switch (strategy) {
            case "cache-aside" -> cacheAside(worker).forget(NAME);
            case "read-through" -> readThrough(worker).forget(NAME);
            default -> writeThrough(worker).put(NAME, Long.toString(price));
        }
    }

    private CacheAside cacheAside(Worker worker) {
        return new CacheAside(worker.redis(), worker.world(), keyPrefix(), ttl);
    }

    private ReadThrough readThrough(Worker worker) {
        return new ReadThrough(worker.redis(), worker.world(), keyPrefix(), ttl, _ -> load(worker));
    }

    private WriteThrough writeThrough(Worker worker) {
        var database =
                new WriteThrough.Database() {
                    @Override
                    public WriteThrough.Version read(String id) {
                        var price = load(worker);
                        return new WriteThrough.Version(Long.parseLong(price), price);
                    }

                    @Override
                    public long write(String id, String price) {
                        return Long.parseLong(price);
                    }
                };
        return new WriteThrough(worker.redis(), keyPrefix(), ttl, database);
    }

    private String load(Worker worker) {
        var world = worker.world();
        long price = priceDatabase.currentPrice(world);
        world.sleep(Duration.ofMillis(world.random().nextLong(maxLoadTime.toMillis()) + 1));
        return Long.toString(price);
    }

    /// Returns the key prefix: a hash tag that lets a scenario target the keys' master.
    private String keyPrefix() {
        return "{" + strategy + "}";
    }
}
