package hearsay.simulations.clients.situation;

import java.time.Duration;

/// The servers of a situation. The file knows them by the ports from [#FIRST_PORT] on: masters,
/// then replicas, then Sentinels.
///
/// @param replicas per master
/// @param timeout the time without a reply after which a master counts as failed
public record World(Topology topology, int masters, int replicas, int sentinels, Duration timeout) {

    public static final int FIRST_PORT = 7000;
    public static final String MASTER_NAME = "mymaster";

    public int dataNodeCount() {
        return masters * (1 + replicas);
    }

    public int nodeCount() {
        return dataNodeCount() + sentinels;
    }
}
