package hearsay.simulations.observer.status;

/// The place of a node in a replication stream. Of two nodes with the same ID, the one with the
/// greater offset has all writes of the other.
///
/// @param nanos the node was asked at this time or later
public record ReplicationPosition(String id, long offset, long nanos) {}
