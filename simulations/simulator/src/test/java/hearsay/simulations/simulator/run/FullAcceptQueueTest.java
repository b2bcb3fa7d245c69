package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FullAcceptQueueTest {

    /// A round of the event loop takes 10 s, and the runs end in different phases of it.
    @ParameterizedTest
    @ValueSource(ints = {60, 63, 66})
    void a_backlog_that_refills_in_every_round_is_not_shrinking(int seconds) {
        String text =
                """
                about = "Clients that reconnect fill the accept queue."
                world { standalone = yes, masters = 1, replicas = 0, capacity = 50 }
                workloads = [{ kind = counters, reads = 1, rate = 30, timeout = 500ms, retry.attempts = 3, connection.mode = per-request }]
                faults = [{ at = 2s, pause = 7000, for = 2s }]
                lasts = %ss
                """
                        .formatted(seconds);

        var run = SeedRuns.of(QuickScenario.read(text, "accepts.conf", new TreeMap<>()), 1);

        assertThat(run.load().orElseThrow().summary().worst()).matches(Recovery::staysDown);
    }
}
