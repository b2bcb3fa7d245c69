package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.RealScenarioRun;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/// Checks that whatever plain processes do in a scenario also happens to the same binary on the
/// simulated kernel.
final class PlainComparison {
    private static final int FIRST_PORT = 7600;
    private static final int LAUNCH_TIMEOUT_SECONDS = 60;
    private static final int MAX_PROCESSES = 30;

    /// @param masters the ports of the masters at the end, as the scenario numbers them
    private record Ending(SortedSet<Integer> masters, boolean hasLostWrites) {
        static Ending of(RunResult run, int firstPort) {
            int shift = firstPort - run.scenario().world().firstPort();
            var masters = new TreeSet<Integer>();
            for (var entry : run.eventLog().entries()) {
                if (entry.is(WorldEvent.BECOMES_MASTER))
                    masters.add(Integer.parseInt(entry.source()) + shift);
                if (entry.is(WorldEvent.BECOMES_REPLICA))
                    masters.remove(Integer.parseInt(entry.source()) + shift);
            }
            return new Ending(masters, MetricId.LOST_WRITES.find(run.metrics()).orElse(0) > 0);
        }

        @Override
        public String toString() {
            return "masters %s %s lost writes"
                    .formatted(masters, hasLostWrites ? "with" : "without");
        }
    }

    private final ServerProgram program;
    private final ScenarioLauncher launcher;
    private final PortRangeAllocator ports = new PortRangeAllocator(FIRST_PORT);

    PlainComparison(ServerProgram program) {
        this.program = program;
        launcher =
                new ScenarioLauncher(
                        WorldKind.REDIS_SERVER,
                        false,
                        false,
                        LAUNCH_TIMEOUT_SECONDS,
                        Optional.of(program.path()));
    }

    /// @throws InvalidScenarioException if either runtime cannot run the scenario
    ComparisonRow compare(Scenario scenario, SeedRange seeds, int runCount, PrintWriter out)
            throws IOException, InterruptedException {
        if (!scenario.invariants().contains(Invariants.ACKNOWLEDGED_WRITES.name()))
            throw refusal("only acknowledged-writes counts the lost writes, but it is off");
        List<String> obstacles = launcher.findObstacles(scenario);
        if (!obstacles.isEmpty()) throw refusal(obstacles.getFirst());
        WorldPlan world = scenario.world();
        List<Ending> simulated =
                VirtualRuns.of(
                        RealServers.apply(scenario, List.of(Optional.of(program))),
                        seeds,
                        run -> Ending.of(run, world.firstPort()));
        var runs = new ArrayList<Callable<Ending>>();
        for (long seed : LongStream.rangeClosed(1, runCount).toArray())
            runs.add(() -> Ending.of(runPlain(scenario, seed, out), world.firstPort()));
        List<Ending> real =
                ParallelTasks.run(
                        Math.max(
                                1,
                                MAX_PROCESSES
                                        / (world.nodeCount() + world.sentinelPlan().sentinels())),
                        runs);

        var differences = new ArrayList<String>();
        var notes = new ArrayList<String>();
        for (Ending ending : new LinkedHashSet<>(real))
            (simulated.contains(ending) ? notes : differences)
                    .add(
                            "%s in %s of %s seeds and %s of %s real runs"
                                    .formatted(
                                            ending,
                                            Collections.frequency(simulated, ending),
                                            seeds.count(),
                                            Collections.frequency(real, ending),
                                            runCount));
        return new ComparisonRow(
                "",
                "",
                differences,
                notes,
                real.stream().anyMatch(Ending::hasLostWrites)
                        && simulated.stream().noneMatch(Ending::hasLostWrites));
    }

    private static InvalidScenarioException refusal(String reason) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem("--runs", 0, reason)));
    }

    private RunResult runPlain(Scenario scenario, long seed, PrintWriter out)
            throws IOException, InterruptedException {
        try (var group = new ProcessGroup(out)) {
            Scenario moved = scenario.withFirstPort(ports.allocate(scenario.world()));
            launcher.launch(group, moved.world());
            RunResult result = new RealScenarioRun(group, moved, seed).run().result();
            group.markSucceeded();
            return result;
        }
    }
}
