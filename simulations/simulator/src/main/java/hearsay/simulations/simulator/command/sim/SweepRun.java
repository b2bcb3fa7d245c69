package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.SweepReport;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// Runs a sweep for `sim` or `run`, and prints and writes its report.
///
/// @param commandOf returns the command that shows the run of a variant with a seed
public record SweepRun(
        List<Variant> variants,
        BiFunction<Variant, Long, String> commandOf,
        boolean showAll,
        CommandSpec spec) {

    /// Returns the exit code.
    public int run(
            TerminalRunner runner,
            TerminalRunner.Sequel sequel,
            Optional<Path> directory,
            ReportOption page)
            throws IOException, InterruptedException {
        if (directory.isPresent()) {
            Optional<String> conflict = OutputDirectory.findSummaryConflict(directory.get());
            if (conflict.isPresent()) throw CommandFailedException.usage(conflict.get());
        }
        Results results =
                runner.run(
                        variants,
                        /* isChoice= */ true,
                        sequel,
                        finished -> report(finished, directory));
        page.write(new SweepReport(results, commandOf, command()), spec.commandLine().getOut());
        return results.verdict().exitCode();
    }

    private void report(Results results, Optional<Path> directory) throws IOException {
        var report = new SweepReport(results, commandOf, command());
        PrintWriter out = spec.commandLine().getOut();
        String servers =
                WorldPlan.describeServers(
                        variants.stream()
                                .filter(Variant::isInVirtualTime)
                                .map(variant -> variant.scenario().world())
                                .toList());
        report.text(showAll)
                .origin(
                        "%s, seeds %s at %s%s"
                                .formatted(
                                        report.title(),
                                        variants.getFirst().seeds(),
                                        describeSize(results),
                                        servers.isEmpty() ? "" : ", on " + servers))
                .footer(report.describeWorstRun())
                .print(out);
        JsonReport.putAll(out, report.toJson().members());
        if (directory.isPresent()) {
            new OutputDirectory(directory.get()).write(report);
            out.println("written to " + directory.get());
        }
        out.flush();
    }

    private String describeSize(Results results) {
        String noun = results.first().variant().eachCase().isEmpty() ? "setting" : "case";
        return variants.size() == 1
                ? "one " + noun
                : "each of %s %ss".formatted(variants.size(), noun);
    }

    private String command() {
        String program = spec.parent() == null ? spec.name() : ProgramName.NAME;
        return spec.root().commandLine().getParseResult().originalArgs().stream()
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" ", program + " ", ""));
    }
}
