package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds the nodes that keep a rolling restart from going on. Nodes that were down at its start do
/// not.
final class GroupHealth {

    private final Testbed testbed;
    private final Steps steps;
    private final List<Integer> watched;
    private final long masterCount;

    GroupHealth(Testbed testbed, Steps steps) {
        this.testbed = testbed;
        this.steps = steps;
        watched =
                testbed.ports().stream()
                        .filter(port ->
                                !testbed.roles().isSentinel(port) && testbed.processes().isUp(port))
                        .toList();
        masterCount =
                testbed.roles().snapshot().stream()
                        .filter(node -> node.role() == TargetSelector.Role.MASTER)
                        .count();
    }

    /// @param restarted the nodes of the last step
    void findUnhealthy(List<Integer> restarted, Consumer<List<Integer>> then) {
        // Under Sentinels, a replaced master starts as a master, until they demote it.
        List<Integer> masters =
                testbed.roles().snapshot().stream()
                        .filter(node -> node.role() == TargetSelector.Role.MASTER && node.isUp())
                        .map(LiveTargetResolver.Node::port)
                        .toList();
        if (masters.size() > masterCount && !Collections.disjoint(masters, restarted))
            then.accept(restarted.stream().filter(masters::contains).toList());
        else if (testbed.machines().isPresent())
            then.accept(
                    watched.stream()
                            .filter(port -> !testbed.machines().get().isHealthy(port))
                            .toList());
        else ask(0, then);
    }

    /// Asks one node after the other, and stops at the first that is not healthy.
    private void ask(int index, Consumer<List<Integer>> then) {
        if (index == watched.size()) {
            then.accept(List.of());
            return;
        }
        int port = watched.get(index);
        Runnable onUnhealthy = () -> then.accept(List.of(port));
        Runnable next = () -> ask(index + 1, then);
        Runnable askCluster = () -> check(port, List.of("CLUSTER", "INFO"), next, onUnhealthy);
        if (!testbed.processes().isUp(port) || testbed.processes().isPaused(port))
            onUnhealthy.run();
        else
            check(
                    port,
                    List.of("INFO"),
                    testbed.topology() == Topology.Kind.CLUSTER ? askCluster : next,
                    onUnhealthy);
    }

    private void check(int port, List<String> command, Runnable onHealthy, Runnable onUnhealthy) {
        var session = testbed.operator().open();
        Consumer<Runnable> finish =
                next ->
                        steps.resume(() -> {
                            session.close();
                            next.run();
                        });
        session.send(
                port,
                SlotMigration.encode(command),
                reply -> finish.accept(isHealthy(reply) ? onHealthy : onUnhealthy),
                _ -> finish.accept(onUnhealthy));
    }

    private static boolean isHealthy(Reply reply) {
        return !(reply instanceof Reply.Failure)
                && Stream.of("loading:1", "master_link_status:down", "cluster_state:fail")
                        .noneMatch(reply.text()::contains);
    }
}
