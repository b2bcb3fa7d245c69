/// Faults in a simulated world, their schedules and their targets, all as immutable values.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.faults.fault;
