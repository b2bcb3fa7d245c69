package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Endpoint;

/// The connections of a [LibraryClient] to one node, or to whichever node the Sentinels name.
sealed interface NodeChannel permits SharedChannel, PooledChannel {

    /// Opens the connections that a client has in its steady state.
    void warmUp();

    void send(LibraryCall call);

    /// Gives up the connections to a master that has been replaced.
    void leave(Endpoint formerMaster);

    void close();
}
