/// The messages between the processes of a run, described for pictures and diagrams.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.traffic;
