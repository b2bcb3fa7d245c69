package hearsay.simulations.launcher.hosts;

import akka.Done;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.ProbeCoordinator;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.Exploration;
import hearsay.simulations.simulator.experiment.runner.Explorer;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Provides the hosts for `hearsay search --on hosts`.
public final class HostExplorer implements Explorer {

    private final Optional<AgentDirectory> directory;
    private final Config overrides;

    public HostExplorer() {
        this(Optional.empty(), ConfigFactory.empty());
    }

    /// @param directory empty for that of this machine's agent
    /// @param overrides Akka settings that override command.conf
    HostExplorer(Optional<AgentDirectory> directory, Config overrides) {
        this.directory = directory;
        this.overrides = overrides;
    }

    @Override
    public void explore(Exploration exploration, Scenario example, int threads, PrintWriter errors)
            throws IOException, InterruptedException {
        var leases =
                new HostLeases(
                        directory.isPresent() ? directory.get() : AgentDirectory.requireRunning(),
                        overrides,
                        CampaignSpec.of(example, threads));
        var failure = new CompletableFuture<Done>();
        // A result may take long to process, which must delay neither the coordinator nor others.
        try (ExecutorService receivers = Executors.newCachedThreadPool()) {
            Consumer<SeedResult> onComplete =
                    result -> receivers.execute(() -> receive(exploration, result, failure));
            var progress =
                    new CampaignProgress(
                            Long.MAX_VALUE,
                            "the same command",
                            onComplete,
                            new SeedProgressBar(errors));
            Runnable finish = () -> progress.completion().complete(Done.done());
            var _ = failure.whenComplete((_, _) -> finish.run());
            leases.run(ProbeCoordinator.create(exploration::next, progress, finish), progress);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
        if (failure.isDone()) throw (RuntimeException) failure.exceptionNow();
    }

    private static void receive(
            Exploration exploration, SeedResult result, CompletableFuture<Done> failure) {
        try {
            exploration.onComplete(result);
        } catch (RuntimeException e) {
            failure.completeExceptionally(e);
        }
    }
}
