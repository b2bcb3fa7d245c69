package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Effects on a syncing master's memory that were observed on plain servers.
class SyncMemoryTest {

    @Test
    void a_string_that_is_embedded_in_its_key_copies_fewer_pages() {
        assertThat(peak("valkey-9.1", 8_000_000)).isLessThan(peak("valkey-9.0", 8_000_000) - 80);
        assertThat(peak("valkey-9.1", 4_000_000))
                .isCloseTo(peak("valkey-9.0", 4_000_000), within(5.0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    version = redis-7.2                              | false
                    version = redis-8.4                              | true
                    data.writes = 25mb                               | false
                    nodes.7000.version = redis-7.4                   | false
                    redis-conf.repl-rdb-channel = no                 | false
                    redis-conf.repl-diskless-sync = no               | false
                    redis-conf.replica-full-sync-buffer-limit = 10mb | false
                    network.bandwidth = 15mb                         | false
                    """)
    void replica_of_redis_8_buffers_as_much_again_as_its_master(String change, boolean syncs) {
        assertThat(
                        ScenarioFixture.metric(MetricId.UNFINISHED_FULL_SYNCS, syncOfRedis8(change))
                                == 0)
                .isEqualTo(syncs);
    }

    @Test
    void buffer_of_redis_8_takes_the_memory_of_the_replica() {
        var nodes =
                syncOfRedis8("redis-conf.replica-full-sync-buffer-limit = 1gb").memory().nodes();

        assertThat(nodes.get(0).peak().buffers() >> 20).isLessThan(20);
        assertThat(nodes.get(1).peak().buffers() >> 20).isBetween(70L, 90L);
    }

    /// The sync takes 5 s, in which 80 MB are written.
    private static RunResult syncOfRedis8(String change) {
        String text =
                """
                world {
                  version = redis-8.4, masters = 1, node-timeout = 60s
                  data { size = 100mb, writes = 16mb, written-keys = 1, snapshot = 40mb, load = 40mb }
                  redis-conf { repl-diskless-sync-delay = 0, client-output-buffer-limit = replica 50mb 0 0 }
                }
                lasts = 15s, settles = 1s
                faults = [{ at = 1s, crash = 7001, for = 1s }]
                """;
        var options = ConfigRenderOptions.concise().setFormatted(true).setJson(false);
        return ScenarioFixture.run(
                ConfigFactory.parseString(text + "world." + change).root().render(options));
    }

    private static double peak(String version, int keys) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          version = %s, masters = 1, node-timeout = 60s
                          data { size = 1000mb, keys = %s, written-keys = 100000, write-rate = 50000 }
                        }
                        lasts = 30s, settles = 1s
                        faults = [{ at = 1s, crash = 7001, for = 1s }]
                        """
                                .formatted(version, keys));
        return ScenarioFixture.metric(MetricId.PEAK_MEMORY, result);
    }

    @ParameterizedTest
    @CsvSource({"0, 1400", "5, 1400", "15, 1200"})
    void a_child_holds_the_buffer_that_was_freed_just_before_its_fork(
            int delaySeconds, double peakMegabytes) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 1, node-timeout = 60s, memory = 4gb
                          data { size = 1000mb, writes = 40mb, written-keys = 1, snapshot = 50mb }
                          redis-conf { repl-diskless-sync-delay = %s, client-output-buffer-limit = replica 200mb 0 0 }
                        }
                        lasts = 50s, settles = 1s
                        faults = [{ at = 1s, crash = 7001, for = 1s }]
                        """
                                .formatted(delaySeconds));
        assertThat(ScenarioFixture.metric(MetricId.FULL_SYNCS, result)).isGreaterThan(1);
        assertThat(ScenarioFixture.metric(MetricId.PEAK_MEMORY, result))
                .isCloseTo(peakMegabytes, within(20.0));
    }
}
