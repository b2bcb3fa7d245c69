package hearsay.simulations.dev.experiment.reviewcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A review's predicted outages compared with those measured on redis-server")
class OutageComparisonTest {

    private static final List<SimulatedFailure> FAILURES =
            List.of(
                    new SimulatedFailure(
                            "zone a", Set.of(0), false, List.of(19_000L, 21_000L, 22_000L)),
                    new SimulatedFailure("zone b", Set.of(1), true, List.of()));

    @Test
    void table_shows_median_outages() {
        var comparison =
                new OutageComparison(
                        FAILURES,
                        List.of(
                                List.of(OptionalLong.of(20_000), OptionalLong.of(20_000)),
                                List.of(OptionalLong.empty())));
        assertThat(comparison.table().toString())
                .isEqualTo(
                        """
                        failure  runs  redis-server  virtual time  difference
                        zone a   2     20.0 s        21.0 s        5 %
                        zone b   1     never         never
                        """);
        assertThat(comparison.summary())
                .isEqualTo(
                        "The same failures are fatal in both. Where replicas take over, the medians differ by at most 5 %.");
    }

    @Test
    void reports_disagreement_if_failure_is_fatal_in_only_one_world() {
        var comparison =
                new OutageComparison(
                        FAILURES,
                        List.of(List.of(OptionalLong.empty()), List.of(OptionalLong.empty())));
        assertThat(comparison.agreesOnFatalFailures()).isFalse();
        assertThat(comparison.summary()).startsWith("Virtual time is wrong");
    }
}
