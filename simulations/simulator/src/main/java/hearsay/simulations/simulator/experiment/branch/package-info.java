/// What-if analysis: two runs that share a prefix and differ in the faults injected from a given
/// moment on.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.experiment.branch;
