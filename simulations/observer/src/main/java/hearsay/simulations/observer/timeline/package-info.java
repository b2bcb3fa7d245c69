/// The states that nodes and clients pass through, read from the event log of any runtime.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.timeline;
