/// The deterministic replacement for the real runtime: one thread, one seed and virtual time.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.scheduler;
