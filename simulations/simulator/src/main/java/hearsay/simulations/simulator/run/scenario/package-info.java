/// A scenario as a value.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.scenario;
