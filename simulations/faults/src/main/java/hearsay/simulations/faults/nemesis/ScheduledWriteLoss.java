package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.List;
import java.util.Optional;

/// [Fault.LoseWrites] in a scenario. When it ends, the master crashes, and the group replaces it by
/// itself.
final class ScheduledWriteLoss {
    private final Testbed testbed;
    private final int master;
    private final List<Integer> replicas;
    private boolean hasCrashedAhead;

    ScheduledWriteLoss(Testbed testbed, int master) {
        this.testbed = testbed;
        this.master = master;
        replicas =
                testbed.roles().snapshot().stream()
                        .filter(node -> node.master().equals(Optional.of(master)))
                        .map(LiveTargetResolver.Node::port)
                        .toList();
    }

    Effect begin(NetworkFaults network, ProcessFaults processes, Steps steps) {
        if (replicas.isEmpty()) return Effect.none(master + " is not a master with a replica");
        var links = new Target(false, List.of(master), replicas);
        Effect hold = network.hold(links, steps);
        Runnable crash =
                () -> {
                    hasCrashedAhead =
                            replicas.stream()
                                    .allMatch(replica -> offsetOf(replica) < offsetOf(master));
                    // The network would otherwise deliver the writes that it holds.
                    network.reset(links, steps);
                    processes.crash(master);
                    hold.undo().run();
                };
        return new Effect(
                crash,
                hold.undo(),
                () -> hasCrashedAhead ? 1 : 0,
                () -> "the master got no write, or the fault has no 'for' that ends it in time");
    }

    private long offsetOf(int port) {
        return testbed.roles().find(port).orElseThrow().offset();
    }
}
