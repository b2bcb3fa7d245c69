package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sees each invariant fail in each runtime that declares that it can check it.
@Timeout(900)
class EveryCheckFailsIT {

    /// The crash ends by itself, because a run would otherwise wait for a failover.
    private static final String ONE_LIST =
            """
            world { masters = 1, replicas = 0, redis-conf { %s } }
            workloads = [{ kind = lists, clients = 1, keys = 1, rate = 20 }]
            faults = [{ at = ${crash}, crash = 7000, for = 500ms }], lasts = ${soon}
            """;

    @ParameterizedTest
    @EnumSource
    void invariants_of_clusters_and_clients(Observer runtime) throws Exception {
        assertAllFail(
                runtime,
                """
                workloads = [
                  { kind = lists, clients = 1, keys = 5, rate = 10, wait { replicas = 1 } }
                  { kind = counters, clients = 1, keys = 2, rate = 10 }
                  { kind = streams, clients = 2, keys = 1, rate = 10 }
                  { kind = transfers, clients = 1, keys = 2, rate = 10, reads = 50% }
                ]
                faults = [{ at = ${crash}, crash = 7000 }], lasts = ${late}
                """,
                _ -> PlantedViolations.ofCluster());
    }

    @ParameterizedTest
    @EnumSource
    void invariants_of_sentinels(Observer runtime) throws Exception {
        assertAllFail(
                runtime,
                """
                world { masters = 1, replicas = 2 }
                world.sentinels { count = 3, priorities = "100 0", failover-timeout = 10s }
                faults = [{ at = ${crash}, crash = 7000 }], lasts = ${late}
                """,
                port -> PlantedViolations.ofSentinels(port + 2));
    }

    @ParameterizedTest
    @EnumSource
    void invariants_of_persistence(Observer runtime) throws Exception {
        assertAllFail(
                runtime,
                ONE_LIST.formatted("appendonly = yes, appendfsync = always"),
                _ -> PlantedViolations.ofAof());
        assertAllFail(
                runtime, ONE_LIST.formatted("save = 1 1"), _ -> PlantedViolations.ofSnapshot());
    }

    @ParameterizedTest
    @EnumSource
    void invariants_of_application_code(Observer runtime) {
        PlantedViolations.ofClients()
                .forEach((name, scenario) -> {
                    if (PlantedViolations.isObservable(name, runtime, 1))
                        assertThat(
                                        Verdict.of(SeedRuns.of(simulatedIn(runtime, scenario), 1))
                                                .violated())
                                .contains(name);
                    else assertThat(launcher(runtime).findObstacles(scenario)).isNotEmpty();
                });
    }

    /// On a busy machine, a real run may lack the write or the poll that an alteration needs. It is
    /// then repeated with more time.
    private static void assertAllFail(
            Observer runtime, String text, IntFunction<Map<String, Alteration>> rows)
            throws Exception {
        boolean isReal = runtime == Observer.JVMS || runtime == Observer.REAL_SERVERS;
        Map<String, String> expected = new TreeMap<>();
        for (String name : rows.apply(0).keySet()) {
            if (PlantedViolations.isObservable(name, runtime, 1)) expected.put(name, "violated");
            else if (!name.equals(PlantedViolations.NO_SERVER_CRASH))
                expected.put(name, "not observable");
        }
        Map<String, String> actual = new TreeMap<>();
        for (int seconds = 3;
                seconds <= (isReal ? 12 : 3) && !actual.equals(expected);
                seconds *= 2) {
            String times =
                    """
                    about = test, settles = %ss, parameters { crash = %ss, soon = %ss, late = %ss }
                    world { node-timeout = 2s, redis-conf.repl-diskless-sync-delay = 0 }
                    """
                            .formatted(isReal ? 90 : 30, seconds, seconds + 1, isReal ? 90 : 15);
            Scenario scenario = ScenarioFile.read(times + text, "test.conf", new TreeMap<>());
            if (isReal)
                scenario =
                        scenario.withFirstPort(
                                new PortRangeAllocator(8_600).allocate(scenario.world()));
            var monitors = new AlteredMonitors(rows.apply(scenario.world().firstPort()));
            RunResult unaltered =
                    isReal
                            ? runReal(runtime, scenario, monitors)
                            : ScenarioRun.start(
                                    RunPlan.of(simulatedIn(runtime, scenario), 1)
                                            .monitoredBy(monitors),
                                    ScenarioRun::complete);
            monitors.results().forEach((name, result) -> actual.put(name, result.label()));
            for (var result : unaltered.verdicts())
                if (result instanceof InvariantResult.Violated violated
                        && expected.containsKey(result.invariant().name()))
                    actual.put(
                            result.invariant().name(), "without an alteration: " + violated.text());
            if (!actual.equals(expected))
                System.out.println("Not as expected in " + runtime + ": " + actual);
        }
        assertThat(actual).containsExactlyInAnyOrderEntriesOf(expected);
    }

    private static Scenario simulatedIn(Observer runtime, Scenario scenario) {
        if (runtime == Observer.MODEL) return scenario;
        return RealServers.apply(
                scenario,
                List.of(
                        Optional.of(
                                PreloadedProgram.find(
                                        ExternalTools.requireServer("redis-7.2").toString()))));
    }

    private static ScenarioLauncher launcher(Observer runtime) {
        if (runtime == Observer.JVMS) return new ScenarioLauncher(WorldKind.JVMS, 240);
        return new ScenarioLauncher(
                WorldKind.REDIS_SERVER,
                false,
                false,
                240,
                Optional.of(ExternalTools.requireServer("redis-7.2")));
    }

    private static RunResult runReal(Observer runtime, Scenario scenario, AlteredMonitors monitors)
            throws Exception {
        var launcher = launcher(runtime);
        try (var group =
                new ProcessGroup(new PrintWriter(System.out, true, StandardCharsets.UTF_8))) {
            launcher.launch(group, scenario.world());
            var outcome =
                    new RealScenarioRun(group, scenario, 1)
                            .monitoredBy(monitors)
                            .until(progress -> progress.sinceFailover().isPositive())
                            .run();
            group.markSucceeded();
            return outcome.result();
        }
    }
}
