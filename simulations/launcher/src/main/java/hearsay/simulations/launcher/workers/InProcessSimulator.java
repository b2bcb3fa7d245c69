package hearsay.simulations.launcher.workers;

import hearsay.simulations.simulator.experiment.runner.Exploration.Probe;
import hearsay.simulations.simulator.experiment.runner.LocalExplorer;
import hearsay.simulations.simulator.experiment.runner.LocalSeedRunner;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs seeds on threads of this process.
public final class InProcessSimulator implements Simulator {

    private final LocalSeedRunner runner;
    private final ServerPlan servers;
    private final WorldPool pool;
    private final int threads;

    /// @throws InvalidScenarioException if the scenario does not fit in memory, or a server is
    ///   missing
    public InProcessSimulator(CampaignSpec spec) {
        Scenario scenario = spec.toScenario();
        threads = WorldPool.maxParallelism(scenario, Math.min(spec.threads(), WorldPool.CORES));
        runner = new LocalSeedRunner(seed -> SeedRuns.of(scenario, seed));
        servers = scenario.world().servers();
        pool = new WorldPool(threads);
    }

    @Override
    public CompletionStage<Integer> threads() {
        return CompletableFuture.completedStage(threads);
    }

    @Override
    public CompletionStage<List<SeedResult>> run(List<Long> seeds, @Nullable String probeText) {
        Function<Long, SeedResult> run =
                probeText == null
                        ? runner::runSeed
                        : number -> LocalExplorer.run(new Probe(number, probeText), servers);
        return CompletableFuture.supplyAsync(() -> seeds.stream().map(run).toList(), pool::execute);
    }

    @Override
    public void close() {
        pool.close();
    }
}
