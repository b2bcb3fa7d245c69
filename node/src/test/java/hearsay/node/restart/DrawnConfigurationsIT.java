package hearsay.node.restart;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.TestCertificates;
import hearsay.node.config.DirectiveSamples;
import hearsay.node.host.FreePorts;
import hearsay.node.restart.DrawnConfiguration.Route;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Our node must keep just what redis-server keeps over a restart or a sync with a drawn
/// configuration.
///
/// `-Dhearsay.configurations=1-300` runs other seeds.
@Timeout(300)
@Randomized
class DrawnConfigurationsIT {

    @TempDir Path directory;

    static LongStream seeds() {
        var bounds =
                System.getProperty(
                                "hearsay.configurations", "1-" + DrawnConfiguration.SEEDS_PER_ROUND)
                        .split("-", -1);
        return LongStream.rangeClosed(
                Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_node_keeps_the_same_data_as_redis(long seed) throws Exception {
        RealRedis.programOrSkip();
        TestCertificates.create(directory);
        int port = FreePorts.reserveRangeWithBuses(DataTransfer.PORT_COUNT);
        var inRedis =
                new DataTransfer(seed, directory)
                        .run(RestartableServer::redis, port, directory.resolve("redis"));
        var inNode =
                new DataTransfer(seed, directory)
                        .run(RestartableServer::hearsay, port, directory.resolve("ours"));
        for (int i = 0; i < DataTransfer.PORT_COUNT; i++) FreePorts.releaseWithBuses(port + i);
        assertThat(inRedis).as("Redis with %s", DrawnConfiguration.of(seed)).isNotEmpty();
        assertThat(inNode).as("%s", DrawnConfiguration.of(seed)).isEqualTo(inRedis);
    }

    @Test
    void the_default_seeds_draw_each_directive_and_route() {
        var draws =
                LongStream.rangeClosed(1, DrawnConfiguration.SEEDS_PER_ROUND)
                        .mapToObj(DrawnConfiguration::of)
                        .toList();
        assertThat(draws.stream().flatMap(drawn -> drawn.reader().keySet().stream()))
                .containsAll(DirectiveSamples.BY_NAME.keySet());
        assertThat(draws.stream().map(DrawnConfiguration::route)).contains(Route.values());
    }
}
