package hearsay.simulations.testkit.hosting;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The nodes of a Redis Cluster.
public interface ClusterGroup extends NodeGroup {

    /// A fault on cluster bus messages, active until it is ended.
    interface BusFault {

        /// Returns the number of messages matched so far.
        int caught();

        void awaitCaught(int count, Duration timeout);

        void end();
    }

    /// An atomic slot migration, which starts when it is first held or finished.
    interface AtomicMove {

        /// Lets the migration run until it reaches a state, and holds it there.
        void holdIn(String state);

        /// Returns the state in which the migration is on a node, or "" if the node knows none.
        String stateOn(int port);

        /// Lets the migration run to its end, and returns the reason for a failure, or "".
        String finish();

        void cancel();
    }

    /// Returns the 40-character ID of a node.
    String id(int port);

    /// Starts dropping or delaying bus messages.
    ///
    /// @param from the senders' ports, or null for all
    /// @param to the receivers' ports, or null for all
    /// @param type the code of the bus message type
    /// @param delayNanos the delay, or a negative value to drop the messages
    /// @param maxMatches the maximum number of messages to affect
    BusFault begin(
            int @Nullable [] from, int @Nullable [] to, int type, long delayNanos, int maxMatches);

    /// Performs a manual failover.
    ///
    /// @return the port of the new master
    int failover(int slot);

    /// Performs a manual failover to the given running replica.
    void promote(int replicaPort);

    /// Records that a test is changing slot ownership.
    void disturb();

    /// Moves keys from one node to another with MIGRATE. Missing keys are ignored.
    void moveKeys(int from, int to, String... keys);

    /// Returns whether the nodes' version has atomic slot migration.
    boolean hasAtomicMigration();

    /// Prepares the atomic migration of slots that have one owner.
    AtomicMove prepareAtomicMove(int firstSlot, int lastSlot, int to);

    void awaitOwner(int slot, int port);

    void awaitDown(int port, Duration timeout);
}
