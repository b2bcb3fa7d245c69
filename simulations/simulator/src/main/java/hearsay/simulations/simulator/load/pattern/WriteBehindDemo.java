package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.EachLeadsTo;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.WriteBehind;
import java.time.Duration;
import java.util.List;

/// Demonstrates write-behind caching: workers write to a cache, which updates the database later.
public final class WriteBehindDemo implements Demonstration {

    private static final String NAME = "orders";
    private static final String PUT_LABEL = "puts order";
    private static final String SAVE_LABEL = "saves order";

    private final Duration flushInterval;
    private long putCount;

    /// Settings: `pause` is the interval between flushes to the database.
    public WriteBehindDemo(Settings settings) {
        flushInterval = settings.duration("pause", Duration.ofSeconds(2));
    }

    @Override
    public void work(Worker worker) {
        var redis = worker.redis();
        var world = worker.world();
        try (var cache =
                new WriteBehind(
                        redis,
                        world,
                        NAME,
                        flushInterval,
                        change -> worker.notes(SAVE_LABEL, NAME, Long.parseLong(change.id())))) {
            for (int i = 0; i < 100; i++) {
                long orderId = worker.number() * 1_000_000L + ++putCount;
                var putSpan = worker.begins(PUT_LABEL, NAME, orderId);
                cache.put(Long.toString(orderId), "paid");
                putSpan.end();
                world.sleep(Duration.ofMillis(world.random().nextLong(200)));
            }
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new EachLeadsTo(
                                PUT_LABEL,
                                SAVE_LABEL,
                                flushInterval.multipliedBy(2).plusSeconds(10),
                                "Each cached order reached the database.",
                                "An order never reached the database")
                        .unlessDisturbed());
    }
}
