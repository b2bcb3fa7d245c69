package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.packets.NetworkPlanFormatter;
import hearsay.simulations.launcher.packets.PacketConditions;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Base class for commands that change link conditions in a cluster's dedicated network, for
/// traffic to and from the named nodes or for all traffic.
abstract class LinkConditionCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Parameters(
            index = "1..*",
            paramLabel = "NODE",
            arity = "0..*",
            description =
                    "The nodes whose traffic is affected, including client traffic; targets as for"
                            + " partition. With the word from, only traffic between the two sides (default: all"
                            + " traffic).")
    private List<String> nodes = List.of();

    @Option(names = "--one-way", description = "Affects only packets that the first nodes send.")
    private boolean oneWay;

    /// @throws IllegalArgumentException if the user's value is invalid
    abstract LinkCondition condition();

    @Override
    public final Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        validate();
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            StateFile state = cluster.state();
            if (PrivateNetwork.of(cluster.directory()).isEmpty())
                throw new CommandFailedException(
                        """
                        This cluster shares the machine's network, so its packets cannot be dropped or delayed.
                        Launch one with its own network: %s up --own-network\
                        """
                                .formatted(ProgramName.NAME));
            var testbed =
                    ProcessTestbed.silent(cluster, ProcessTestbed.Completion.AWAITED, _ -> {});
            for (Target target : targets(state, testbed.ports()))
                NodeControl.of(testbed)
                        .impair(target, condition(), oneWay && !target.isEverywhere());
            List<String> sentences =
                    NetworkPlanFormatter.describe(
                            PrivateNetwork.of(cluster.directory()).orElseThrow().plan());
            for (String sentence : sentences) out.println(sentence);
            JsonReport.put(out, "network", sentences);
            out.println(
                    sentences.isEmpty()
                            ? "No packets are dropped or delayed."
                            : "Undo it: " + ProgramName.NAME + " heal" + cluster.dirOption());
        }
        out.flush();
        return 0;
    }

    private void validate() {
        try {
            PacketConditions.NONE.with(condition());
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private List<Target> targets(StateFile state, List<Integer> allPorts) {
        if (nodes.isEmpty()) return List.of(new Target(true, allPorts, List.of()));
        var sides = new NodeSelector(cluster.overview(state)).resolveSides(nodes);
        if (sides.size() == 1) return List.of(Target.of(List.copyOf(sides.getFirst())));
        List<Target> links = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++)
            for (var other : sides.subList(i + 1, sides.size()))
                links.add(new Target(false, List.copyOf(sides.get(i)), List.copyOf(other)));
        return links;
    }
}
