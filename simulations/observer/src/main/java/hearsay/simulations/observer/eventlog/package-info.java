/// The event log of a world. Events are stored as objects and formatted, one per line, only when
/// the log is read.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.eventlog;
