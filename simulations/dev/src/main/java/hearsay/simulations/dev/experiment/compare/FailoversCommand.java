package hearsay.simulations.dev.experiment.compare;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.dev.experiment.compare.FailoverRunner.Job;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.judge.measure.FailoverMetrics;
import hearsay.simulations.simulator.run.RunResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev compare failovers`: compares the durations of consecutive and simultaneous
/// failovers.
@Command(
        name = "failovers",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Compares the durations of consecutive and simultaneous failovers.",
        description = {
            "Measures three cases: pausing five successive masters of one shard, repeating CLUSTER FAILOVER, and killing"
                    + " several masters of the same Sentinels at once. The first world of --on is the baseline.",
            "",
            "Several clusters run at the same time, because they are mostly idle.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev compare failovers --seeds 20"})
final class FailoversCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds(
                            "redis-server,jvms,virtual",
                            WorldKind.REDIS_SERVER,
                            WorldKind.JVMS,
                            WorldKind.VIRTUAL)
                    .withOption(RUNS, 10, "Number of runs of each case on real processes")
                    .withOption(SEEDS, 200)
                    .withOption(
                            AT_ONCE,
                            8,
                            "Number of concurrent clusters of six JVMs, 1 GB each; redis-servers count half")
                    .withOption(PORT, 7000)
                    .withOption(TIMEOUT, 120)
                    .withJsonOutput();

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Runs only the cases whose title contains this text.")
    private String titleFilter = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        for (WorldKind world : options.worlds()) world.requirePrograms(true);
        List<FailoverCase> cases =
                FailoverCase.ALL.stream()
                        .filter(candidate -> candidate.title().contains(titleFilter))
                        .toList();
        if (cases.isEmpty())
            throw new CommandFailedException(
                    "No title contains '%s'. There are:\n  %s"
                            .formatted(
                                    titleFilter,
                                    String.join(
                                            "\n  ",
                                            FailoverCase.ALL.stream()
                                                    .map(FailoverCase::title)
                                                    .toList())));
        Map<FailoverCase, Map<String, List<List<Double>>>> failoverMillis = new LinkedHashMap<>();
        List<Job> jobs = new ArrayList<>();
        for (FailoverCase failoverCase : cases) {
            List<Run> virtualRuns = runVirtual(failoverCase, out);
            Map<String, List<List<Double>>> timesByWorld = new LinkedHashMap<>();
            failoverMillis.put(failoverCase, timesByWorld);
            double estimatedSeconds = Sample.of(virtualRuns, Run::estimatedSeconds).median();
            for (WorldKind world : options.worlds()) {
                if (world == WorldKind.VIRTUAL) {
                    timesByWorld.put(
                            world.toString(),
                            virtualRuns.stream().map(Run::failoverMillis).toList());
                } else {
                    var job = new Job(failoverCase, world, options.get(RUNS), estimatedSeconds);
                    jobs.add(job);
                    timesByWorld.put(world.toString(), job.failoverMillis());
                }
            }
        }
        new FailoverRunner(jobs, options.get(PORT), options.get(TIMEOUT), out)
                .run(options.get(AT_ONCE));
        printResults(failoverMillis, out);
        return 0;
    }

    /// @param failoverMillis the duration of each failover
    /// @param estimatedSeconds estimated time until the last failover has completed
    private record Run(List<Double> failoverMillis, double estimatedSeconds) {}

    /// Runs the case in virtual time. Runs once even if virtual time was not requested, to estimate
    /// how long real processes will take.
    private List<Run> runVirtual(FailoverCase failoverCase, PrintWriter out)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        SeedRange seeds =
                options.worlds().contains(WorldKind.VIRTUAL)
                        ? options.seedRange()
                        : SeedRange.of(1, 1);
        List<Run> results = VirtualRuns.of(failoverCase.scenario(), seeds, FailoversCommand::run);
        out.printf(
                Locale.ROOT,
                "%s, virtual: %s runs in %.1f s%n",
                failoverCase.title(),
                results.size(),
                (System.nanoTime() - startNanos) / 1e9);
        out.flush();
        return results;
    }

    private static Run run(RunResult result) {
        List<Double> failoverMillis = FailoverMetrics.durationsMillis(result.shards());
        return new Run(
                failoverMillis,
                failoverMillis.stream().mapToDouble(Double::doubleValue).sum() / 1000 + 20);
    }

    private void printResults(
            Map<FailoverCase, Map<String, List<List<Double>>>> failoverMillis, PrintWriter out)
            throws IOException {
        var table = new FailoverTable(options.worlds().stream().map(WorldKind::toString).toList());
        failoverMillis.forEach(table::add);
        out.println();
        out.print(table);
        out.println();
        out.println(table.summary());
        options.writeJson(table.toJson());
        out.flush();
    }
}
