/// Measures the metrics of a run, from its timeline and its requests.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.measure;
