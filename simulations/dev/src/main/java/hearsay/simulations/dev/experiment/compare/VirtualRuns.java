package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/// Runs a scenario in virtual time with many seeds on all cores, and extracts a value from each
/// run.
final class VirtualRuns {

    private VirtualRuns() {}

    /// @param extractor extracts the value from a run; the rest of the run is discarded
    static <T> List<T> of(Scenario scenario, SeedRange seeds, Function<RunResult, T> extractor)
            throws IOException, InterruptedException {
        // Initialize logging up front: it prints a warning if several threads race to initialize
        // it.
        LoggerFactory.getILoggerFactory();
        List<Callable<T>> runs = new ArrayList<>();
        for (int i = 0; i < seeds.count(); i++) {
            long seed = seeds.from() + i;
            runs.add(() -> extractor.apply(SeedRuns.of(scenario, seed)));
        }
        return ParallelTasks.run(Runtime.getRuntime().availableProcessors(), runs);
    }
}
