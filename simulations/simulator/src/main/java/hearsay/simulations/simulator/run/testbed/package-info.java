/// The testbed of a simulated world.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.testbed;
