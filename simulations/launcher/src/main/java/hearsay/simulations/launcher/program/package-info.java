/// The programs that run real nodes and Sentinels, and how to start and query them.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.program;
