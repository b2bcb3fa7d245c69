package hearsay.simulations.claim.work;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Worker;
import hearsay.simulations.claims.claim.metric.LoadMetrics;
import hearsay.simulations.claims.claim.metric.RunMetrics;

/// Reads many keys and records how many requests were redirected by MOVED or ASK.
public final class SmartClient implements Demonstration {

    private static final int KEY_COUNT = 10_000;

    private long reportedRequests;
    private long reportedRedirects;

    @Override
    public void work(Worker worker) {
        for (int i = 0; i < 20; i++)
            worker.redis().call("GET", "key:" + worker.world().random().nextInt(KEY_COUNT));
        var metrics = worker.redis().metrics();
        worker.notes(
                RunMetrics.COUNTER_ENTRY,
                LoadMetrics.REQUESTS.name(),
                metrics.requests() - reportedRequests);
        worker.notes(
                RunMetrics.COUNTER_ENTRY,
                LoadMetrics.REDIRECTS.name(),
                metrics.redirects() - reportedRedirects);
        reportedRequests = metrics.requests();
        reportedRedirects = metrics.redirects();
    }
}
