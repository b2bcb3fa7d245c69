/// Reads and writes scenario files, and holds the built-in ones.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.syntax;
