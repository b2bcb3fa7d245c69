package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ModelComparisonTest {

    @Test
    void medians_may_differ_by_a_tenth() {
        assertThat(new ModelComparison(runs(1090), runs(1000)).differences()).isEmpty();
        assertThat(new ModelComparison(runs(1110), runs(1000)).differences())
                .containsExactly("outage");
    }

    @Test
    void a_violation_on_one_side_is_a_difference() {
        var violated = new InvariantResult.Violated(new Invariant("views-converge", ""), "", 0, "");
        assertThat(new ModelComparison(runs(1000), runs(1000, violated)).differences())
                .containsExactly("views-converge is violated in 0 / 7 of 7 seeds");
        assertThat(new ModelComparison(runs(1000), runs(1000, violated)).isModelSafer()).isTrue();
        assertThat(new ModelComparison(runs(1000, violated), runs(1000)).isModelSafer()).isFalse();
        assertThat(new ModelComparison(runs(1000, violated), runs(1000, violated)).differences())
                .isEmpty();
    }

    @Test
    void a_state_that_only_the_binary_reaches_makes_the_model_safer() {
        var real =
                runs(1000).stream()
                        .map(run -> new ComparedRun(run.result(), List.of("down at the end")))
                        .toList();
        var comparison = new ModelComparison(runs(1000), real);

        assertThat(comparison.differences()).containsExactly("down at the end in 0 / 7 of 7 seeds");
        assertThat(comparison.isModelSafer()).isTrue();
    }

    @Test
    void two_sides_that_both_failed_to_run_do_not_agree() {
        var failed =
                List.of(
                        new ComparedRun(
                                new SeedResult(1, List.of(), List.of(), 0, 0, Optional.empty()),
                                List.of()));
        assertThat(new ModelComparison(failed, failed).differences()).isNotEmpty();
    }

    @Test
    void a_single_violation_asks_for_more_seeds_and_is_not_yet_a_difference() {
        var real = new ArrayList<>(runs(1000));
        real.set(
                0,
                runs(
                                1000,
                                new InvariantResult.Violated(
                                        new Invariant("whole-files", ""), "", 0, ""))
                        .getFirst());
        var comparison = new ModelComparison(runs(1000), real);

        assertThat(comparison.isSuspect()).isTrue();
        assertThat(comparison.differences()).isEmpty();
        assertThat(comparison.unconfirmed())
                .containsExactly("whole-files is violated in 0 / 1 of 7 seeds");
    }

    private static List<ComparedRun> runs(double outage, InvariantResult... failed) {
        return LongStream.rangeClosed(1, 7)
                .mapToObj(seed ->
                        new SeedResult(
                                seed,
                                List.of(failed),
                                List.of(MetricId.OUTAGE.of(outage)),
                                0,
                                0,
                                Optional.empty()))
                .map(run -> new ComparedRun(run, List.of()))
                .toList();
    }
}
