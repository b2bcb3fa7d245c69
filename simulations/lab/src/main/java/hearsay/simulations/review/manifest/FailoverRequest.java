package hearsay.simulations.review.manifest;

/// The command with which a preStop hook starts a failover.
public sealed interface FailoverRequest {

    record ToReplica() implements FailoverRequest {}

    record ToSentinel(String masterName) implements FailoverRequest {}
}
