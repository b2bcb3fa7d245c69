/// The console of the pages: one typed command, to a live node or to a node of a simulation at any
/// moment.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.ask;
