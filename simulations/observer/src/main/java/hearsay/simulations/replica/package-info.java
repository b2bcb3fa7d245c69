/// The history of each node's syncs and loads, read from the event log of any runtime.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.replica;
