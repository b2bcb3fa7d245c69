/// The ports through which the nemesis reaches running nodes, and what each runtime can do.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.faults.testbed;
