package hearsay.simulations.simulator.experiment.runner;

import java.io.IOException;
import java.util.function.Consumer;

/// Runs the seeds of a variant outside this JVM: on other machines, or on real processes.
public interface SeedRunner {

    /// Blocks until every seed has run.
    ///
    /// @param onComplete called at least once per seed, from any thread
    void run(SeedRange seeds, Consumer<SeedResult> onComplete)
            throws IOException, InterruptedException;
}
