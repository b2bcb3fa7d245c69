package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.ReadsTheLast;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.KeyCopies;
import hearsay.client.pattern.cache.LocalCache;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Demonstrates a hot key: a banner that all workers read constantly and that changes occasionally.
public final class HotKeyDemo implements Demonstration {

    private static final String NAME = "banner";
    private static final String KEY = "local-cache";
    private static final int READS_PER_ROUND = 50;

    private final String strategy;
    private final String writeLabel;
    private final String readLabel;
    private final Duration ttl;
    private final Duration invalidationDelay;
    private long version;

    /// Settings: `by` selects how the key's node is offloaded, `local-cache` or `copies`; `time` is
    /// the TTL after which a value expires or is fetched again; `news` is the time allowed for an
    /// invalidation to arrive.
    public HotKeyDemo(Settings settings) {
        strategy = settings.text("by", "local-cache");
        writeLabel = "sets the banner by " + strategy;
        readLabel = "reads the banner by " + strategy;
        ttl = settings.duration("time", Duration.ofSeconds(30));
        invalidationDelay = settings.duration("news", Duration.ofMillis(100));
        if (!strategy.equals("local-cache") && !strategy.equals("copies"))
            throw new IllegalArgumentException(
                    "by: '%s' is neither local-cache nor copies".formatted(strategy));
    }

    /// The first worker sets the banner, the others read it.
    @Override
    public void work(Worker worker) {
        var copies = new KeyCopies(worker.redis(), worker.world(), "copies", 8, ttl);
        if (worker.place() == 0) {
            var writeSpan = worker.begins(writeLabel, NAME);
            version++;
            if (strategy.equals("copies")) copies.set("" + version);
            else worker.redis().call("SET", KEY, "" + version).orThrow();
            writeSpan.end(version);
            worker.world().sleep(Duration.ofMillis(worker.world().random().nextLong(3_000)));
        } else if (strategy.equals("copies")) {
            read(worker, copies::get);
        } else {
            var redis = worker.redis();
            try (var cache = new LocalCache(redis, worker.world(), KEY, ttl, 100)) {
                for (int i = 0; i < READS_PER_ROUND; i++) read(worker, () -> cache.get(KEY));
            }
        }
    }

    @Override
    public List<Promise> promises() {
        if (strategy.equals("copies"))
            return List.of(
                    noStaleReads(
                                    Duration.ZERO,
                                    "No old banner was shown by copies that had all been changed.")
                            .unlessDisturbed());
        // Allow for a request that takes as long as the client's timeout.
        var maxStaleness = ttl.plusSeconds(2);
        return List.of(
                noStaleReads(
                                maxStaleness,
                                "No old banner was shown by local-cache for longer than %d s."
                                        .formatted(maxStaleness.toSeconds()))
                        .unlessDisturbed(),
                new Usually(
                        noStaleReads(
                                invalidationDelay,
                                "No old banner was shown by local-cache for longer than %d ms."
                                        .formatted(invalidationDelay.toMillis()))));
    }

    private Promise noStaleReads(Duration maxStaleness, String description) {
        return new ReadsTheLast(
                writeLabel,
                readLabel,
                maxStaleness,
                description,
                "An old banner was shown by " + strategy);
    }

    private void read(Worker worker, Supplier<Optional<String>> banner) {
        var readSpan = worker.begins(readLabel, NAME);
        long readVersion = banner.get().map(Long::parseLong).orElse(0L);
        readSpan.end(readVersion);
        worker.world().sleep(Duration.ofMillis(worker.world().random().nextLong(100)));
    }
}
