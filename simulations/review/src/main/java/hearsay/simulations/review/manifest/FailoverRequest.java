package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Login;

/// The command with which a preStop hook starts a failover.
public sealed interface FailoverRequest {

    record ToReplica() implements FailoverRequest {}

    record ToSentinel(String masterName, String port, Login login) implements FailoverRequest {}
}
