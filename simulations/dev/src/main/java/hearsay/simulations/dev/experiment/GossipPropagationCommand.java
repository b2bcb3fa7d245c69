package hearsay.simulations.dev.experiment;

import hearsay.simulations.simulator.answer.ReferenceValue;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import picocli.CommandLine.Command;

/// `hearsay dev late-news`: measures how long a small change takes to propagate through a large
/// cluster.
@Command(
        name = "late-news",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Measures how long it takes until all nodes know of a change.",
        description = {
            "Moves a replica to another master with CLUSTER REPLICATE, five times. This change is not broadcast: each"
                    + " node learns of it from the replica's next heartbeat.",
            "",
            "Failures, elections and moved slots are broadcast, and known within milliseconds.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev late-news --nodes 6,30"})
final class GossipPropagationCommand extends ClusterSizeCommand {

    private static final String PLOT_TITLE = "seconds until the change is known";

    @Override
    String question() {
        return "A replica follows another master: how long until the other nodes know it?";
    }

    @Override
    List<Column> columns() {
        return List.of(
                new Column("half know it after, s", 1, PLOT_TITLE, "to half of the nodes", ""),
                new Column("all know it after, s", 1, PLOT_TITLE, "to all", ""),
                new Column("at worst, s", 1, PLOT_TITLE, "to all, at worst", ""),
                new Column(
                        "by the specification",
                        1,
                        PLOT_TITLE,
                        "to all, by the specification",
                        ReferenceValue.SPECIFICATION_URL));
    }

    /// According to the specification, each node pings every other node within half the node
    /// timeout.
    @Override
    List<Double> measure(WorldPlan plan, long seed) {
        var propagation = GossipPropagation.of(plan, seed);
        return List.of(
                propagation.medianNanosToHalf() / 1e9,
                propagation.medianNanosToAll() / 1e9,
                propagation.maxNanosToAll() / 1e9,
                plan.nodeTimeout().toMillis() / 2e3);
    }
}
