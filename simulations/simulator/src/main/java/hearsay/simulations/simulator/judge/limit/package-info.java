/// Statistics of a metric over several runs, and bounds on them, for limits and for claims.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.limit;
