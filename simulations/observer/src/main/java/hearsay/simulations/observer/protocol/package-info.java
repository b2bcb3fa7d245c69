/// The messages, events and views that protocol tests read, and the holding of single messages.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.protocol;
