package hearsay.simulations;

import hearsay.simulations.dev.experiment.DevCommand;
import hearsay.simulations.launcher.command.CommandLines;
import picocli.CommandLine;

/// The commands that the `hearsay` script of a checkout offers: those of a release, and `dev`.
public final class AllCommands {

    private AllCommands() {}

    public static CommandLine commandLine() {
        return CommandLines.configure(Launcher.commandLine().addSubcommand(DevCommand.class));
    }
}
