package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stops masters and their replicas at the same instant, in virtual time. A master whose replica
/// has not acknowledged everything appends GETACK to its stream. A replica that is already stopping
/// is behind its master's RDB file, and needs a full sync.
@ComputeOnly
class SimultaneousStopIT {

    private static final int SEED_COUNT = 4;
    private static final long SHARD_COUNT = 3L * SEED_COUNT;

    private static final String SCENARIO =
            """
            about = "All nodes stop at once, some time after a write."
            lasts = 6s
            settles = 1s
            workloads = []
            world {
              masters = 3, replicas = 1, version = redis-7.2.11
              redis-conf { save = "3600 1", repl-diskless-sync-delay = 0 }
            }
            faults = [
              { at = 1500ms, send = 7000, command = "SET b x" }
              { at = 1500ms, send = 7001, command = "SET c x" }
              { at = 1500ms, send = 7002, command = "SET a x" }
              { at = %sms, stop = all nodes, for = 1s }
            ]
            """;

    @Test
    void all_replicas_continue_if_they_have_acknowledged_everything() {
        Scenario scenario = stopAfter(1500);

        assertThat(countPartialSyncs(scenario)).isEqualTo(SHARD_COUNT);
        assertThat(countPartialSyncs(onRedis(scenario))).isEqualTo(SHARD_COUNT);
    }

    /// A known difference. Redis acts on SIGTERM at its next cron tick, so a replica usually either
    /// still gets the GETACK, or is gone before its master would send one. The model acts at once.
    @Test
    void model_misses_every_getack_because_it_acts_on_sigterm_at_once() {
        Scenario scenario = stopAfter(10);

        assertThat(countPartialSyncs(scenario)).isZero();
        assertThat(countPartialSyncs(onRedis(scenario))).isGreaterThan(SHARD_COUNT / 2);
    }

    /// With seed 3, a stop one second after the setup's write comes just before its
    /// acknowledgement.
    @Test
    void new_addresses_does_not_race_with_the_write_of_its_own_setup() {
        FailureMode mode =
                FailureModes.ALL.stream()
                        .filter(each -> each.title().equals("new-addresses, fixed"))
                        .findFirst()
                        .orElseThrow();

        Timeline run = SimulatedPods.run(mode, ServerVersion.DEFAULT, 3);

        assertThat(run.last().pods())
                .allMatch(pod -> pod.startCount() == 2 && pod.isHealthy() && pod.fullSyncs() == 0);
    }

    private static Scenario stopAfter(int millis) {
        return ScenarioFile.read(SCENARIO.formatted(1500 + millis), "stop.conf", new TreeMap<>());
    }

    private static Scenario onRedis(Scenario scenario) {
        Stream.of("cc", "redis-server").forEach(ExternalTools::require);
        return RealServers.apply(scenario, List.of(ServerOption.find("redis-server")));
    }

    private static long countPartialSyncs(Scenario scenario) {
        return LongStream.rangeClosed(1, SEED_COUNT)
                .mapToObj(seed -> SeedRuns.recorded(scenario, seed))
                .flatMap(run -> run.eventLog().entries().stream())
                .filter(entry -> entry.text().contains("Successful partial resynchronization"))
                .count();
    }
}
