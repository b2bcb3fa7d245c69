/// The operations of clients, and the fate of their writes.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.history;
