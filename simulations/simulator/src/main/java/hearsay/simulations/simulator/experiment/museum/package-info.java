/// Former bugs of Redis and Valkey, reproduced under the old rule and under the rule that fixed
/// them. The command line calls this collection the museum.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.experiment.museum;
