package hearsay.simulations.testkit.hosting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts Redis nodes within this JVM.
public interface Hosting {

    /// Name of the implementing class, which has a no-argument constructor.
    String IMPLEMENTATION = "hearsay.simulations.testkit.embedded.EmbeddedHosting";

    /// Settings common to every kind of group.
    ///
    /// @param redisConf additional redis.conf lines for each node
    /// @param firstPort the lowest allowed port, or 0 for any free one
    /// @param lastPort the highest allowed port
    /// @param users ACL users, in `ACL SETUSER` syntax
    /// @param certificate the certificate that nodes present to clients, or null for plain TCP
    /// @param monitor the settings of the test's sentinel.conf, or null
    record Common(
            List<String> redisConf,
            int firstPort,
            int lastPort,
            List<String> users,
            @Nullable ShownCertificate certificate,
            IncludedFiles.@Nullable Monitor monitor) {

        public Common(
                List<String> redisConf,
                int firstPort,
                int lastPort,
                List<String> users,
                @Nullable ShownCertificate certificate) {
            this(redisConf, firstPort, lastPort, users, certificate, null);
        }

        public int quorumOf(int sentinels) {
            return monitor == null ? sentinels / 2 + 1 : monitor.quorum();
        }

        /// Returns the last lines of each sentinel.conf.
        public List<String> sentinelConf(String masterName) {
            List<String> options = monitor == null ? List.of() : monitor.options();
            return options.stream()
                    .map(option -> option.split(" ", 2))
                    .map(parts -> String.join(" ", "sentinel", parts[0], masterName, parts[1]))
                    .toList();
        }
    }

    /// The properties of the nodes' server certificate.
    ///
    /// @param hosts the names and addresses for which it is valid
    /// @param hasExpired whether it expired yesterday
    /// @param isForeign whether it is signed by an authority that clients do not trust
    record ShownCertificate(List<String> hosts, boolean hasExpired, boolean isForeign) {}

    /// Starts a Redis Cluster and waits until it is serving.
    ///
    /// @param replicas the number of replicas per master
    ClusterGroup startCluster(int masters, int replicas, int nodeTimeoutMillis, Common common);

    /// Starts a non-cluster master, its replicas, and the Sentinels that monitor them.
    ///
    /// @param masterName the name under which the Sentinels monitor the master
    /// @param downAfterMillis the time without a reply after which they suspect it
    ServerGroup startServers(
            int replicas, int sentinels, String masterName, int downAfterMillis, Common common);

    /// Starts a master and its replicas behind a primary and a reader address, which take the first
    /// two ports.
    ///
    /// @param downAfterMillis the time without a reply after which the master is replaced
    /// @param oldConnections `close`, `readonly`, `silent` or `dropped`
    ManagedGroup startManagedPrimary(
            int replicas, int downAfterMillis, String oldConnections, Common common);
}
