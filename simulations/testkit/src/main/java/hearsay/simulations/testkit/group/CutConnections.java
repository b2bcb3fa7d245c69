package hearsay.simulations.testkit.group;

import hearsay.simulations.faults.testbed.Route;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Counts the connections that each partition cuts. Thread-safe.
///
/// A connection counts whether or not it carries traffic meanwhile, so that the count does not
/// depend on when the nodes send their heartbeats. It does not count while an older partition
/// already cuts it.
final class CutConnections {

    private record Path(int from, int to) {}

    private final List<GroupNode> nodes;
    private final List<Cut> activeCuts = new ArrayList<>();

    CutConnections(List<GroupNode> nodes) {
        this.nodes = nodes;
    }

    synchronized Cut add(Route route) {
        var cut = new Cut(route);
        activeCuts.add(cut);
        update();
        return cut;
    }

    synchronized void endAll() {
        update();
        activeCuts.clear();
    }

    /// Credits the current connections to the partitions. Call it before a connection can vanish.
    synchronized void update() {
        if (activeCuts.isEmpty()) return;
        for (var from : nodes)
            for (var to : nodes)
                if (from.port() != to.port() && (connectsTo(from, to) || connectsTo(to, from)))
                    credit(from.port(), to.port());
    }

    private void credit(int from, int to) {
        activeCuts.stream()
                .filter(cut -> cut.route.includes(from, to))
                .findFirst()
                .ifPresent(cut -> cut.paths.add(new Path(Math.min(from, to), Math.max(from, to))));
    }

    /// Cluster nodes and Sentinels connect to every node, and other servers only to their master.
    private static boolean connectsTo(GroupNode from, GroupNode to) {
        if (!from.isUp() || !to.isUp()) return false;
        return !(from.view() instanceof ServerView server) || server.masterPort() == to.port();
    }

    /// One partition.
    final class Cut {

        private final Route route;
        private final Set<Path> paths = new LinkedHashSet<>();

        private Cut(Route route) {
            this.route = route;
        }

        long count() {
            synchronized (CutConnections.this) {
                if (activeCuts.contains(this)) update();
                return paths.size();
            }
        }

        void end() {
            synchronized (CutConnections.this) {
                update();
                activeCuts.remove(this);
                update();
            }
        }
    }
}
