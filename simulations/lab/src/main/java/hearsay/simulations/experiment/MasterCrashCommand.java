package hearsay.simulations.experiment;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.realtime.PortRangeAllocator;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.ScenarioLauncher;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.report.AnswerText;
import hearsay.simulations.report.MetricTable;
import hearsay.simulations.run.ExperimentPage;
import hearsay.simulations.run.ScenarioExperiment;
import hearsay.simulations.run.WorldComparison;
import hearsay.simulations.run.WorldMetrics;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.option.NumberOption;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Base class for the commands that crash a master under load and measure its replacement. Each run
/// is a scenario that ends shortly after the failover, when the crashed node is restarted.
@Command
abstract class MasterCrashCommand implements Callable<Integer> {

    @Spec CommandSpec spec = CommandSpec.create();
    @Mixin private ReportOption report = new ReportOption();

    /// @param run the zero-based number of the run
    abstract Scenario scenario(int run);

    /// Returns the metrics without which a run has failed.
    abstract List<MetricId> requiredMetrics();

    /// Returns the contents of the `--out-file` file for the runs so far.
    abstract Map<String, Object> toJson(Map<WorldKind, List<RealRunOutcome>> outcomes);

    final int run(ExperimentOptions options, boolean tls) throws IOException, InterruptedException {
        if (options.get(NumberOption.REPLICAS) < 1)
            throw new CommandFailedException(
                    "--replicas must be at least 1, because a failover promotes a replica.");
        if (!report.validationError().isEmpty())
            throw CommandFailedException.usage(report.validationError());
        PrintWriter out = spec.commandLine().getOut();
        var page =
                new ExperimentPage(
                        report,
                        scenario(0),
                        spec.name(),
                        Map.of(),
                        ExperimentPage.reproduceCommand(spec));
        Map<WorldKind, ScenarioExperiment> experiments = new LinkedHashMap<>();
        for (WorldKind world : options.worlds()) {
            var launch =
                    new ScenarioLauncher(
                            world, tls, false, options.get(NumberOption.TIMEOUT), Optional.empty());
            var ports = new PortRangeAllocator(options.get(NumberOption.PORT));
            experiments.put(
                    world,
                    new ScenarioExperiment(this::scenario, launch, ports, out).untilFailover());
        }
        experiments.values().forEach(ScenarioExperiment::checkPrerequisites);
        Map<WorldKind, List<RealRunOutcome>> outcomes = new LinkedHashMap<>();
        List<WorldMetrics> metrics = new ArrayList<>();
        for (var experiment : experiments.entrySet()) {
            WorldKind world = experiment.getKey();
            List<RealRunOutcome> completedRuns = new ArrayList<>();
            outcomes.put(world, completedRuns);
            experiment
                    .getValue()
                    .run(
                            options.get(NumberOption.RUNS),
                            1,
                            1,
                            (run, outcome) -> {
                                checkComplete(outcome);
                                completedRuns.add(outcome);
                                options.writeJson(toJson(outcomes));
                            });
            var results = VariantResults.of(ScenarioExperiment.results(completedRuns));
            out.println();
            AnswerText.of(results, /* showsAll= */ false)
                    .table(new MetricTable(results.runs()).toTable())
                    .print(out);
            page.add(world, ScenarioExperiment.results(completedRuns));
            metrics.add(WorldMetrics.of(world, ScenarioExperiment.results(completedRuns)));
            out.println();
        }
        if (metrics.size() > 1) out.print(new WorldComparison(metrics).table());
        page.write(out);
        out.flush();
        return 0;
    }

    private void checkComplete(RealRunOutcome outcome) {
        for (MetricId metric : requiredMetrics())
            if (metric.find(outcome.result().metrics()).isEmpty())
                throw new CommandFailedException(
                        "The nodes did not recover in time: '%s' could not be measured."
                                .formatted(metric.name()));
    }
}
