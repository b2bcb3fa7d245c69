package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.IdempotencyKeys;
import java.time.Duration;
import java.util.List;

/// Demonstrates idempotency keys: servers receive repeated payment requests for the same orders,
/// because buyers keep clicking for a while. A new order arrives every second.
public final class PaymentDemo implements Demonstration {

    private static final String PAYMENT_LABEL = "takes the money for";

    private static final int RETRY_WINDOW_SECONDS = 10;

    private final Duration timeout;
    private final Duration maxWorkTime;

    /// Settings: `time` is the timeout of a payment; `work` is its maximum actual duration.
    public PaymentDemo(Settings settings) {
        timeout = settings.duration("time", Duration.ofSeconds(10));
        maxWorkTime = settings.duration("work", Duration.ofMillis(500));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var keys = new IdempotencyKeys(worker.redis(), world, "paid", timeout, Duration.ofHours(1));
        long order =
                world.currentTimeMillis() / 1000 - world.random().nextInt(RETRY_WINDOW_SECONDS);
        var _ = keys.once("" + order, () -> pay(worker, order));
    }

    private String pay(Worker worker, long order) {
        try (var _ = worker.begins(PAYMENT_LABEL, "order", order)) {
            var world = worker.world();
            world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
            return "receipt " + order;
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new OnlyOnce(PAYMENT_LABEL, "No order was paid twice.", "An order was paid twice")
                        .unlessDisturbed());
    }
}
