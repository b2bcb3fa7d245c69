/// Assigns members to machines and zones, from a places file or from their addresses.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.deployment.places;
