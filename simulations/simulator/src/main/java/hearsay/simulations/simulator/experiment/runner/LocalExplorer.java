package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.TreeMap;

/// Runs probes on the local CPU cores. On one thread, an exploration is repeatable.
public final class LocalExplorer implements Explorer {

    @Override
    public void explore(Exploration exploration, Scenario example, int threads, PrintWriter errors)
            throws InterruptedException {
        ServerPlan servers = example.world().servers();
        try (var pool = new WorldPool(threads)) {
            pool.forEachSeed(
                    0,
                    threads,
                    _ -> {
                        for (var probe = exploration.next();
                                probe.isPresent();
                                probe = exploration.next())
                            exploration.onComplete(run(probe.get(), servers));
                    });
        }
    }

    /// Returns the scenario of a probe, on the given servers.
    public static Scenario scenarioOf(Exploration.Probe probe, ServerPlan servers) {
        return RealServers.apply(
                ScenarioFile.read(
                        probe.scenarioText(),
                        "trial.conf",
                        new TreeMap<>(),
                        /* isForRealServers= */ servers.initial().stream()
                                .allMatch(Optional::isPresent)),
                servers.initial());
    }

    /// Runs a probe on the calling thread. If the simulator fails, the verdict is unknown.
    public static SeedResult run(Exploration.Probe probe, ServerPlan servers) {
        try {
            Scenario scenario = scenarioOf(probe, servers);
            return SeedResult.ofProbe(
                    probe.number(), SeedRuns.of(scenario, scenario.seed().orElseThrow()));
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return LocalSeedRunner.failed(probe.number(), e);
        }
    }
}
