/// The released entry point for tests that have the simulator on their class path.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.campaign;
