/// The history of the service: its masters, its outages and the requests of its clients.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.shard;
