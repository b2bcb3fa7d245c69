package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

/// `hearsay resume`: resumes paused nodes.
@Command(
        name = "resume",
        mixinStandardHelpOptions = true,
        description = "Resumes paused nodes (SIGCONT), and the others in the same JVM.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} resume 7000"})
public final class ResumeCommand extends NodeTargetCommand {

    @Override
    void execute(List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out) {
        for (TargetProcess target : targets) {
            target.requireRunning();
            if (target.selected().condition() != Condition.PAUSED) {
                out.println("Was not paused: " + target.describe());
                continue;
            }
            out.println("Resumed " + target.describe());
            NodeControl.of(testbed()).resume(target.port());
        }
    }
}
