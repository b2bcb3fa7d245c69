package hearsay.simulations.claim.work;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.RequestFailed;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import java.time.Duration;

/// A cache pollution workload: 200 popular pages are read repeatedly, then a report reads each old
/// page once.
public final class ScanThroughCache implements Demonstration {

    private static final int POPULAR_PAGE_COUNT = 200;
    private static final int OLD_PAGE_COUNT = 2000;
    private static final int READ_ROUNDS = 200;
    private static final String VALUE = "x".repeat(1000);

    private boolean isDone;

    public ScanThroughCache(Settings settings) {}

    @Override
    public void work(Worker worker) throws RequestFailed {
        if (isDone) return;
        isDone = true;
        var redis = worker.masters().getFirst();
        var mget = new String[POPULAR_PAGE_COUNT + 1];
        mget[0] = "MGET";
        for (int i = 0; i < POPULAR_PAGE_COUNT; i++) {
            mget[i + 1] = "popular:" + i;
            redis.call("SET", mget[i + 1], VALUE).orThrow();
        }
        for (int i = 0; i < READ_ROUNDS; i++) {
            redis.call(mget).orThrow();
            worker.world().sleep(Duration.ofMillis(50));
        }
        // Each read of an old page is a cache miss, which inserts the page.
        for (int i = 0; i < OLD_PAGE_COUNT; i++) {
            redis.call("SET", "old:" + i, VALUE).orThrow();
            worker.world().sleep(Duration.ofMillis(5));
        }
        int remaining = redis.call("KEYS", "popular:*").orThrow().items().size();
        worker.notes(RunMetrics.COUNTER_ENTRY, "popular pages left", remaining);
    }
}
