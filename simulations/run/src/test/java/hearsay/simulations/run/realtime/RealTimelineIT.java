package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RealTimelineIT {
    @Test
    void timeline_of_real_processes_begins_with_their_roles_and_links() throws Exception {
        Scenario scenario =
                parse(
                        """
                        about = test, lasts = 4s, settles = 60s
                        world { masters = 1, replicas = 1, node-timeout = 60s }
                        faults = [{ at = 1s, send = 7000, command = "CLIENT KILL TYPE replica" }]
                        """);
        scenario = scenario.withFirstPort(new PortRangeAllocator(8_800).allocate(scenario.world()));
        var launcher =
                new ScenarioLauncher(
                        WorldKind.REDIS_SERVER,
                        false,
                        false,
                        240,
                        Optional.of(ExternalTools.requireServer("redis-7.2")));
        try (var group =
                new ProcessGroup(new PrintWriter(System.out, true, StandardCharsets.UTF_8))) {
            launcher.launch(group, scenario.world());
            RunResult result = new RealScenarioRun(group, scenario, 1).run().result();

            assertThat(result.service().timeline().before(nanos -> nanos >= 0).spans())
                    .extracting(Span::kind)
                    .contains(StateKind.INITIAL_MASTER, StateKind.REPLICA, StateKind.FULLY_SYNCED);
            assertThat(result.service().changes())
                    .extracting(Span::kind)
                    .containsExactlyInAnyOrder(
                            StateKind.ACTION, StateKind.LINK_DOWN, StateKind.PARTIALLY_SYNCED);
            assertThat(MetricId.TIME_WITHOUT_REPLICA.find(result.metrics()).orElseThrow())
                    .isLessThan(3_000);
            group.markSucceeded();
        }
    }

    private static Scenario parse(String text) {
        return ScenarioFile.read(text, "test.conf", new TreeMap<>());
    }
}
