/// Second runs of a simulation, each with one thing changed and the same seeds.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.experiment.rerun;
