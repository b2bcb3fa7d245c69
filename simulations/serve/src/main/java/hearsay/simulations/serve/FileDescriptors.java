package hearsay.simulations.serve;

import com.sun.management.UnixOperatingSystemMXBean;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.serve.http.ApiException;
import java.lang.management.ManagementFactory;

/// Refuses a group for which the process has too few file descriptors left. A group that ran out of
/// them while starting would fail obscurely, and take the connections of other groups with it.
final class FileDescriptors {

    /// Descriptors that stay free for the connections of clients and of the API.
    private static final int RESERVE = 64;

    /// A node's event loop and port, and both ends of its connections to the operator, its master
    /// and a managed primary.
    private static final int PER_NODE = 10;

    /// The event loops of the operator and of a managed primary, and the latter's two ports.
    private static final int PER_GROUP = 8;

    private FileDescriptors() {}

    /// Returns how many descriptors a group needs without any client.
    static int neededBy(Topology topology) {
        int needed = PER_GROUP + PER_NODE * topology.nodeCount();
        // A Sentinel has two connections to each server and one to each other Sentinel.
        int connections = 2 * (1 + topology.replicas()) + topology.sentinels() - 1;
        return needed + 2 * connections * topology.sentinels();
    }

    /// @param promised the descriptors of the groups that are still starting
    /// @throws ApiException unless so many descriptors are free
    static void require(int needed, int promised) {
        if (!(ManagementFactory.getOperatingSystemMXBean()
                instanceof UnixOperatingSystemMXBean system)) return;
        long limit = system.getMaxFileDescriptorCount();
        long free = Math.max(0, limit - openCount(system) - promised);
        if (limit < 0 || free >= needed + RESERVE) return;
        throw ApiException.conflict(
                "Too few file descriptors: this group needs %s, and %s more for clients, but only %s of %s are free. Remove a group, or raise the limit with 'ulimit -n' before starting the server."
                        .formatted(needed, RESERVE, free, limit));
    }

    private static long openCount(UnixOperatingSystemMXBean system) {
        try {
            return system.getOpenFileDescriptorCount();
        } catch (InternalError _) {
            // Counting needs a descriptor itself.
            return system.getMaxFileDescriptorCount();
        }
    }
}
