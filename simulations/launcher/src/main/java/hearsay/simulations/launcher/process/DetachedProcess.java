package hearsay.simulations.launcher.process;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Starts a process that outlives the launcher, and that runs only after it has been recorded.
///
/// A pid is known only once its process exists, so a launcher that is killed before it has written
/// the pid would leave a process that no command can find. The process therefore begins as a shell
/// that waits for a line from the launcher. If the launcher dies first, the pipe closes and the
/// shell exits. Otherwise the shell replaces itself with the program, which keeps its pid and its
/// start time.
final class DetachedProcess {

    private static final List<String> GATE =
            List.of("/bin/sh", "-c", "read -r line && exec \"$@\" </dev/null", "hearsay");

    private DetachedProcess() {}

    /// @param builder the program, with its directory and its output
    /// @param recorder stores the process where later commands look for it; if it throws, the
    ///   program does not run
    static Process start(ProcessBuilder builder, Consumer<ProcessHandle> recorder)
            throws IOException {
        List<String> command = new ArrayList<>(ProcessDirectory.DETACH_PREFIX);
        command.addAll(GATE);
        command.addAll(builder.command());
        Process process = builder.command(command).start();
        try (OutputStream gate = process.getOutputStream()) {
            recorder.accept(process.toHandle());
            gate.write('\n');
        }
        return process;
    }
}
