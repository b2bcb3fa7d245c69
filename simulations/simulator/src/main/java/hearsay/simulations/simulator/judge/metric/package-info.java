/// The names and units of metrics, and readings with their ranges.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.metric;
