package hearsay.simulations.explain;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.search.DrawnScenarios;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Explains runs that were not written for `explain`. The property `hearsay.seed` chooses another
/// draw.
@ComputeOnly
class OracleIT {
    private static final long FIRST_SEED = Long.getLong("hearsay.seed", 1);
    private static final int MAX_SERVERS = 30;

    @Test
    void is_right_about_drawn_scenarios() {
        check(drawn(6));
    }

    @Test
    @Soak
    void is_right_about_the_catalogue_and_300_drawn_scenarios() {
        check(
                Stream.concat(
                        ScenarioCatalogue.names().stream().map(ScenarioCatalogue::scenario),
                        drawn(300)));
    }

    private static Stream<Scenario> drawn(int count) {
        return LongStream.range(FIRST_SEED, FIRST_SEED + count)
                .mapToObj(seed -> DrawnScenarios.draw(seed, false));
    }

    private static void check(Stream<Scenario> scenarios) {
        var _ = ExternalTools.require("cc");
        var score = new TruthScore();
        scenarios.flatMap(scenario -> run(scenario).stream()).forEach(score::add);
        System.out.println(String.join("\n", score.mistakes) + "\n" + score);

        assertThat(
                        List.of(
                                score.shown,
                                score.shownIfMissing,
                                score.shownWithOperators,
                                score.shownInExcerpts,
                                score.failedStarts))
                .allMatch(share -> share.percent() >= 99);
        assertThat(List.of(score.noLoss, score.recovered))
                .allMatch(share -> share.right == share.total);
        assertThat(List.of(score.failovers, score.outages))
                .allMatch(share -> share.percent() >= 90);
    }

    /// Is empty for a scenario that real servers refuse, or in which one loops forever.
    static Optional<RunTruth> run(Scenario scenario) {
        if (scenario.world().allPorts().size() > MAX_SERVERS) return Optional.empty();
        String version =
                List.of("redis-7.2", "redis-8.8", "valkey-9.1")
                        .get(Math.floorMod(scenario.name().hashCode() + FIRST_SEED, 3));
        try {
            return Optional.of(
                    RunTruth.of(
                            scenario,
                            FIRST_SEED,
                            PreloadedProgram.find(
                                    ExternalTools.requireServer(version).toString())));
        } catch (InvalidScenarioException | ServerException e) {
            System.out.println(scenario.name() + " did not run: " + e.getMessage());
            return Optional.empty();
        }
    }
}
