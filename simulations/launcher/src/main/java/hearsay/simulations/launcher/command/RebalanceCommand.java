package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.RebalancePlanner;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hearsay cluster rebalance`: gives every master its share of the slots.
@Command(
        name = "rebalance",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Moves as few slots as are needed for every master to have its share. Works with any Redis cluster.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the slots are balanced",
            "1:the rebalance was refused or interrupted",
            "2:usage error"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} cluster rebalance --use-empty-masters"})
public final class RebalanceCommand extends SlotMoveCommand {

    @Option(
            names = "--weight",
            paramLabel = "NODE=N",
            split = ",",
            description =
                    "A master's weight (default: 1). A master with weight 0 gives all its slots away.")
    private Map<String, Double> weights = new LinkedHashMap<>();

    @Option(
            names = "--use-empty-masters",
            description = "Also moves slots to masters that have none.")
    private boolean useEmptyMasters;

    @Option(
            names = "--threshold",
            paramLabel = "PERCENT",
            defaultValue = "2",
            description =
                    "Moves nothing if every master is this close to its share (default: ${DEFAULT-VALUE}).")
    private double thresholdPercent;

    @Override
    int execute(ClusterConnections connections) throws Exception {
        MergedTopology topology = connections.awaitConvergence();
        Map<String, Double> weightsById = new LinkedHashMap<>();
        weights.forEach((node, weight) -> weightsById.put(topology.resolve(node).id(), weight));
        List<SlotMove> moves =
                RebalancePlanner.of(topology, weightsById, useEmptyMasters, thresholdPercent);
        if (moves.isEmpty()) {
            out().println("Every master is within %s %% of its share.".formatted(thresholdPercent));
            return 0;
        }
        printPlan(moves, topology);
        if (!confirm("Move %s?".formatted(moves.size() == 1 ? "1 slot" : moves.size() + " slots")))
            return CommandFailedException.FAILED;
        return move(connections, topology, moves);
    }
}
