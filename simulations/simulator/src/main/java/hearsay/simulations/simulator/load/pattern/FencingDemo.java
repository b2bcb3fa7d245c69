package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.FencedLock;
import java.time.Duration;
import java.util.List;

/// Demonstrates fencing: workers take a fenced lock to increment a number. The lock and the number
/// are on different masters, as if the number were in a database.
public final class FencingDemo implements Demonstration {

    private static final String HOLD_LABEL = "holds the lock";

    private final Duration ttl;
    private final GuardedCounter counter;

    /// Settings: `time` is the lock's TTL; `work` is the maximum time a worker needs the lock;
    /// `fenced` is whether the database checks the fencing token.
    public FencingDemo(Settings settings) {
        ttl = settings.duration("time", Duration.ofSeconds(10));
        counter = GuardedCounter.of(settings, ttl);
    }

    @Override
    public void work(Worker worker) {
        var lock = new FencedLock(worker.redis(), worker.world(), "stock", ttl);
        var acquired = lock.acquire(Duration.ofSeconds(5));
        if (acquired.isEmpty()) return;
        try (var lease = acquired.get();
                var _ = worker.begins(HOLD_LABEL, "stock")) {
            counter.increment(worker, worker.redis(), lease.number());
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new OneAtATime(HOLD_LABEL, "held the lock").unlessDisturbed(), counter.promise());
    }
}
