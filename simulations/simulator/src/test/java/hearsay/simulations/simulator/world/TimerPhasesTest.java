package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.run.QuickScenario;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimerPhasesTest {

    private static final String SILENT_REPLICA =
            """
            about = test, lasts = 8s, settles = 1s, workloads = []
            world { standalone = yes, redis-conf { min-replicas-to-write = 1, min-replicas-max-lag = 4, repl-diskless-sync-delay = 0 } }
            faults = [{ at = 1s, pause = 7001 }]
            """;

    /// Plain servers took from 3.5 to 5.5 s in 60 tries, and the timers allow 3 to 6 s.
    @Test
    void master_accepts_writes_without_a_replica_for_as_long_as_plain_servers_may() {
        var seconds =
                LongStream.rangeClosed(1, 60)
                        .mapToDouble(TimerPhasesTest::secondsUntilRefusal)
                        .summaryStatistics();

        assertThat(seconds.getMin()).isBetween(3.0, 3.7);
        assertThat(seconds.getMax()).isBetween(5.3, 6.1);
    }

    private static double secondsUntilRefusal(long seed) {
        var scenario = QuickScenario.read(SILENT_REPLICA, "test.conf", new TreeMap<>());
        var shards = SeedRuns.of(scenario, seed).shards();
        return shards.vacancies().stream()
                .filter(each ->
                        each.cause() == LossCause.NOREPLICAS
                                && each.fromNanos() > shards.startNanos())
                .mapToDouble(each -> (each.fromNanos() - shards.startNanos()) / 1e9 - 1)
                .min()
                .orElseThrow();
    }
}
