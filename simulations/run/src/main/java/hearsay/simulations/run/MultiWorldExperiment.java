package hearsay.simulations.run;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;

import hearsay.simulations.sim.MultiSeedRun;
import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OwnedFiles;
import hearsay.simulations.process.ParallelTasks;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.ElectionComparison.WorldLogs;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Runs one scenario in several worlds, one after another, and compares their metrics. Real
/// processes are mostly idle, so their worlds may instead run concurrently. In that case they start
/// after the virtual-time runs, which use all cores.
///
/// `--out DIR` contains `comparison.json` and one directory per world, with the same files that the
/// world writes when run alone.
final class MultiWorldExperiment {

    static final String COMPARISON_FILE = "comparison.json";

    private final Scenario scenario;
    private final Function<WorldKind, ScenarioExperiment> experimentFactory;
    private final ExperimentOptions options;
    private final Optional<Path> outputDir;
    private final ExperimentPage page;
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<WorldMetrics> metrics = new ArrayList<>();
    private final WorldVerdicts verdicts = new WorldVerdicts();
    private final List<WorldLogs> eventLogs = new ArrayList<>();

    MultiWorldExperiment(
            Scenario scenario,
            Function<WorldKind, ScenarioExperiment> experimentFactory,
            ExperimentOptions options,
            Optional<Path> outputDir,
            ExperimentPage page,
            PrintWriter out,
            PrintWriter err) {
        this.scenario = scenario;
        this.experimentFactory = experimentFactory;
        this.options = options;
        this.outputDir = outputDir;
        this.page = page;
        this.out = out;
        this.err = err;
    }

    /// @return the worst exit code of all worlds
    int run() throws IOException, InterruptedException {
        List<WorldKind> worlds = options.worlds();
        List<WorldKind> realWorlds =
                worlds.stream().filter(world -> world != WorldKind.VIRTUAL).toList();
        for (WorldKind world : realWorlds) experimentFactory.apply(world).checkPrerequisites();
        boolean isConcurrent = options.get(AT_ONCE) > 1;
        Map<WorldKind, List<RealRunOutcome>> outcomesByWorld = new ConcurrentHashMap<>();
        if (isConcurrent) {
            if (worlds.contains(WorldKind.VIRTUAL)) runVirtual();
            ParallelTasks.forEach(
                    realWorlds.size(),
                    realWorlds,
                    world -> outcomesByWorld.put(world, runReal(world)));
        }
        for (WorldKind world : isConcurrent ? realWorlds : worlds) {
            out.printf("%s (%s of %s)%n%n", world, metrics.size() + 1, worlds.size());
            out.flush();
            List<RealRunOutcome> outcomes = outcomesByWorld.get(world);
            if (world == WorldKind.VIRTUAL) runVirtual();
            else report(world, outcomes == null ? runReal(world) : outcomes);
            out.println();
        }
        if (eventLogs.size() > 1)
            out.println(
                    new ElectionComparison(eventLogs.getFirst(), eventLogs.get(1), options.seed()));
        printComparison(new WorldComparison(metrics));
        return verdicts.report(out);
    }

    private void runVirtual() throws IOException, InterruptedException {
        int seedCount = options.find(SEEDS).orElse(options.get(RUNS));
        var results =
                new MultiSeedRun(scenario, options.seed(), seedCount, out, err)
                        .run(directoryOf(WorldKind.VIRTUAL));
        page.add(results);
        verdicts.add(WorldKind.VIRTUAL.toString(), results.verdict());
        metrics.add(new WorldMetrics(WorldKind.VIRTUAL.toString(), results.metrics()));
    }

    private List<RealRunOutcome> runReal(WorldKind world) throws IOException, InterruptedException {
        int runCount = options.get(RUNS);
        return experimentFactory
                .apply(world)
                .run(
                        runCount,
                        options.seed(),
                        options.get(AT_ONCE),
                        ScenarioExperiment.writingTo(directoryOf(world), runCount));
    }

    private void report(WorldKind world, List<RealRunOutcome> outcomes) {
        experimentFactory.apply(world).report(outcomes);
        List<RunResult> results = ScenarioExperiment.results(outcomes);
        page.add(world, results);
        metrics.add(WorldMetrics.of(world, results));
        verdicts.add(world.toString(), ScenarioExperiment.verdictOf(results));
        eventLogs.add(
                new WorldLogs(
                        world.toString(),
                        results.stream().map(result -> result.eventLog().entries()).toList()));
    }

    private Optional<Path> directoryOf(WorldKind world) {
        return outputDir.map(parent -> parent.resolve(world.toString()));
    }

    private void printComparison(WorldComparison comparison) throws IOException {
        out.print(comparison.table());
        out.println();
        out.println(comparison.summary());
        Map<String, Object> json = comparison.toJson(scenario.name(), scenario.parameters());
        JsonReport.putAll(out, json);
        if (outputDir.isPresent()) {
            Path file = Files.createDirectories(outputDir.get()).resolve(COMPARISON_FILE);
            new OwnedFiles(outputDir.get(), name -> OwnedFiles.hasNearStart(file, "\"story\""))
                    .write(
                            List.of(COMPARISON_FILE),
                            () -> Files.writeString(file, IndentedJson.of(json)));
            out.println("written to " + outputDir.get());
        }
        page.addComparison(comparison);
        page.write(out);
        out.flush();
    }
}
