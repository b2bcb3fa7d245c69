/// Runs experiments, and judges their results. Nothing here prints or parses a command line.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.experiment.runner;
