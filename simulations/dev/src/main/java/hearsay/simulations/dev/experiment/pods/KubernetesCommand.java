package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;

import hearsay.simulations.claims.plain.ServerProgram;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.run.option.ExperimentOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay dev kubernetes`: checks the simulator's pods against real servers.
@Command(
        name = "kubernetes",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Compares Kubernetes' failure modes on real servers and in virtual time.",
        description = {
            "Runs six real servers as pods, in the sandbox of review --run-scripts. Each"
                    + " failure mode runs as it happens and with its fix. Delays per key stand in for large data."
                    + " Needs Linux and bubblewrap; all modes take about 5 minutes.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the outcomes are the same, and the times within a fifth",
            "1:they are not"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev kubernetes --seeds 5"})
public final class KubernetesCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "MODE",
            description =
                    "new-addresses, ready-too-early, returns-empty, probe-kills-loading, budget-allows-shard or"
                            + " sync-loop (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description = "The server, with its CLI in the same directory (default: redis-server).")
    private String server = "redis-server";

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withOption(RUNS, 1, "Number of runs on real servers")
                    .withOption(SEEDS, 5)
                    .withOption(AT_ONCE, 2);

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<FailureMode> modes = selectModes();
        ServerProgram program = ServerProgram.probe(server);
        PrintWriter out = spec.commandLine().getOut();
        int runCount = options.get(RUNS);
        out.printf(
                "%s runs on %s, %s at a time%n",
                modes.size() * runCount, program.release(), options.get(AT_ONCE));
        out.flush();
        List<Callable<Timeline>> tasks = new ArrayList<>();
        for (FailureMode mode : modes)
            for (int i = 0; i < runCount; i++) tasks.add(() -> runReal(mode, program, out));
        List<Timeline> real = ParallelTasks.run(options.get(AT_ONCE), tasks);
        List<ModeComparison> comparisons = new ArrayList<>();
        for (FailureMode mode : modes) {
            int first = comparisons.size() * runCount;
            List<Timeline> simulated =
                    LongStream.rangeClosed(options.seed(), options.seedRange().to())
                            .mapToObj(seed ->
                                    SimulatedPods.run(mode, program.emulatedVersion(), seed))
                            .toList();
            comparisons.add(
                    new ModeComparison(mode, real.subList(first, first + runCount), simulated));
        }
        print(comparisons, out);
        return comparisons.stream().allMatch(ModeComparison::agrees) ? 0 : 1;
    }

    private List<FailureMode> selectModes() {
        List<String> known = FailureModes.ALL.stream().map(FailureMode::name).distinct().toList();
        for (String name : names)
            if (!known.contains(name))
                throw CommandFailedException.usage(
                        "There is no failure mode '%s'. The modes are: %s."
                                .formatted(name, String.join(", ", known)));
        return FailureModes.ALL.stream()
                .filter(mode -> names.isEmpty() || names.contains(mode.name()))
                .toList();
    }

    private static Timeline runReal(FailureMode mode, ServerProgram program, PrintWriter out) {
        Timeline timeline =
                RealPods.run(
                        mode,
                        LocalSystem.findOnPath(program.program())
                                .orElse(Path.of(program.program())));
        out.printf(
                "%s: %s; %s until %s%n",
                mode.title(),
                mode.outcome().apply(timeline),
                ModeComparison.format(ModeComparison.medianMillis(mode, List.of(timeline))),
                mode.milestone());
        out.flush();
        return timeline;
    }

    private static void print(List<ModeComparison> comparisons, PrintWriter out) {
        var table =
                new Table("failure mode", "outcome", "time until", "real", "simulated", "error");
        for (ModeComparison comparison : comparisons) {
            table.addRow(
                    comparison.mode().title(),
                    comparison.describeOutcome(),
                    comparison.mode().milestone(),
                    ModeComparison.format(comparison.realMillis()),
                    ModeComparison.format(comparison.simulatedMillis()),
                    comparison.describeError());
            var json =
                    new JsonObject()
                            .put("name", comparison.mode().name())
                            .put("fixed", comparison.mode().isFixed())
                            .put("outcome", comparison.describeOutcome())
                            .put("agrees", comparison.agrees());
            comparison.realMillis().ifPresent(millis -> json.put("real_ms", Math.round(millis)));
            comparison
                    .simulatedMillis()
                    .ifPresent(millis -> json.put("simulated_ms", Math.round(millis)));
            JsonReport.add(out, "modes", json);
        }
        out.println();
        out.print(table);
        out.println();
        out.printf(
                "The same outcome, and a time within 20 %%: %s of %s.%n",
                comparisons.stream().filter(ModeComparison::agrees).count(), comparisons.size());
        out.flush();
    }
}
