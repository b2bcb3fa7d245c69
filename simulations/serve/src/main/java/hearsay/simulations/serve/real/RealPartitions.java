package hearsay.simulations.serve.real;

import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.launcher.command.ProcessTestbed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The partitions between the JVMs of a group, which the launcher applies. Thread-safe.
final class RealPartitions {
    private record ActiveCut(Route route, Runnable undo) {}

    private final RealServers servers;
    private final ProcessTestbed launched;
    private final List<ActiveCut> cuts = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    RealPartitions(RealServers servers) {
        this.servers = servers;
        launched = servers.cluster().testbed(ProcessTestbed.Completion.AWAITED, warnings::addAll);
    }

    /// Blocks a route between proxy ports, until the returned action runs.
    synchronized Runnable cut(Route route) {
        var ports = servers.ports();
        Route direct = (from, to) -> route.includes(ports.toProxy(from), ports.toProxy(to));
        var cut = new ActiveCut(route, launched.cut(direct).undo());
        cuts.add(cut);
        checkApplied();
        return () -> end(cut);
    }

    private synchronized void end(ActiveCut cut) {
        if (!cuts.remove(cut)) return;
        cut.undo.run();
        checkApplied();
    }

    /// A node that is down or paused gets the change later, but a running one must have it now.
    private void checkApplied() {
        List<String> failures = warnings.stream().filter(this::isAboutRunningNode).toList();
        warnings.clear();
        if (!failures.isEmpty())
            throw new IllegalStateException(
                    "Cannot change the partitions: " + String.join(" ", failures));
    }

    private boolean isAboutRunningNode(String warning) {
        int serverPort = Integer.parseInt(warning.split(" ", 2)[0]);
        return servers.node(servers.ports().toProxy(serverPort)).isResponsive();
    }

    boolean isCut(int port, int otherPort) {
        return cuts.stream()
                .map(ActiveCut::route)
                .anyMatch(route ->
                        route.includes(port, otherPort) || route.includes(otherPort, port));
    }

    void heal() {
        cuts.forEach(this::end);
    }
}
