package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs a full cache in each runtime.
@Timeout(300)
class EvictionIT {

    private static final String CACHE =
            """
            about = test, settles = 20s
            world { masters = 1, replicas = 1 }
            world.redis-conf { maxmemory = %s, maxmemory-policy = %s, repl-diskless-sync-delay = 0 }
            workloads = [{ kind = registers, rate = 100, clients = 2, keys = 2000, reads = 0%%, value-size = 20000 }, %s]
            limits = ["worst lost acknowledged writes = 0"]
            """;

    /// The master goes back to an empty snapshot, which no crash or failover explains.
    private static final String ROLLBACK =
            """
            faults = [{ at = 0s, send = 7000, command = SAVE }, { at = 1s, send = 7000, command = DEBUG RELOAD NOSAVE }]
            lasts = 6s, world.redis-conf.enable-debug-command = yes
            """;

    @Test
    void eviction_in_the_model_is_not_a_loss() {
        RunResult result =
                SeedRuns.of(
                        cache("lasts = 4s, faults = [{ at = 3s, failover = master of slot 0 }]"),
                        1);
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.PASSED);
        assertThat(Verdict.of(result).held())
                .containsKeys("acknowledged-writes", "replicas-equal-master");
        assertThat(answer(result)).contains("keys were evicted at maxmemory");
    }

    @Test
    void eviction_violates_nothing_with_any_kind_of_workload() {
        Scenario scenario =
                cache(
                        "4mb",
                        "allkeys-random",
                        "lasts = 8s",
                        """
                        { kind = counters, keys = 20, rate = 200, wait { replicas = 1 } }
                        { kind = lists, keys = 20, rate = 50 }
                        { kind = sets, keys = 20, rate = 50 }
                        { kind = transfers, keys = 5, rate = 50 }
                        { kind = streams, keys = 2, rate = 20 }
                        """);
        RunResult result = SeedRuns.of(scenario, 1);
        assertThat(Verdict.of(result).failures()).isEmpty();
        assertThat(Verdict.of(result).notObservable()).containsKeys("linearizable", "sums-stay");
        assertThat(MetricId.LOST_WRITES.find(result.metrics())).hasValue(0);
    }

    @Test
    void loss_beside_eviction_is_a_violation_in_the_model() {
        RunResult result = SeedRuns.of(cache(ROLLBACK), 1);
        assertThat(result.history().evictions().count()).isPositive();
        assertThat(Verdict.of(result).violated()).contains("acknowledged-writes");
    }

    @Test
    void loss_beside_eviction_is_never_held_on_a_real_server() {
        assertCannotTell(simulateOnRedis(cache(ROLLBACK)));
    }

    @Test
    void policy_that_has_evicted_nothing_excuses_nothing() {
        RunResult result = simulateOnRedis(cache("1gb", "allkeys-lru", ROLLBACK, ""));
        assertThat(Verdict.of(result).violated()).contains("acknowledged-writes");
    }

    /// A `maxmemory` of one byte evicts every key, however few writes a busy machine has managed.
    @ParameterizedTest
    @EnumSource(names = {"JVMS", "REDIS_SERVER"})
    void eviction_in_real_processes_is_neither_violated_nor_held(WorldKind kind) throws Exception {
        Scenario scenario =
                parse(
                        """
                        about = test, lasts = 4s, settles = 60s, limits = ["worst lost acknowledged writes = 0"]
                        world { masters = 1, replicas = 0, redis-conf.maxmemory-policy = allkeys-lru }
                        workloads = [{ kind = registers, rate = 50, reads = 0% }]
                        faults = [
                          { at = 3s, send = master of slot 0, command = "CONFIG SET maxmemory 1" }
                          { at = 3500ms, send = master of slot 0, command = "CONFIG SET maxmemory 0" }
                        ]
                        """);
        scenario = scenario.withFirstPort(new PortRangeAllocator(8_800).allocate(scenario.world()));
        var launcher =
                kind == WorldKind.JVMS
                        ? new ScenarioLauncher(kind, 240)
                        : new ScenarioLauncher(
                                kind,
                                false,
                                false,
                                240,
                                Optional.of(ExternalTools.requireServer("redis-7.2")));
        try (var group =
                new ProcessGroup(new PrintWriter(System.out, true, StandardCharsets.UTF_8))) {
            launcher.launch(group, scenario.world());
            assertCannotTell(new RealScenarioRun(group, scenario, 1).run().result());
            group.markSucceeded();
        }
    }

    @Test
    void answer_names_the_oom_error() {
        Scenario scenario = cache("4mb", "noeviction", "lasts = 4s", "");
        for (RunResult result : List.of(SeedRuns.of(scenario, 1), simulateOnRedis(scenario)))
            assertThat(answer(result)).contains("got OOM").doesNotContain("evicted");
    }

    private static void assertCannotTell(RunResult result) {
        Verdict verdict = Verdict.of(result);
        assertThat(verdict.failures()).isEmpty();
        assertThat(verdict.notObservable()).containsKey("acknowledged-writes");
        assertThat(verdict.outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(answer(result))
                .contains("evicted at maxmemory", "either evicted or lost")
                .doesNotContain("Nothing that was acknowledged was lost");
    }

    private static Scenario cache(String schedule) {
        return cache("4mb", "allkeys-lru", schedule, "");
    }

    private static Scenario cache(
            String maxmemory, String policy, String schedule, String moreWorkloads) {
        return parse(CACHE.formatted(maxmemory, policy, moreWorkloads) + schedule);
    }

    private static Scenario parse(String text) {
        return ScenarioFile.read(text, "test.conf", new TreeMap<>());
    }

    private static RunResult simulateOnRedis(Scenario scenario) {
        var program = PreloadedProgram.find(ExternalTools.requireServer("redis-7.2").toString());
        return SeedRuns.of(RealServers.apply(scenario, List.of(Optional.of(program))), 1);
    }

    private static String answer(RunResult result) {
        return String.join("\n", OutcomeReport.of(result));
    }
}
