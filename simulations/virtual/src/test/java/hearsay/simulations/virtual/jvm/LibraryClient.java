package hearsay.simulations.virtual.jvm;

import java.util.List;

/// A client library, set up as its users would. Implementations are application code.
public interface LibraryClient {

    /// @param addresses the `host:port` of the nodes, or of the Sentinels
    void connect(Topology topology, List<String> addresses) throws Exception;

    Object set(String key, String value) throws Exception;

    Object get(String key) throws Exception;

    /// Increments a counter while it holds a lock, and returns the result.
    Object incrementLocked(String key) throws Exception;

    void close() throws Exception;
}
