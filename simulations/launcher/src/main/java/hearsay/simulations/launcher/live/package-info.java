/// The live web page for a running cluster of real processes.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.live;
