/// The servers of a situation, in-process or real, and the faults that are injected into them.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.servers;
