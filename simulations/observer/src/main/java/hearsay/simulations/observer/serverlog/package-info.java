/// Turns the log lines of real servers into events. It does not depend on the simulator.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.serverlog;
