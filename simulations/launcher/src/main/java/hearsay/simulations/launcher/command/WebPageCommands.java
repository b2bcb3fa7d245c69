package hearsay.simulations.launcher.command;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.live.LauncherCommands;
import hearsay.simulations.launcher.live.MoveProgress;
import java.util.List;

/// Runs the web page's actions through the same commands as the command line.
final class WebPageCommands implements LauncherCommands {

    private final ClusterCommandRunner commands;
    private final String dirOption;

    /// @param runner the command runner, which locates the cluster as the user specified it, so
    ///   that suggested commands do the same
    /// @param dirOption the option that identifies the cluster; see
    ///   [ClusterDirectoryOption#dirOption]
    WebPageCommands(ClusterCommandRunner runner, String dirOption) {
        commands = runner;
        this.dirOption = dirOption;
    }

    @Override
    public String run(List<String> args, MoveProgress progress) {
        return commands.run(args, progress);
    }

    @Override
    public String commandLine(List<String> args) {
        List<String> words = args.stream().map(ShellQuoting::quote).toList();
        return ProgramName.NAME + " " + String.join(" ", words) + dirOption;
    }
}
