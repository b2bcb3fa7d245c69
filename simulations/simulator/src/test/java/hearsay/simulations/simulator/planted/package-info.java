/// Bugs planted in the protocol, each with a scenario that exposes it, to prove that the invariants
/// detect them.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.planted;
