package hearsay.simulations.dev.experiment.histories.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {

    private static final List<Step> STEPS = HistoryKind.CLUSTER.parse("kill 0, start 0");

    @Test
    void equal_first_runs_are_not_repeated() throws Exception {
        Runs real = runs("real", "ab");
        assertThat(Comparison.of(real, runs("virtual", "ab"), 3, 1).verdict())
                .isEqualTo(Comparison.Verdict.SAME);
        assertThat(real.transcripts()).hasSize(1);
    }

    @Test
    void race_needs_both_outcomes_from_the_real_servers() throws Exception {
        Comparison result = compare(runs("real", "ab", "ab", "xb"), runs("virtual", "xb"));
        assertThat(result.verdict()).isEqualTo(Comparison.Verdict.RACE);
        assertThat(result.frequencies()).contains("1 of 3 runs on real");
    }

    @Test
    void outcome_that_only_hearsay_gives_is_not_a_confirmed_race() throws Exception {
        Comparison result = compare(runs("real", "ab"), runs("virtual", "xb", "ab"));
        assertThat(result.verdict()).isEqualTo(Comparison.Verdict.UNCONFIRMED_RACE);
        assertThat(result.frequencies()).contains("0 of 4 runs on real");
    }

    @Test
    void race_does_not_hide_a_later_difference() throws Exception {
        Comparison result = compare(runs("real", "ab", "xb"), runs("virtual", "xy", "ay"));
        assertThat(result.verdict()).isEqualTo(Comparison.Verdict.DIFFERENT);
        assertThat(result.difference())
                .contains(new Difference(STEPS, "real", List.of("b"), "virtual", List.of("y")));
    }

    @Test
    void blocked_clients_replies_may_come_from_different_runs() throws Exception {
        assertThat(compare(runs("real", "11", "12"), runs("virtual", "12", "21")).verdict())
                .isEqualTo(Comparison.Verdict.RACE);
        assertThat(compare(runs("real", "11"), runs("virtual", "12", "22")).verdict())
                .isEqualTo(Comparison.Verdict.DIFFERENT);
    }

    @Test
    void saved_runs_are_loaded_instead_of_repeated(@TempDir Path directory) throws Exception {
        var saved =
                new Runs(
                        new ScriptedSide("real", List.of("ab", "xy")),
                        STEPS,
                        Optional.of(directory));
        saved.extendTo(2);
        var loaded =
                new Runs(new ScriptedSide("real", List.of("zz")), STEPS, Optional.of(directory));
        loaded.loadSaved();
        loaded.extendTo(2);
        assertThat(loaded.transcripts()).isEqualTo(saved.transcripts());
    }

    @Test
    void truncated_saved_run_is_rejected(@TempDir Path directory) throws Exception {
        var side = new ScriptedSide("real", List.of("a"));
        new Runs(side, STEPS, Optional.of(directory)).extendTo(1);
        assertThatThrownBy(new Runs(side, STEPS, Optional.of(directory))::loadSaved)
                .hasMessageContaining("does not have one paragraph for each of 2 steps");
    }

    private static Comparison compare(Runs real, Runs hearsay) throws Exception {
        return Comparison.of(real, hearsay, 3, 1);
    }

    private static Runs runs(String name, String... outcomes) {
        return new Runs(new ScriptedSide(name, List.of(outcomes)), STEPS, Optional.empty());
    }

    /// @param outcomes one per run, of which the last repeats. Each step is a letter, or a digit
    ///   for a blocked client's reply.
    private record ScriptedSide(String name, List<String> outcomes) implements Side {

        @Override
        public Transcript run(List<Step> steps, int run) {
            String outcome = outcomes.get(Math.min(run, outcomes.size() - 1));
            return new Transcript(
                    outcome.chars()
                            .mapToObj(c ->
                                    List.of((Character.isDigit(c) ? "BLPOP a: " : "") + (char) c))
                            .toList());
        }

        @Override
        public void markSucceeded() {}

        @Override
        public void close() {}
    }
}
