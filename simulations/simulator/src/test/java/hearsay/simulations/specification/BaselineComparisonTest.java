package hearsay.simulations.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.binary.ServerException;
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
                    .,        ?,        CANNOT_TELL
                    ?,        2,        CANNOT_TELL
                    '',       2,        CANNOT_TELL
                    22,       2?,       CANNOT_TELL
                    h,        h,        CANNOT_TELL
                    2...,     22..,     CANNOT_TELL
                    2......., 22222222, REGRESSION
                    ....,     ?..2,     REGRESSION
                    2,        1,        REGRESSION
                    2.,       23,       REGRESSION
                    2,        h,        REGRESSION
                    """)
    void only_a_check_that_does_worse_is_a_regression(
            String baseline, String server, BaselineComparison.Change change) {
        assertThat(BaselineComparison.of(count(baseline), count(server)).change())
                .isEqualTo(change);
    }

    @Test
    void reported_run_has_the_new_failure() {
        assertThat(BaselineComparison.of(count("222"), count("221")).seed()).contains(2L);
    }

    private static CheckCounts count(String runs) {
        var counts = new CheckCounts();
        for (int seed = 0; seed < runs.length(); seed++) {
            char run = runs.charAt(seed);
            if (run == 'h') counts.add(new ServerException(ServerException.ENDLESS_TURN), seed);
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
