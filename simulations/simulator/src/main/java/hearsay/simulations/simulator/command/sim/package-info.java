/// The commands `sim` and `replay`, and the options that other commands share with them.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.command.sim;
