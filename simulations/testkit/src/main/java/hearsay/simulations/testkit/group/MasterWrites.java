package hearsay.simulations.testkit.group;

/// The writes of a master from some moment on, with their replication offsets. A transaction or
/// script is one write.
interface MasterWrites {
    /// Waits until the writes so far have been recorded. The master must be responsive.
    default void catchUp() {}

    /// Returns the number of writes that a replica with this offset lacks.
    long countAfter(long replicaOffset);

    void stop();
}
