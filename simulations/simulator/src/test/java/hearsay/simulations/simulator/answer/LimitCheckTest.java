package hearsay.simulations.simulator.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitCheckTest {

    private static LimitResult check(String text, Criteria criteria, double... values) {
        Limit limit = Limit.parse(text);
        List<RunRow> rows = new ArrayList<>();
        for (double value : values)
            rows.add(
                    new RunRow(
                            rows.size() + 1,
                            Outcome.PASSED,
                            false,
                            new Readings(
                                    List.of(limit.metric().of(value)), List.of(Evidence.values())),
                            Optional.empty(),
                            Optional.empty(),
                            List.of()));
        return LimitCheck.of(limit, criteria, rows, values.length);
    }

    private static Criteria confident() {
        return new Criteria(List.of(), Criteria.parseConfidence("95%"), false, List.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    worst outage < 1min               | maximum | outage                   | <  | 60000
                    Worst-case availability ≥ 99.9 %  | minimum | availability             | >= | 99.9
                    availability > 0.999              | minimum | availability             | >  | 99.9
                    P99(outage) <= 2 sec              | p99     | outage                   | <= | 2000
                    outage.p95<2S                     | p95     | outage                   | <  | 2000
                    99th percentile of failover < 5s  | p99     | failover                 | <  | 5000
                    p999 outage < 5s                  | p99.9   | outage                   | <  | 5000
                    max lost_writes == 0              | maximum | lost acknowledged writes | =  | 0
                    worst p99 latency < 50ms          | maximum | latency p99              | <  | 50
                    p99 latency < 50ms                | maximum | latency p99              | <  | 50
                    max latency < 1s                  | maximum | latency longest          | <  | 1000
                    longest failover < 9s             | maximum | failover                 | <  | 9000
                    worst useful share > 0.95         | minimum | useful share             | >  | 95
                    worst useful share > 1            | minimum | useful share             | >  | 100
                    worst peak memory share < 0.8     | maximum | peak memory share        | <  | 80
                    lost of what was acknowledged < 1 | maximum | lost of what was acknowledged | < | 1
                    worst peak memory < 2G            | maximum | peak memory              | <  | 1907.3486328125
                    worst peak memory < 512M          | maximum | peak memory              | <  | 488.28125
                    worst outage < 2m                 | maximum | outage                   | <  | 120000
                    total moved replies < 9           | sum     | MOVED replies            | <  | 9
                    """)
    void accepts_the_forms_that_people_type(
            String text, String statistic, String metric, String comparison, double bound) {
        Limit limit = Limit.parse(text);

        assertThat(
                        List.of(
                                limit.aggregate().name(),
                                limit.metric().name(),
                                limit.bound().comparison(),
                                limit.bound().limit()))
                .isEqualTo(List.of(statistic, metric, comparison, bound));
    }

    @Test
    void released_limits_keep_their_metric_and_statistic() {
        for (MetricId metric : StandardMetrics.all())
            for (String prefix : List.of("most ", "least ", "all ", "mean ", "p99.9 ")) {
                Limit limit = Limit.parse(prefix + metric.name() + " < 5");
                assertThat(limit.metric()).isEqualTo(metric);
                assertThat(limit.aggregate().prefix()).isEqualTo(prefix);
            }
    }

    @Test
    void states_what_the_seeds_cannot_rule_out() {
        assertThat(check("worst outage < 1s", Criteria.NONE, new double[30]).describe())
                .isEqualTo(
                        "Limit met: worst outage < 1s (maximum: 0 ms; 0 of 30 runs exceed it, so at most 10 % of all seeds would).");
        assertThat(check("worst outage < 1s", Criteria.NONE, 1, 1000.4).detail())
                .startsWith("maximum: 1.0004 s; 1 of 2 runs");
    }

    @ParameterizedTest
    @CsvSource({
        "outage < 50ms, VIOLATED",
        "outage <= 100ms, PASSED",
        "median outage < 50ms, PASSED",
        "availability > 15%, VIOLATED",
        "availability >= 10%, PASSED",
        "failovers = 20, VIOLATED",
        "failovers = 100, VIOLATED",
        "failovers = 10, VIOLATED"
    })
    void limit_without_a_statistic_holds_for_every_run(String limit, Outcome outcome) {
        assertThat(check(limit, Criteria.NONE, 10, 20, 20, 20, 100).outcome()).isEqualTo(outcome);
    }

    @Test
    void equality_is_met_if_every_run_has_the_value() {
        assertThat(check("failovers = 2", Criteria.NONE, 2, 2).outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void sum_that_reads_like_every_run_is_refused() {
        assertThatThrownBy(() -> Limit.parse("all availability > 99%"))
                .hasMessageContaining("write sum in place of all");
    }

    /// The numbers are those of Wilks' tolerance limits.
    @ParameterizedTest
    @CsvSource({"median, 5", "p90, 29", "p95, 59", "p99, 299"})
    void confidence_needs_as_many_seeds_as_it_says(String statistic, int needed) {
        String limit = statistic + " outage < 1s";

        assertThat(check(limit, confident(), new double[2]).seedsNeeded()).hasValue(needed);
        assertThat(check(limit, confident(), new double[needed - 1]).outcome())
                .isEqualTo(Outcome.UNDECIDED);
        assertThat(check(limit, confident(), new double[needed]).outcome())
                .isEqualTo(Outcome.PASSED);
    }

    /// The campaign has the values 0 to 999, so it exceeds each limit by a little.
    @ParameterizedTest
    @CsvSource({
        "p90 outage < 880, 10",
        "p90 outage < 880, 30",
        "p90 outage < 880, 100",
        "median outage < 470, 30",
        "worst outage < 990, 30",
        "mean outage < 490, 30"
    })
    void with_confidence_few_resamplings_meet_a_limit_that_the_campaign_exceeds(
            String limit, int seeds) {
        var random = new SplittableRandom(1);
        int metCount = 0;
        for (int i = 0; i < 1000; i++)
            if (check(limit, confident(), random.ints(seeds, 0, 1000).asDoubleStream().toArray())
                            .outcome()
                    == Outcome.PASSED) metCount++;

        assertThat(
                        check(
                                        limit,
                                        Criteria.NONE,
                                        IntStream.range(0, 1000).asDoubleStream().toArray())
                                .outcome())
                .isEqualTo(Outcome.VIOLATED);
        assertThat(metCount).isLessThanOrEqualTo(50);
    }

    @Test
    void confidence_does_not_establish_the_excess_of_a_mean() {
        assertThat(check("mean outage < 10", confident(), 9, 12).outcome())
                .isEqualTo(Outcome.UNDECIDED);
        assertThat(check("worst outage < 10", confident(), 9, 12).outcome())
                .isEqualTo(Outcome.VIOLATED);
    }

    @Test
    void missing_runs_cannot_undo_an_excess_of_the_worst_run() {
        assertThat(check("worst outage < 10", Criteria.NONE, 12, Double.NaN).outcome())
                .isEqualTo(Outcome.VIOLATED);
        assertThat(check("worst outage < 10", Criteria.NONE, 9, Double.NaN).outcome())
                .isEqualTo(Outcome.UNDECIDED);
    }

    @ParameterizedTest
    @CsvSource({"5s, VIOLATED", "20s, UNDECIDED"})
    void unfinished_work_exceeds_a_bound_that_it_has_outlasted(String bound, Outcome outcome) {
        Limit limit = Limit.parse("median longest full sync < " + bound);
        var unfinished = Reading.between(Double.NaN, 9000, Double.POSITIVE_INFINITY, "unfinished");
        var readings =
                new Readings(List.of(limit.metric().of(unfinished)), List.of(Evidence.values()));
        var row =
                new RunRow(
                        1,
                        Outcome.PASSED,
                        false,
                        readings,
                        Optional.empty(),
                        Optional.empty(),
                        List.of());

        assertThat(LimitCheck.of(limit, Criteria.NONE, List.of(row), 1).outcome())
                .isEqualTo(outcome);
    }
}
