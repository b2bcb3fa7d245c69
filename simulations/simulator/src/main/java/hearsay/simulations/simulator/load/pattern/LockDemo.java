package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.Lock;
import java.time.Duration;
import java.util.List;

/// Demonstrates a lock: each worker acquires it, works for a while, and releases it.
public final class LockDemo implements Demonstration {

    private static final String NAME = "stock";
    private static final String HOLD_LABEL = "holds the lock";

    private final Duration ttl;
    private final Duration maxWorkTime;
    private final boolean useWatchdog;

    /// Settings: `time` is the TTL after which a crashed holder's lock is released; `work` is the
    /// maximum time a worker holds it; `watchdog` is whether the lock is extended while held.
    public LockDemo(Settings settings) {
        ttl = settings.duration("time", Duration.ofSeconds(10));
        maxWorkTime = settings.duration("work", Duration.ofSeconds(2));
        useWatchdog = settings.flag("watchdog", true);
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var lockWithWatchdog = new Lock(worker.redis(), world, NAME, ttl);
        var lock = useWatchdog ? lockWithWatchdog : lockWithWatchdog.withoutWatchdog();
        var acquired = lock.acquire(Duration.ofSeconds(5));
        if (acquired.isEmpty()) return;
        try (var _ = acquired.get()) {
            var holdSpan = worker.begins(HOLD_LABEL, NAME);
            world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
            holdSpan.end();
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(new OneAtATime(HOLD_LABEL, "held the lock").unlessDisturbed());
    }
}
