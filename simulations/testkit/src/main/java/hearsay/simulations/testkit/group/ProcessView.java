package hearsay.simulations.testkit.group;

/// A snapshot of a process's view of itself and its peers after its most recent event.
public sealed interface ProcessView permits MemberView, ServerView, SentinelView {

    /// Returns whether the process considers itself a master.
    boolean isMaster();

    /// Returns whether the process is a replica that has synchronized and is still connected to its
    /// master.
    boolean isInSync();

    /// Returns the replication offset.
    long offset();

    /// Returns the number of clients waiting for a key, a replica or a message.
    int blockedClients();
}
