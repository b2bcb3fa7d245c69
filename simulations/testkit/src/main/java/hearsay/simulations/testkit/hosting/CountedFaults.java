package hearsay.simulations.testkit.hosting;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/// The faults of a [NodeGroup] whose effect is known only later. Every group implements it.
public interface CountedFaults {

    /// The writes that a master accepts while they do not reach its replicas.
    interface WriteLoss {

        /// Crashes the master and waits until a replica has replaced it. Further calls do nothing.
        ///
        /// @throws IllegalStateException if the fault has been cancelled
        void failover();

        /// Lets the writes reach the replicas after all, unless the failover has happened.
        void cancel();

        /// Returns the number of writes that the new master lacks; 0 before the failover.
        long lost();

        /// Explains why [#lost] is 0.
        String whyNoneLost();
    }

    /// A fault that was given in the words of the scenario language.
    interface TextFault {

        /// Returns the fault on one line, without passwords.
        String text();

        /// Returns the ports of the nodes that it has hit.
        List<Integer> ports();

        /// Returns how many commands, messages, connections, file operations or nodes it has hit.
        long hits();

        /// Explains why [#hits] is 0.
        String whyNoHits();

        /// Ends the fault, unless it has ended or cannot be reverted.
        void end();
    }

    /// Injects a fault such as `clock-jump = all, by = 31s`.
    ///
    /// @throws IllegalArgumentException if it is invalid, or not possible in this group
    /// @throws IllegalStateException if the state of a node does not allow it
    TextFault inject(String line);

    void awaitHits(TextFault fault, long hits, Duration timeout);

    /// Like [NodeGroup#partition].
    ///
    /// @return the number of connections between running nodes that it has cut so far
    LongSupplier countedPartition(int[]... groups);

    /// Waits until a master's replicas have all its writes, and keeps later ones from them.
    ///
    /// @throws IllegalStateException unless the node is a running master with a running replica
    WriteLoss loseWrites(int masterPort);
}
