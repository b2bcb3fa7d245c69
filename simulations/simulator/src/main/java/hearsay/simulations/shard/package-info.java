/// The history of each shard, from which failovers and outages are measured.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.shard;
