package hearsay.simulations.virtual.jvm;

import static hearsay.simulations.virtual.jvm.Topology.CLUSTER;
import static hearsay.simulations.virtual.jvm.Topology.SENTINEL;
import static hearsay.simulations.virtual.jvm.Topology.SINGLE;

import java.util.List;

/// The supported client libraries, and the ways of setting each up.
enum Library {
    JEDIS(
            new Setup("JedisConnection", SINGLE),
            new Setup("JedisPools", SINGLE),
            new Setup("JedisPools", SENTINEL),
            new Setup("JedisUnified", SENTINEL),
            new Setup("JedisUnified", CLUSTER),
            new Setup("SpringOnJedis", SENTINEL),
            new Setup("SpringOnJedis", CLUSTER)),
    LETTUCE(
            new Setup("LettuceClient", SINGLE),
            new Setup("LettuceClient", SENTINEL),
            new Setup("LettuceClient", CLUSTER),
            new Setup("SpringOnLettuce", SENTINEL),
            new Setup("SpringOnLettuce", CLUSTER)),
    REDISSON(
            new Setup("RedissonLocks", SINGLE),
            new Setup("RedissonLocks", SENTINEL),
            new Setup("RedissonLocks", CLUSTER));

    /// @param client the simple name of a [LibraryClient] in `example.runtime`
    record Setup(String client, Topology topology) {}

    private final List<Setup> setups;

    Library(Setup... setups) {
        this.setups = List.of(setups);
    }

    List<Setup> setups() {
        return setups;
    }

    /// Returns the setups in rotation.
    Setup setupFor(long seed) {
        return setups.get((int) (seed % setups.size()));
    }
}
