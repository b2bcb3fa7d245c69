package hearsay.simulations.launcher.live;

import java.util.List;

/// Runs the launcher's commands as if a user had typed them.
public interface LauncherCommands {

    /// Runs a command and waits for it to finish.
    ///
    /// @param args the command and its arguments, such as `kill`, `7000`
    /// @return the command's output
    /// @throws hearsay.simulations.console.CommandFailedException if the command fails
    String run(List<String> args, MoveProgress progress);

    /// Returns the equivalent command line.
    String commandLine(List<String> args);
}
