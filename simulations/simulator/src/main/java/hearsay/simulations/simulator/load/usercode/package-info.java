/// Loads the user's classes for the simulator.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.load.usercode;
