package hearsay.simulations.experiment.worlds;

import hearsay.node.host.FreePorts;
import hearsay.simulations.console.Refusal;
import hearsay.simulations.program.NodeKind;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Ports for clusters that run at the same time, each in a row of its own, also those of other
/// experiments.
public final class PortRows {

    private static final int HIGHEST = 20_000;

    /// How far the search goes from a first port above that.
    private static final int ROOM = 1_000;

    private final int first;
    private final int end;
    private int next;

    public PortRows(int first) {
        this.first = first;
        end = Math.max(HIGHEST, first + ROOM);
        next = first;
    }

    /// The first of so many free ports in a row, whose buses are free as well. None is given twice.
    public int take(int count) {
        return take(count, port -> NodeKind.portsOf(port).stream().allMatch(FreePorts::take));
    }

    /// The same for nodes without cluster mode, which have no buses.
    public int takeWithoutBuses(int count) {
        return take(count, FreePorts::take);
    }

    private synchronized int take(int count, IntPredicate isFree) {
        while (next + count <= end) {
            int from = next;
            next += 10 * ((count + 9) / 10);
            if (IntStream.range(from, from + count).allMatch(isFree)) return from;
        }
        throw new Refusal(
                "There are no %s free ports in a row between %s and %s: choose another --port."
                        .formatted(count, first, end));
    }
}
