/// The workloads: the orders that a driver gets, and the messages that the servers send it.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.load;
