package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

/// `hearsay kill`: kills nodes without warning, like a power failure.
@Command(
        name = "kill",
        aliases = "crash",
        mixinStandardHelpOptions = true,
        description =
                "Kills nodes immediately (SIGKILL): they save nothing and notify no other node."
                        + " Nodes in the same JVM are killed with them.",
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} kill master of slot 0",
            "  ${ROOT-COMMAND-NAME} kill 7001 7004"
        })
public final class KillCommand extends NodeTargetCommand {

    @Override
    void execute(List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out) {
        targets.forEach(TargetProcess::requireRunning);
        var testbed = testbed();
        for (TargetProcess target : targets) NodeControl.of(testbed).kill(target.port());
        for (TargetProcess target : targets) {
            testbed.awaitKilled(target.port());
            out.println("Killed " + target.describe());
        }
    }

    @Override
    ProcessCondition resultingCondition() {
        return ProcessCondition.DOWN;
    }
}
