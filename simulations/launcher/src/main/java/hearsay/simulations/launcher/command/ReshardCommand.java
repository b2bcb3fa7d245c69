package hearsay.simulations.launcher.command;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.ReshardPlanner;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hearsay cluster reshard`: moves slots and their keys from one or more masters to another.
@Command(
        name = "reshard",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Moves slots with their keys to another master, while the cluster serves. Works with any Redis"
                    + " cluster. NODE is a target, as for kill: 7000, 10.0.0.1:6379, 'master of slot 0'.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all slots were moved, or are held",
            "1:the reshard was refused and moved no slot, or was interrupted and listed the half-moved slots",
            "2:usage error"
        },
        footer = {
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} cluster reshard --from 7000 --to 7001 --slots 100"
        })
public final class ReshardCommand extends SlotMoveCommand {

    @Option(
            names = "--from",
            paramLabel = "NODE",
            split = ",",
            description =
                    "The source masters, which contribute in proportion to their slots (default: all but --to).")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "The master that receives the slots.")
    private String to = "";

    @Option(names = "--slots", paramLabel = "N", description = "The number of slots to move.")
    private Optional<Integer> slotCount = Optional.empty();

    @Option(
            names = "--slot",
            paramLabel = "N|N-N",
            split = ",",
            description = "The slots to move, instead of --slots.")
    private List<String> slotRanges = new ArrayList<>();

    @Option(
            names = "--hold",
            description =
                    "Stops halfway: opens the slots and moves half of their keys, so that clients get ASK.")
    private boolean holds;

    @Option(names = "--finish", description = "Completes the migration of all open slots.")
    private boolean finishes;

    @Option(
            names = "--roll-back",
            description =
                    "Returns all open slots to their sources, with all their keys, or resumes an interrupted rollback.")
    private boolean rollsBack;

    @Override
    void checkOptions() {
        if (finishes && rollsBack)
            throw CommandFailedException.usage("Choose one of --finish and --roll-back.");
        if (finishes || rollsBack) {
            String option = finishes ? "--finish" : "--roll-back";
            refuseOptions(option, "--from", "--to", "--slots", "--slot", "--hold");
            requireKeyByKey(option);
        } else if (to.isEmpty()) {
            throw CommandFailedException.usage("Missing required option: '--to=NODE'");
        }
        if (holds) requireKeyByKey("--hold");
    }

    @Override
    int execute(ClusterConnections connections) throws Exception {
        var held = new HeldMigrationActions(this, connections);
        if (finishes) return held.finish();
        if (rollsBack) return new Rollback(this, connections).run();
        if (slotCount.isPresent() != slotRanges.isEmpty())
            throw CommandFailedException.usage("Use either --slots (how many) or --slot (which).");
        MergedTopology topology = connections.awaitConvergence();
        List<SlotMove> moves = planMoves(topology);
        printPlan(moves, topology);
        if (!confirm(
                (holds ? "Move %s halfway?" : "Move %s?")
                        .formatted(moves.size() == 1 ? "1 slot" : moves.size() + " slots")))
            return CommandFailedException.FAILED;
        return holds ? held.hold(topology, moves) : move(connections, topology, moves);
    }

    private List<SlotMove> planMoves(MergedTopology topology) {
        List<ClusterNodesLine> sources =
                from.isEmpty() || from.equals(List.of("all"))
                        ? List.of()
                        : topology.resolveAll(from);
        ClusterNodesLine target = topology.resolve(to);
        return slotCount
                .map(count -> ReshardPlanner.byCount(topology, sources, target, count))
                .orElseGet(
                        () -> ReshardPlanner.bySlots(topology, sources, target, parseSlotRanges()));
    }

    private SlotSet parseSlotRanges() {
        SlotSet set = SlotSet.EMPTY;
        for (String range : slotRanges) {
            String[] bounds = range.split("-", -1);
            int first = parseSlot(range, bounds[0]);
            int last = parseSlot(range, bounds[bounds.length - 1]);
            if (bounds.length > 2 || first > last)
                throw new CommandFailedException("'" + range + "' is not a range of slots.");
            set = set.withRange(first, last);
        }
        return set;
    }

    private static int parseSlot(String range, String number) {
        if (!number.matches("[0-9]{1,5}") || !Slot.isValid(Integer.parseInt(number)))
            throw new CommandFailedException(
                    "'%s' is not a slot or a range of slots from 0 to 16383.".formatted(range));
        return Integer.parseInt(number);
    }
}
