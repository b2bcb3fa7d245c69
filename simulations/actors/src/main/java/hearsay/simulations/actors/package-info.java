/// Spawns nodes, clusters and Sentinel groups in the user's own `ActorTestKit`.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.actors;
