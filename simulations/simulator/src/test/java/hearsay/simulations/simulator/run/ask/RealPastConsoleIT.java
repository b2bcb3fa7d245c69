package hearsay.simulations.simulator.run.ask;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@ComputeOnly
class RealPastConsoleIT {
    @Test
    void real_server_answers_at_a_past_moment_and_has_its_traffic_recorded() {
        var program = PreloadedProgram.find(ExternalTools.requireServer("redis-7.2").toString());
        var scenario = RealServers.apply(PastConsoleTest.SCENARIO, List.of(Optional.of(program)));
        var run = SeedRuns.recorded(scenario, 1);
        var moment = Duration.ofMillis(1100);

        assertThat(
                        PastConsole.ask(scenario, 1, moment, Optional.of("7001"), "GET b")
                                .route()
                                .steps())
                .extracting(CommandConsole.Step::text)
                .satisfiesExactly(
                        first -> assertThat(first).contains("MOVED 3300"),
                        second -> assertThat(second).isEqualTo("\"1\""));
        assertThat(run.traffic().notable())
                .anyMatch(message -> message.content().text().endsWith("7000 does not answer"));
        assertThat(run.beliefs().holdingsChanges())
                .anyMatch(change ->
                        change.node().equals("7000") && change.holdings().keyCount() == 1);
    }
}
