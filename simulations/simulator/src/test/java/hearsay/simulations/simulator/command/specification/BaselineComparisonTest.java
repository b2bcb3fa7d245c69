package hearsay.simulations.simulator.command.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.world.binary.ServerException;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BaselineComparisonTest {

    /// Each character is a seed of a test with three steps. It passes (`.`), fails at a step (its
    /// number), is undecided (`?`) or hangs (`h`).
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    .,        .,        UNCHANGED
                    ?,        .,        UNCHANGED
                    2,        '',       UNCHANGED
                    2,        .,        FIXED
                    2,        2,        FAILS_ON_BOTH
                    2,        3,        FAILS_ON_BOTH
                    2.,       .2,       FAILS_ON_BOTH
                    .,        ?,        UNDECIDED
                    ?,        2,        UNDECIDED
                    '',       2,        UNDECIDED
                    22,       2?,       UNDECIDED
                    h,        h,        UNDECIDED
                    2...,     22..,     UNDECIDED
                    2......., 22222222, REGRESSION
                    ....,     ?..2,     REGRESSION
                    2,        1,        REGRESSION
                    2.,       23,       REGRESSION
                    2,        h,        REGRESSION
                    """)
    void only_a_check_that_does_worse_is_a_regression(
            String baseline, String server, BaselineComparison.Change change) {
        assertThat(BaselineComparison.of(count(baseline), count(server), Set.of()).change())
                .isEqualTo(change);
    }

    @Test
    void invariant_that_only_the_baseline_shows_to_hold_is_not_unchanged() {
        CheckCounts asksAgain = countRepeatedFailover("valkey-9.1.0");
        CheckCounts reusesVotes = countRepeatedFailover("redis-7.2.11");

        var comparison = BaselineComparison.of(asksAgain, reusesVotes, Set.of());

        assertThat(comparison.change())
                .as(comparison.reason())
                .isEqualTo(BaselineComparison.Change.UNDECIDED);
        assertThat(comparison.reason()).contains("votes-suffice", "promoted a second time");
        assertThat(BaselineComparison.of(reusesVotes, reusesVotes, Set.of()).change())
                .isEqualTo(BaselineComparison.Change.UNCHANGED);
    }

    @Test
    void reported_run_has_the_new_failure() {
        assertThat(BaselineComparison.of(count("222"), count("221"), Set.of()).seed()).contains(2L);
    }

    private static CheckCounts countRepeatedFailover(String version) {
        String text =
                """
                about = test, world { node-timeout = 15s, version = %s }
                steps = [
                  { failover = 7003 }, { expect = elected }, { wait = 1s }
                  { expect = view, node = all, of = 7000, with { role = replica } }
                  { failover = 7000 }, { expect = elected }, { wait = 1s }
                  { expect = view, node = all, of = 7003, with { role = replica } }
                  { failover = 7003 }, { expect = elected }
                ]
                """;
        var scenario = QuickScenario.read(text.formatted(version), "test.conf", new TreeMap<>());
        var counts = new CheckCounts();
        counts.add(SeedRuns.of(scenario, 1), RuleResult.Status.PASSED);
        return counts;
    }

    private static CheckCounts count(String runs) {
        var counts = new CheckCounts();
        for (int seed = 0; seed < runs.length(); seed++) {
            char run = runs.charAt(seed);
            if (run == 'h')
                counts.add(
                        new ServerException(ServerException.Reason.ENDLESS_TURN, "It hangs."),
                        seed);
            else if (run == '?') counts.add(new ServerException("It is not simulated."), seed);
            else {
                counts.add(CheckCounts.KEEPS_RUNNING, true, seed);
                for (char step = '1'; step <= (run == '.' ? '3' : run); step++)
                    counts.add(
                            new CheckCounts.Check(CheckCounts.Kind.STEP, step, ""),
                            step != run,
                            seed);
            }
        }
        return counts;
    }
}
