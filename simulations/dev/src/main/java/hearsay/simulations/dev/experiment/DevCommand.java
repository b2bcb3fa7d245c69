package hearsay.simulations.dev.experiment;

import hearsay.node.log.LibraryLog;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.dev.benchmark.MeasureCommand;
import hearsay.simulations.dev.experiment.compare.CompareCommand;
import hearsay.simulations.dev.experiment.histories.HistoriesCommand;
import hearsay.simulations.dev.experiment.pods.KubernetesCommand;
import hearsay.simulations.dev.experiment.reviewcheck.ReviewExperimentCommand;
import hearsay.simulations.launcher.command.CommandLines;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/// `hearsay dev`: the project's own benchmarks, and its comparisons with real servers. The
/// `hearsay` script of a checkout runs this class in place of the launcher.
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Benchmarks Hearsay, and checks its accuracy against real servers.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev compare failovers"},
        subcommands = {
            MigrationExperimentCommand.class,
            RecoveryCommand.class,
            GossipCostCommand.class,
            GossipPropagationCommand.class,
            CompareCommand.class,
            HistoriesCommand.class,
            MeasureCommand.class,
            ReviewExperimentCommand.class,
            KubernetesCommand.class
        })
public final class DevCommand {

    /// @param arguments the whole command line, starting with `dev`
    public static void main(String[] arguments) {
        int exitCode = CommandFailedException.INTERNAL_ERROR;
        try {
            LibraryLog.begin();
            exitCode = commandLine().execute(arguments);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        } finally {
            // After an uncaught error the JVM would exit with 1, which means "a difference".
            System.exit(exitCode);
        }
    }

    /// Returns a `hearsay` command line that has only `dev`.
    public static CommandLine commandLine() {
        var root = new CommandLine(CommandSpec.create().name(ProgramName.NAME));
        return CommandLines.configure(root.addSubcommand(DevCommand.class));
    }
}
