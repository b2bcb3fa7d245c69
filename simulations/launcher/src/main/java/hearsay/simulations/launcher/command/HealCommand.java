package hearsay.simulations.launcher.command;

import hearsay.simulations.console.JsonOption;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.testbed.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `hearsay heal`: ends all partitions, packet loss, delays and client faults.
@Command(
        name = "heal",
        mixinStandardHelpOptions = true,
        description = "Removes all partitions, packet loss, delays and client faults.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} heal"})
public final class HealCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            var testbed =
                    new ProcessTestbed(
                            cluster,
                            ProcessTestbed.Completion.AWAITED,
                            out,
                            warnings -> ClusterJson.warn(out, warnings));
            new Nemesis(testbed)
                    .inject(
                            new Fault.Heal(Fault.Heal.What.NETWORK),
                            new Target(true, testbed.ports(), List.of()),
                            new SplittableRandom());
        }
        out.flush();
        return 0;
    }
}
