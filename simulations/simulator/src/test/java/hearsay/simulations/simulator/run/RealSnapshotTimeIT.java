package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Times the snapshots of real servers in virtual time.
@ComputeOnly
class RealSnapshotTimeIT {

    /// The snapshot takes 4 s, which is also longer than `repl-timeout`.
    @ParameterizedTest
    @CsvSource({
        "redis-7.2, 64kb, true",
        "valkey-9.1, 64kb, true",
        "redis-8.8, 9mb, false",
        "valkey-9.1, 9mb, false"
    })
    void snapshot_takes_the_time_of_its_size(String version, String limit, boolean loops) {
        var _ = ExternalTools.require("cc");
        String text =
                """
                world {
                  masters = 1, data { size = 0, snapshot = 1mb }
                  redis-conf {
                    repl-diskless-sync-delay = 0, repl-timeout = 2, repl-ping-replica-period = 1
                    repl-backlog-size = 16kb, client-output-buffer-limit = replica %s 0 0
                  }
                }
                workloads = [{ kind = registers, rate = 10, keys = 2, reads = 0%%, value-size = 5000 }]
                faults = [{ at = 0s, send = 7000, command = "DEBUG POPULATE 420 k 10000" }, { at = 1s, crash = 7001, for = 1s }]
                about = test, lasts = 17s, settles = 10s
                """;

        RunResult result = SeedRuns.recorded(on(text.formatted(limit), program(version)), 1);

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertThat(MetricId.LONGEST_FULL_SYNC.find(result.metrics()).orElseThrow())
                .isBetween(4000.0, 6100.0);
        String answer = ScenarioFixture.answer(result);
        assertThat(answer).contains("freeing and loading take none");
        assertThat(answer.contains("full-sync loop")).as(answer).isEqualTo(loops);
    }

    private static Scenario on(String text, Optional<ServerProgram> program) {
        return RealServers.apply(
                QuickScenario.read(text, "test.conf", new TreeMap<>()), List.of(program));
    }

    private static Optional<ServerProgram> program(String version) {
        return Optional.of(PreloadedProgram.find(ExternalTools.requireServer(version).toString()));
    }
}
