package hearsay.simulations.run;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.command.sim.TerminalRunner;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRunner;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Makes the runs of an experiment on real processes, and keeps them in full, because they cannot
/// be repeated.
final class RealRuns {

    private final Scenario scenario;
    private final ScenarioExperiment processes;
    private final Plan plan;
    private final SortedMap<Long, RunResult> recorded = new ConcurrentSkipListMap<>();

    /// @param clusterCount the number of clusters that share the runs
    /// @param runtime the options of the command that choose the processes
    /// @param servers the real servers that they run
    record Plan(
            SeedRange seeds,
            int clusterCount,
            String runtime,
            List<Path> servers,
            boolean resumes) {}

    RealRuns(Scenario scenario, Function<Scenario, ScenarioExperiment> launcher, Plan plan) {
        this.scenario = scenario;
        this.plan = plan;
        processes = launcher.apply(isSingle() ? scenario : scenario.withoutCriteria());
        processes.checkPrerequisites();
    }

    /// Returns the runs as a point of a sweep, which neither prints nor keeps them.
    Variant asPoint(Variant point) {
        return point.runBy(
                plan.runtime,
                (seeds, onComplete) ->
                        processes.runQuietly(
                                seeds.count(),
                                seeds.from(),
                                plan.clusterCount,
                                (_, outcome) ->
                                        onComplete.accept(SeedResult.of(outcome.result()))));
    }

    /// @param onResults also receives those of an interrupted experiment
    VariantResults run(
            Optional<Path> directory, PrintWriter errors, Consumer<VariantResults> onResults)
            throws IOException, InterruptedException {
        SeedRunner runner =
                (seeds, onComplete) ->
                        processes.run(
                                seeds.count(),
                                seeds.from(),
                                plan.clusterCount,
                                (_, outcome) ->
                                        onComplete.accept(keep(outcome.result(), directory)));
        Variant variant = Variant.of(scenario, plan.seeds).runBy(plan.runtime, runner);
        Optional<Path> shared = directory.filter(_ -> !isSingle());
        TerminalRunner.Reporter reporter =
                results -> {
                    onResults.accept(results.first());
                    if (shared.isPresent())
                        new OutputDirectory(shared.get())
                                .writeSummary(results.first(), foldersOf(results.first()));
                };
        var journal = shared.map(path -> new RunJournal(path, plan.servers, plan.resumes));
        return TerminalRunner.local(journal, errors)
                .run(List.of(variant), /* isChoice= */ false, reporter)
                .first();
    }

    private boolean isSingle() {
        return plan.seeds.count() == 1;
    }

    private SeedResult keep(RunResult run, Optional<Path> directory) throws IOException {
        recorded.put(run.seed(), run);
        if (directory.isPresent()) {
            String folder = isSingle() ? "" : folderOf(run.seed());
            new OutputDirectory(directory.get().resolve(folder)).writeRealTime(run);
        }
        return SeedResult.of(run);
    }

    private List<String> foldersOf(VariantResults results) {
        return results.runs().stream().map(run -> folderOf(run.seed())).toList();
    }

    private String folderOf(long seed) {
        return "run-" + (seed - plan.seeds.from() + 1);
    }

    /// Returns the runs that were made now, without those from a journal.
    List<RunResult> recorded() {
        return List.copyOf(recorded.values());
    }

    JsonObject toJson(SeedResult run) {
        RunResult whole = recorded.get(run.seed());
        return whole != null
                ? ResultJson.of(whole)
                : ResultJson.of(run).putAll(ResultJson.of(run.verdict()));
    }
}
