/// Runs the test kit's tests and the sandboxed workers of scenarios in a simulated JVM.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual;
