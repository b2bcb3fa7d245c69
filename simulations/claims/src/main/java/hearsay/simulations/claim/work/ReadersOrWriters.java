package hearsay.simulations.claim.work;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.ReadFrom;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.simulations.claims.claim.metric.RunMetrics;

/// Reads a 4 kB page from any node, or writes it, as fast as replies arrive.
public final class ReadersOrWriters implements Demonstration {

    private static final String PAGE = "x".repeat(4000);
    private static final RequestOptions READ_FROM_ANY =
            RequestOptions.NONE.readingFrom(ReadFrom.ANY);

    private final boolean writes;
    private boolean hasWritten;

    /// The `does` setting is `reads` or `writes`.
    public ReadersOrWriters(Settings settings) {
        writes = settings.text("does", "reads").equals("writes");
    }

    @Override
    public void work(Worker worker) throws RequestFailed {
        String key = "page:" + worker.number();
        if (writes || !hasWritten) worker.redis().call("SET", key, PAGE);
        else worker.redis().call(READ_FROM_ANY, "GET", key);
        hasWritten = true;
        worker.notes(RunMetrics.COUNTER_ENTRY, "done", 1);
    }
}
