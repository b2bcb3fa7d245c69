/// Client workloads for a simulated world, and the recording of their operations.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.load.workload;
