package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// The faults of a [Nemesis] for callers that have chosen the nodes, and that end each fault with
/// another call: the test kit's typed methods, commands such as `hearsay kill`, and experiments.
///
/// A method does nothing to a node that is not in a state that it applies to. No method waits for
/// further steps, so all work in virtual time too.
public final class NodeControl {

    private final Testbed testbed;
    private final ProcessFaults processes;

    NodeControl(Testbed testbed, ProcessFaults processes) {
        this.testbed = testbed;
        this.processes = processes;
    }

    /// Returns the control of nodes that get no other faults. Otherwise use [Nemesis#control].
    public static NodeControl of(Testbed testbed) {
        return new NodeControl(testbed, new ProcessFaults(testbed));
    }

    public void kill(int port) {
        processes.crash(port);
    }

    public void start(int port) {
        processes.start(port);
    }

    /// Adds directives to the redis.conf that a node reads at its next start.
    public void reconfigure(int port, List<String> directives) {
        processes.reconfigure(port, directives);
    }

    /// Pauses a node until [#resume], even if an overlapping pause ends earlier.
    public void pause(int port) {
        processes.pause(port);
    }

    /// Ends all pauses of a node.
    public void resume(int port) {
        processes.resume(port);
    }

    /// Cuts each side off from the others. Clients, and nodes on no side, still reach all nodes. A
    /// node on several sides belongs to the first.
    ///
    /// @param isOneWay true to drop only what a side sends to the later ones
    public Effect partition(List<? extends Collection<Integer>> sides, boolean isOneWay) {
        var shape = isOneWay ? Partition.Shape.MUTE : Partition.Shape.ISOLATE;
        List<Effect> cuts = new ArrayList<>();
        var remaining = new TreeSet<Integer>();
        sides.forEach(remaining::addAll);
        for (var side : sides) {
            List<Integer> own = side.stream().filter(remaining::contains).toList();
            own.forEach(remaining::remove);
            if (own.isEmpty() || remaining.isEmpty()) continue;
            var cut =
                    new Cut(shape, own, List.copyOf(remaining), Partition.Clients.EVERYWHERE, true);
            cuts.add(testbed.network().orElseThrow().cut(cut));
        }
        return cuts.isEmpty() ? Effect.none("it has only one side") : Effect.all(cuts);
    }

    /// Gives the traffic of the targets a latency or a packet loss.
    ///
    /// @param isOneWay true for only what they send
    public Effect impair(Target target, LinkCondition condition, boolean isOneWay) {
        var network = testbed.network().orElseThrow();
        return isOneWay
                ? network.impairOutbound(target, condition)
                : network.impair(target, condition);
    }

    /// See [Processes#shutDown].
    public void shutDown(List<Integer> ports) {
        testbed.processes().shutDown(ports);
    }
}
