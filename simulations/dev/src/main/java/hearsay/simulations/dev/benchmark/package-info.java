/// `hearsay dev measure`: benchmarks of nodes, of the command log and of the simulator.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.dev.benchmark;
