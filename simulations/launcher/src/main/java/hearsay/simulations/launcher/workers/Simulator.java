package hearsay.simulations.launcher.workers;

import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs the seeds of one campaign on this machine's cores.
public interface Simulator extends AutoCloseable {

    /// Returns the number of work items that can run at once. Fails if the scenario cannot run
    /// here.
    CompletionStage<Integer> threads();

    /// @param probeText null to run the campaign's scenario; otherwise the scenario of a probe,
    ///   whose number is the only seed
    CompletionStage<List<SeedResult>> run(List<Long> seeds, @Nullable String probeText);

    /// Discards all unfinished work.
    @Override
    void close();
}
