package hearsay.simulations.run;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;

import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.run.ElectionComparison.WorldLogs;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.sim.CampaignRun;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Runs one scenario in several worlds, one after another, and compares their metrics. Real
/// processes are mostly idle, so their worlds may instead run concurrently. In that case they start
/// after the virtual-time runs, which use all cores.
///
/// `--out DIR` contains `comparison.json` and one directory per world, with the same files that the
/// world writes when run alone.
final class MultiWorldExperiment {

    private final Scenario scenario;
    private final Map<WorldKind, RealRuns> realRuns;
    private final boolean showAll;
    private final ExperimentOptions options;
    private final Optional<Path> outputDir;
    private final ExperimentPage page;
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<WorldMetrics> metrics = new ArrayList<>();
    private final Map<String, VariantResults> byWorld = new LinkedHashMap<>();
    private final List<WorldLogs> eventLogs = new ArrayList<>();

    MultiWorldExperiment(
            Scenario scenario,
            Map<WorldKind, RealRuns> realRuns,
            boolean showAll,
            ExperimentOptions options,
            Optional<Path> outputDir,
            ExperimentPage page,
            PrintWriter out,
            PrintWriter err) {
        this.scenario = scenario;
        this.realRuns = realRuns;
        this.showAll = showAll;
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
        boolean isConcurrent = options.get(AT_ONCE) > 1;
        Map<WorldKind, VariantResults> outcomesByWorld = new ConcurrentHashMap<>();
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
            VariantResults outcomes = outcomesByWorld.get(world);
            if (world == WorldKind.VIRTUAL) runVirtual();
            else report(world, outcomes == null ? runReal(world) : outcomes);
            out.println();
        }
        if (eventLogs.size() > 1)
            out.println(
                    new ElectionComparison(eventLogs.getFirst(), eventLogs.get(1), options.seed()));
        Verdict verdict = Results.ofEach(byWorld.values()).verdict();
        printComparison(new WorldComparison(metrics), verdict);
        return verdict.exitCode();
    }

    private void runVirtual() throws IOException, InterruptedException {
        int seedCount = options.find(SEEDS).orElse(options.get(RUNS));
        var results =
                CampaignRun.ofComparison(
                        scenario,
                        SeedRange.of(options.seed(), seedCount),
                        directoryOf(WorldKind.VIRTUAL),
                        out,
                        err);
        page.add(results);
        byWorld.put(WorldKind.VIRTUAL.toString(), results);
        metrics.add(new WorldMetrics(WorldKind.VIRTUAL.toString(), results.metrics()));
    }

    private VariantResults runReal(WorldKind world) throws IOException, InterruptedException {
        return Objects.requireNonNull(realRuns.get(world)).run(directoryOf(world), err, _ -> {});
    }

    private void report(WorldKind world, VariantResults results) {
        RealRuns runs = Objects.requireNonNull(realRuns.get(world));
        RealRunReport.print(results, showAll, out);
        List<RunResult> recorded = runs.recorded();
        page.add(world, results, recorded);
        metrics.add(new WorldMetrics(world.toString(), results.metrics()));
        byWorld.put(world.toString(), results);
        // A journal has no event logs.
        if (recorded.size() == results.runs().size())
            eventLogs.add(
                    new WorldLogs(
                            world.toString(),
                            recorded.stream().map(run -> run.eventLog().entries()).toList()));
    }

    private Optional<Path> directoryOf(WorldKind world) {
        return outputDir.map(parent -> parent.resolve(world.toString()));
    }

    private void printComparison(WorldComparison comparison, Verdict verdict) throws IOException {
        out.print(comparison.table());
        out.println();
        out.println(comparison.summary());
        Map<String, Object> json =
                new LinkedHashMap<>(comparison.toJson(scenario.name(), scenario.parameters()));
        json.put("outcome", verdict.outcome().label());
        JsonReport.put(out, "result", ResultJson.ofWorlds(verdict, byWorld));
        JsonReport.putAll(out, json);
        if (outputDir.isPresent()) {
            new OutputDirectory(outputDir.get())
                    .writeComparison(scenario, IndentedJson.of(json), byWorld.keySet());
            out.println("written to " + outputDir.get());
        }
        page.addComparison(comparison);
        page.write(out);
        out.flush();
    }
}
