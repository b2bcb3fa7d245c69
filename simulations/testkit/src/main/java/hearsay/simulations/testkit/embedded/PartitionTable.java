package hearsay.simulations.testkit.embedded;

import hearsay.simulations.faults.testbed.Route;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The active partitions between nodes, identified by port. Thread-safe.
final class PartitionTable {

    private final List<Route> cuts = new CopyOnWriteArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /// Blocks a route.
    ///
    /// @return an action that ends this cut and leaves others in place
    Runnable cut(Route route) {
        cuts.add(route);
        notifyListeners();
        return () -> {
            cuts.remove(route);
            notifyListeners();
        };
    }

    void heal() {
        cuts.clear();
        notifyListeners();
    }

    /// Returns whether at least one direction between two nodes is blocked.
    boolean isCut(int port, int otherPort) {
        return isBlocked(port, otherPort) || isBlocked(otherPort, port);
    }

    boolean isBlocked(int from, int to) {
        for (var route : cuts) if (route.includes(from, to)) return true;
        return false;
    }

    /// Registers a listener for partition changes, so that held traffic can be retried.
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    private void notifyListeners() {
        for (var listener : listeners) listener.run();
    }
}
