/// Applies faults to a testbed and ends them, in the same way for every runtime.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.faults.nemesis;
