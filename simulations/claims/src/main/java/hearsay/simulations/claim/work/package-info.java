/// Client workloads for individual claims that the simulator's standard workloads do not cover.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claim.work;
