package hearsay.simulations.claims.claim;

import hearsay.simulations.claims.claim.metric.RunMetrics;
import hearsay.simulations.claims.measure.Measurements;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/// Tests a claim: runs its scenarios with several seeds on all cores, or measures real processes.
final class ClaimExperiment {

    private final Claim claim;
    private final ClaimScale scale;
    private final OptionalLong seed;
    private final List<String> faults;
    private final Consumer<String> progress;
    private List<SessionLine> transcript = List.of();
    private List<Optional<ServerProgram>> servers = List.of();
    private long firstSeed;
    private final List<Verdict> verdicts = new ArrayList<>();

    /// @param seed seed of the first run; empty to use the scenario's seed
    /// @param faults additional faults, in scenario file syntax
    /// @param progress receives a description of each step before it starts
    ClaimExperiment(
            Claim claim,
            ClaimScale scale,
            OptionalLong seed,
            List<String> faults,
            Consumer<String> progress) {
        this.claim = claim;
        this.scale = scale;
        this.seed = seed;
        this.faults = List.copyOf(faults);
        this.progress = progress;
    }

    /// Runs the scenarios on these servers; see [RealServers#apply].
    ClaimExperiment on(List<Optional<ServerProgram>> programs) {
        servers = programs;
        return this;
    }

    /// @throws CommandFailedException if the claim uses an unknown metric, or a program is not
    ///   installed
    ClaimOutcome run() throws InterruptedException {
        if (!servers.isEmpty() && claim.isMeasured())
            throw new CommandFailedException(
                    "This claim is measured in real time, with the redis-server on the PATH. Remove --server.");
        if (claim.trials().stream().noneMatch(this::definesMetrics)) {
            var _ = claim.resolveMetrics(List.of()); // Fails fast, before any trial runs.
        }
        // Trials with the same subject check different metrics of the same runs.
        Map<Trial.Subject, List<RunMetrics>> runs = new LinkedHashMap<>();
        for (Trial trial : claim.trials())
            if (!runs.containsKey(trial.subject())) runs.put(trial.subject(), run(trial));
        return new ClaimOutcome(claim, runs, Verdict.ofEach(verdicts), transcript, firstSeed);
    }

    /// Returns whether a trial may report metrics whose names are known only after it has run.
    private boolean definesMetrics(Trial trial) {
        return !(trial.subject() instanceof Trial.Simulated simulated)
                || !buildScenario(claim, simulated, faults).programs().isEmpty();
    }

    private List<RunMetrics> run(Trial trial) throws InterruptedException {
        String label = trial.name().isEmpty() ? claim.id() : claim.id() + ", " + trial.name();
        return switch (trial.subject()) {
            case Trial.Simulated simulated ->
                    runOnServers(buildScenario(claim, simulated, faults), label);
            case Trial.Measured(String name) -> {
                Consumer<String> onStep = step -> progress.accept(label + ", " + step);
                List<Metric> rows = Measurements.of(name, scale.dataSetPercent(), onStep);
                yield List.of(new RunMetrics(rows, List.of()));
            }
        };
    }

    /// Returns a trial's scenario with the additional faults, which start halfway through it.
    static Scenario buildScenario(Claim claim, Trial.Simulated simulated, List<String> faults) {
        Scenario scenario =
                simulated.name().isEmpty()
                        ? ScenarioFile.readPartOf(
                                claim.file(), claim.sourceText(), simulated.settings())
                        : ScenarioCatalogue.scenario(simulated.name(), simulated.settings());
        Duration middle = scenario.duration().dividedBy(2);
        return scenario.withExtraFaults(
                faults.stream()
                        .map(fault -> ScenarioFile.parseFault(fault, "--fault", scenario, middle))
                        .toList());
    }

    private List<RunMetrics> runOnServers(Scenario scenario, String label)
            throws InterruptedException {
        RealServers.announcementsOf(scenario).forEach(System.err::println);
        if (servers.isEmpty()) return runSeeds(RealServers.probeNamed(scenario), label);
        try {
            return runSeeds(RealServers.apply(scenario, servers), label);
        } catch (InvalidScenarioException e) {
            throw new CommandFailedException(e.text());
        } catch (ServerException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private List<RunMetrics> runSeeds(Scenario scenario, String label) throws InterruptedException {
        long startSeed = seed.orElse(scenario.seed().orElse(1));
        int seedCount = Math.max(claim.minSeedCount(), Math.min(scale.seeds(), claim.seeds()));
        Map<Long, RunMetrics> runs = new ConcurrentSkipListMap<>();
        Set<Long> withGap = ConcurrentHashMap.newKeySet();
        progress.accept(label);
        Variant variant =
                Variant.of(scenario, SeedRange.of(startSeed, seedCount))
                        .simulatedBy(runSeed -> {
                            RunResult run = SeedRuns.of(scenario, runSeed);
                            if (runSeed == startSeed) recordFirstRun(run);
                            SeedResult result = SeedResult.of(run);
                            if (result.hasGap()) withGap.add(runSeed);
                            runs.put(
                                    runSeed,
                                    RunMetrics.of(run, result.readings(), claim.collectors()));
                            progress.accept(
                                    "%s: %s of %s runs".formatted(label, runs.size(), seedCount));
                            return result;
                        });
        try {
            verdicts.add(new Experiment(List.of(variant)).run().verdict());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // The verdict says whether enough runs are left. If none is, it fails the claim.
        if (withGap.size() < runs.size()) runs.keySet().removeAll(withGap);
        return List.copyOf(runs.values());
    }

    private synchronized void recordFirstRun(RunResult run) {
        if (firstSeed != 0) return;
        firstSeed = run.seed();
        transcript = transcriptOf(run);
    }

    private static List<SessionLine> transcriptOf(RunResult run) {
        return run.history().workerRecords().entries().stream()
                .map(SessionLine::of)
                .flatMap(Optional::stream)
                .toList();
    }
}
