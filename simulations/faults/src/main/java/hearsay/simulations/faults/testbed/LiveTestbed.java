package hearsay.simulations.faults.testbed;

/// A testbed into which a test or a command injects faults, and waits until they are in force. The
/// methods of this interface block, and throw an unchecked exception after a timeout.
public interface LiveTestbed extends Testbed {

    void sleep(long nanos) throws InterruptedException;

    /// Waits until all cluster nodes that can reach a replica know its master. Otherwise they
    /// ignore its failover.
    void awaitKnownAsReplica(int port) throws InterruptedException;

    /// Waits until all cluster nodes that can reach a node know that it serves a slot.
    void awaitOwner(int slot, int port) throws InterruptedException;

    /// Waits until everybody knows that an ordered failover has replaced the master of a slot.
    ///
    /// @return the new master
    int awaitFailover(int slot, int oldMaster) throws InterruptedException;

    /// See [Fault.LoseWrites]. Needs [Capability#LOST_WRITES].
    default Effect loseWrites(int master) {
        throw new IllegalStateException(runtime() + " cannot lose writes");
    }

    /// Ends the network and client faults that earlier commands have left, which no nemesis knows.
    default void healInheritedFaults() throws InterruptedException {}
}
