package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.IncludedFiles;
import java.util.List;

/// The configuration of a test cluster.
///
/// @param replicas the number of replicas per master
/// @param nodeTimeoutMillis `cluster-node-timeout`
/// @param redisConf additional redis.conf lines for every node
public record ClusterOptions(
        int masters, int replicas, int nodeTimeoutMillis, List<String> redisConf) {

    /// Three masters with a replica each, matching the defaults of [HearsayCluster].
    public static final ClusterOptions DEFAULT = new ClusterOptions(3, 1, 1000, List.of());

    public ClusterOptions {
        if (masters < 1)
            throw new IllegalArgumentException("masters must be at least 1, but was " + masters);
        if (replicas < 0)
            throw new IllegalArgumentException(
                    "replicas must not be negative, but was " + replicas);
        if (nodeTimeoutMillis < 1)
            throw new IllegalArgumentException(
                    "nodeTimeoutMillis must be at least 1, but was " + nodeTimeoutMillis);
        redisConf = List.copyOf(redisConf);
    }

    /// Takes the timeout from the included files, unless the test has changed it.
    ClusterOptions withDefaultsOf(IncludedFiles.Settings files) {
        return files.nodeTimeoutMillis() == 0 || nodeTimeoutMillis != DEFAULT.nodeTimeoutMillis
                ? this
                : new ClusterOptions(masters, replicas, files.nodeTimeoutMillis(), redisConf);
    }

    int nodes() {
        return masters * (1 + replicas);
    }
}
