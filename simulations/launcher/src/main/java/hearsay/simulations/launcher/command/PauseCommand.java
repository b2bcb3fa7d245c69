package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

/// `hearsay pause`: freezes nodes, like a long stop-the-world pause.
@Command(
        name = "pause",
        mixinStandardHelpOptions = true,
        description =
                "Pauses nodes (SIGSTOP): their connections stay open, but no data passes. Nodes"
                        + " in the same JVM are paused with them.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} pause master of slot 0"})
public final class PauseCommand extends NodeTargetCommand {

    @Override
    void execute(List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out) {
        for (TargetProcess target : targets) {
            target.requireRunning();
            if (target.selected().condition() == Condition.PAUSED) {
                out.println("Already paused: " + target.describe());
                continue;
            }
            NodeControl.of(testbed()).pause(target.port());
            out.println("Paused " + target.describe());
        }
    }

    @Override
    ProcessCondition resultingCondition() {
        return ProcessCondition.PAUSED;
    }
}
