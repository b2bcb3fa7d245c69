/// Planning of slot moves and diagnosis of open slots, as pure functions of what the nodes of a
/// cluster report.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.reshard;
