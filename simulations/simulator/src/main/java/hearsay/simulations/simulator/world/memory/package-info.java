/// The model of the memory that a server and its forked child use, and its results in a run.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.memory;
