package hearsay.simulations.runner;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/// Runs a scenario with many seeds. A seed's result does not depend on which worker runs it, and
/// summaries are returned in seed order.
public final class Campaign {

    private final SeedRunner runner;
    private final SeedRange seeds;
    private final Map<Long, SeedResult> summaries = new ConcurrentSkipListMap<>();

    public Campaign(SeedRunner runner, SeedRange seeds) {
        this.runner = runner;
        this.seeds = seeds;
    }

    /// @param onComplete called from any thread as each seed completes
    public List<SeedResult> run(Consumer<SeedResult> onComplete) throws IOException, InterruptedException {
        runner.run(
                seeds,
                summary -> {
                    if (summaries.putIfAbsent(summary.seed(), summary) == null)
                        onComplete.accept(summary);
                });
        return completed();
    }

    /// Returns the summaries of the seeds completed so far. Thread-safe.
    public List<SeedResult> completed() {
        return List.copyOf(summaries.values());
    }
}
