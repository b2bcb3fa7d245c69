package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.IncludedFiles;
import java.util.List;

/// The configuration of a master, its replicas and its Sentinels.
///
/// @param replicas the number of replicas
/// @param sentinels the number of Sentinels; a majority of them must agree on a failover
/// @param masterName the name by which clients look up the master
/// @param downAfterMillis `down-after-milliseconds`: the time without a reply after which the
///   master is suspected
/// @param redisConf additional redis.conf lines for the master and its replicas
public record SentinelOptions(
        int replicas,
        int sentinels,
        String masterName,
        int downAfterMillis,
        List<String> redisConf) {

    /// Two replicas and three Sentinels, matching the defaults of [HearsaySentinel].
    public static final SentinelOptions DEFAULT =
            new SentinelOptions(2, 3, "mymaster", 1000, List.of());

    public SentinelOptions {
        if (replicas < 0)
            throw new IllegalArgumentException(
                    "replicas must not be negative, but was " + replicas);
        if (sentinels < 1)
            throw new IllegalArgumentException(
                    "sentinels must be at least 1, but was " + sentinels);
        if (!masterName.matches("[A-Za-z0-9._-]+"))
            throw new IllegalArgumentException(
                    "masterName may contain only letters, digits, \".\", \"-\" and \"_\", but was \""
                            + masterName
                            + "\"");
        if (downAfterMillis < 1)
            throw new IllegalArgumentException(
                    "downAfterMillis must be at least 1, but was " + downAfterMillis);
        redisConf = List.copyOf(redisConf);
    }

    /// Takes the name and the timeout from an included sentinel.conf, unless the test has changed
    /// them.
    SentinelOptions withDefaultsOf(IncludedFiles.Settings files) {
        var monitor = files.monitor();
        if (monitor == null) return this;
        if (monitor.quorum() > sentinels)
            throw new IllegalArgumentException(
                    "sentinels must be at least the file's quorum of "
                            + monitor.quorum()
                            + ", but was "
                            + sentinels);
        return new SentinelOptions(
                replicas,
                sentinels,
                masterName.equals(DEFAULT.masterName) ? monitor.name() : masterName,
                downAfterMillis == DEFAULT.downAfterMillis
                        ? monitor.downAfterMillis()
                        : downAfterMillis,
                redisConf);
    }

    int nodes() {
        return 1 + replicas + sentinels;
    }
}
