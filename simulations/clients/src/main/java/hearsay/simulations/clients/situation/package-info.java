/// Situations: scenario files that describe a group of servers, a workload and faults.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.situation;
