package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.dev.experiment.pods.OutageSetting.Topology;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The conditions of one fault of a master whose clients retry.
///
/// @param library the value of `connection.library`
/// @param faultMillis the duration of the fault; 0 if it does not end
/// @param connectionMillis the time that a new connection takes beyond that of a plain one
/// @param loadPercent the rate of operations as a share of the masters' capacity
/// @param timeoutMillis the library's timeout
/// @param attempts the calls that the application makes to the library for one operation
/// @param backoffMillis the constant delay between two calls
/// @param refreshMillis the period of the library's topology refresh; 0 for none
record OverloadSetting(
        String library,
        Topology topology,
        String version,
        Fault fault,
        int faultMillis,
        int detectionSeconds,
        int connectionMillis,
        boolean writes,
        int loadPercent,
        int clients,
        int timeoutMillis,
        int attempts,
        int backoffMillis,
        int refreshMillis) {

    enum Fault {
        CRASH("crash = 7000"),
        PAUSE("pause = 7000"),
        PARTITION("isolate = 7000, clients = with-others");

        final String words;

        Fault(String words) {
            this.words = words;
        }
    }

    static final int CAPACITY = 50;
    static final int FAULT_AT_SECOND = 3;

    static final List<String> LIBRARIES = List.of("lettuce", "ioredis", "jedis", "redis-py-7");
    private static final List<String> VERSIONS = List.of("redis-7.2", "valkey-9.1");

    /// Takes libraries, topologies and faults in turn. Draws each other value on its own, so
    /// settings near the tipping point occur too.
    static OverloadSetting draw(SplittableRandom random, int index) {
        var topology = Topology.values()[index % 3];
        boolean isForGood = topology != Topology.STANDALONE && random.nextInt(6) == 0;
        boolean canRefresh = topology == Topology.CLUSTER && index % 4 < 2;
        return new OverloadSetting(
                LIBRARIES.get(index % 4),
                topology,
                VERSIONS.get(random.nextInt(VERSIONS.size())),
                Fault.values()[(index / 12 + index % 4) % 3],
                isForGood ? 0 : random.nextInt(1000, 8001),
                !isForGood && random.nextBoolean() ? 15 : random.nextInt(2, 6),
                random.nextInt(4) == 0 ? random.nextInt(5, 41) : 0,
                random.nextBoolean(),
                random.nextInt(25, 81),
                random.nextInt(1, 6),
                random.nextInt(300, 1001),
                random.nextInt(1, 9),
                random.nextBoolean() ? 0 : random.nextInt(10, 201),
                canRefresh && random.nextBoolean() ? 5000 : 0);
    }

    /// Draws a crash or a stall under a light load that lasts long enough for a failover.
    static OverloadSetting drawFailover(
            SplittableRandom random, int index, List<String> libraries) {
        var topology = index / libraries.size() % 2 == 0 ? Topology.CLUSTER : Topology.SENTINELS;
        return new OverloadSetting(
                libraries.get(index % libraries.size()),
                topology,
                VERSIONS.get(random.nextInt(VERSIONS.size())),
                random.nextBoolean() ? Fault.CRASH : Fault.PAUSE,
                random.nextInt(5000, 12_001),
                2,
                0,
                true,
                20,
                random.nextInt(1, 3),
                random.nextInt(500, 2001),
                random.nextInt(1, 3),
                random.nextInt(10, 201),
                0);
    }

    int masters() {
        return topology == Topology.CLUSTER ? 3 : 1;
    }

    int nodes() {
        return topology == Topology.STANDALONE ? 1 : 2 * masters();
    }

    int servers() {
        return nodes() + (topology == Topology.SENTINELS ? 3 : 0);
    }

    int rate() {
        return masters() * CAPACITY * loadPercent / 100;
    }

    /// Returns the attempts with those of the library itself.
    int totalAttempts() {
        if (topology != Topology.CLUSTER) return attempts;
        return attempts * Map.of("jedis", 5, "redis-py-7", 4).getOrDefault(library, 1);
    }

    List<String> applicationArguments() {
        return Stream.of(
                        topology,
                        writes ? "INCR" : "GET",
                        clients,
                        rate(),
                        timeoutMillis,
                        attempts,
                        backoffMillis,
                        refreshMillis)
                .map(String::valueOf)
                .toList();
    }
}
