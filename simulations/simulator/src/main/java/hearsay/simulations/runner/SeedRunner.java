package hearsay.simulations.runner;

import java.io.IOException;
import java.util.function.Consumer;

/// Runs the seeds of a [Campaign] on this machine or on several. The result of a seed does not
/// depend on the implementation.
public interface SeedRunner {

    /// Blocks until every seed has run.
    ///
    /// @param onComplete called at least once per seed, from any thread
    void run(SeedRange seeds, Consumer<SeedResult> onComplete)
            throws IOException, InterruptedException;
}
