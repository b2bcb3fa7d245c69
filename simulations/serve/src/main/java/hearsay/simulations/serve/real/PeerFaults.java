package hearsay.simulations.serve.real;

import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.testkit.embedded.LinkConditions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The active faults between real servers, which are identified by their proxy ports. Thread-safe.
final class PeerFaults {
    private final LinkConditions conditions = new LinkConditions();
    private final Map<Object, Route> cuts = new ConcurrentHashMap<>();

    LinkConditions conditions() {
        return conditions;
    }

    /// Blocks a route until the returned action runs.
    Runnable cut(Route route) {
        var key = new Object();
        cuts.put(key, route);
        return () -> cuts.remove(key);
    }

    boolean isBlocked(int from, int to) {
        return cuts.values().stream().anyMatch(route -> route.includes(from, to));
    }

    /// Returns whether at least one direction is blocked.
    boolean isCut(int port, int otherPort) {
        return isBlocked(port, otherPort) || isBlocked(otherPort, port);
    }

    void endCuts() {
        cuts.clear();
    }
}
