/// The named warnings and assumptions of an answer, and the levels at which they fail it.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.doubt;
