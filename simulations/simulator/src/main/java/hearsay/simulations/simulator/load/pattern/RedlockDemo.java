package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Disturbance;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.Redlock;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Demonstrates Redlock: workers take a lock on all masters but the last in order to increment a
/// number on the last, which acts as a database.
public final class RedlockDemo implements Demonstration {

    private static final String HOLD_LABEL = "holds the lock";

    private final Duration ttl;
    private final GuardedCounter counter;

    /// Settings: `time` is the TTL after which a crashed holder's lock is released; `work` is the
    /// maximum time a worker needs it; `fenced` is whether the database checks the fencing token.
    public RedlockDemo(Settings settings) {
        ttl = settings.duration("time", Duration.ofSeconds(10));
        counter = GuardedCounter.of(settings, ttl);
    }

    @Override
    public void work(Worker worker) {
        var masters = worker.masters();
        var nodes = masters.subList(0, masters.size() - 1);
        var acquired =
                new Redlock(nodes, worker.world(), "stock", ttl).acquire(Duration.ofSeconds(5));
        if (acquired.isEmpty()) return;
        try (var lease = acquired.get();
                var _ = worker.begins(HOLD_LABEL, "stock")) {
            var fencingToken = lease.number();
            if (fencingToken.isPresent())
                counter.increment(worker, masters.getLast(), fencingToken.getAsLong());
        }
    }

    @Override
    public List<Promise> promises() {
        var mutualExclusion = new OneAtATime(HOLD_LABEL, "held the lock");
        return List.of(
                mutualExclusion.unless(Set.of(Disturbance.PAUSE, Disturbance.CLOCK)),
                counter.promise());
    }
}
