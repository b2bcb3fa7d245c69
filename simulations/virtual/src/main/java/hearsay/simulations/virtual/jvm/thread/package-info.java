/// Threads, monitors and clocks of simulated applications, driven by a world's event queue.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm.thread;
