/// The configuration of a reviewed deployment: which directives the review understands, what the
/// server's own parser makes of them, and which combinations defeat replication or a failover.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.deployment.config;
