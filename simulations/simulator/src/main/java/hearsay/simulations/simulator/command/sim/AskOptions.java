package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.ask.CommandConsole;
import hearsay.simulations.simulator.run.ask.PastConsole;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that ask a node at a moment of a run.
final class AskOptions {
    @Option(
            names = "--ask",
            paramLabel = "COMMAND",
            description =
                    "Prints a node's reply to this command at the time --at, in place of the answer.")
    private Optional<String> line = Optional.empty();

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description =
                    "The node that gets --ask (default: the first that runs). Redirects are followed.")
    private Optional<String> node = Optional.empty();

    boolean isRequested() {
        return line.isPresent();
    }

    void check(boolean hasMoment, CommandSpec spec) {
        if (node.isPresent() && line.isEmpty())
            throw new ParameterException(spec.commandLine(), "--node requires --ask.");
        if (line.isEmpty()) return;
        if (!hasMoment)
            throw new ParameterException(
                    spec.commandLine(), "--ask requires --at, as in --at 12.5 --ask INFO");
        CommandOptions.refuse(
                spec,
                "--ask",
                "--fault",
                "--seeds",
                "--save",
                "--out",
                "--shrink",
                "--report",
                "--watch",
                "--limit");
    }

    /// Returns 0 if a node has replied, even with an error, and otherwise the code of an undecided
    /// run.
    int run(
            Scenario scenario,
            long seed,
            Duration at,
            CommandLineBuilder command,
            CommandSpec spec) {
        PastConsole.Result result;
        try {
            result = PastConsole.ask(scenario, seed, at, node, line.orElseThrow());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--ask: " + e.getMessage());
        }
        PrintWriter out = spec.commandLine().getOut();
        for (CommandConsole.Step step : result.route().steps()) {
            out.println(step.port() + (step.isAsking() ? ", after ASKING:" : ":"));
            out.print(step.text().indent(2));
        }
        result.fault()
                .ifPresent(fault ->
                        out.println(
                                "Asking does not change the run. To see what follows from this command: "
                                        + command.branchCommand(
                                                seed,
                                                List.of(new BranchPoint(at, List.of(fault))))));
        JsonReport.putAll(out, result.toJson().members());
        out.flush();
        return (result.route().steps().getLast().reply().isPresent()
                        ? Outcome.PASSED
                        : Outcome.UNDECIDED)
                .exitCode();
    }
}
