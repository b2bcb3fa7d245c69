package hearsay.simulations.clients.load;

import java.io.IOException;
import java.util.List;

/// A running workload. It never waits for the driver: its owner calls [#tick] a few times a second.
public interface Load {

    /// The number of successes in a row that show that a client works.
    int STREAK = 4;

    enum Phase {
        /// Before the faults.
        WARM_UP,
        /// Just before the faults: no new work, so that none is cut off at a random point.
        DRAIN,
        /// From the first fault until the servers are ready.
        FAULT,
        RECOVERY
    }

    /// @param master the master of slot 0; valid except in [Phase#FAULT]
    void tick(Phase phase, int master) throws IOException;

    /// Returns whether the client has shown that it works, with nothing from before this time.
    boolean worksSince(long time);

    /// Returns whether no work is in progress.
    boolean isDrained();

    /// Returns whether the library has told the application that it will not recover.
    default boolean hasGivenUp() {
        return false;
    }

    default List<Item> items() {
        return List.of();
    }
}
