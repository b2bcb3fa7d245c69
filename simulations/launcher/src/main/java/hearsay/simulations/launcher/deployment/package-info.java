/// The model of a user's real deployment: members, health, settings and places. Every input format
/// is parsed into it.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.deployment;
