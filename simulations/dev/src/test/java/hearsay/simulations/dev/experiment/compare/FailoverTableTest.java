package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The table of failovers in several worlds")
class FailoverTableTest {

    private static final FailoverCase TWO_FAILOVERS =
            new FailoverCase("two pauses", "pauses-in-turn", Map.of(), 2);

    private final FailoverTable table = new FailoverTable(List.of("redis-server", "virtual"));

    @Test
    void shows_one_row_per_failover_and_lists_outliers() {
        table.add(
                TWO_FAILOVERS,
                Map.of(
                        "redis-server",
                        List.of(List.of(4000.0, 9000.0), List.of(4200.0, 9100.0), List.of(4100.0)),
                        "virtual",
                        List.of(List.of(4300.0, 5000.0), List.of(4300.0, 5000.0))));
        assertThat(table.toString())
                .isEqualTo(
                        """
                        median and p90, s     runs  redis-server  p90   runs  virtual  p90   ratio
                        two pauses         1  3     4.10          4.20  2     4.30     4.30  1.05
                                           2  2     9.05          9.10  2     5.00     5.00  0.55
                        """);
        assertThat(table.summary())
                .isEqualTo(
                        """
                        1 of 2 medians are within 10 % or 0.1 s of those on redis-server.
                          two pauses, number 2, on virtual: 0.55 times\
                        """);
    }

    @Test
    void shows_dashes_for_world_without_measurements() {
        table.add(TWO_FAILOVERS, Map.of("redis-server", List.of(List.of(4000.0, 9000.0))));
        assertThat(table.toString()).contains("4.00          4.00  0     -        -    -");
        assertThat(table.summary()).isEqualTo("There is nothing to compare.");
    }
}
