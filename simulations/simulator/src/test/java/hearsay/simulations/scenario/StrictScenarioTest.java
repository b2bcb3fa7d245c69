package hearsay.simulations.scenario;

import static hearsay.simulations.scenario.ScenarioFixture.answer;
import static hearsay.simulations.scenario.ScenarioFixture.parse;
import static hearsay.simulations.scenario.ScenarioFixture.run;
import static hearsay.simulations.scenario.ScenarioFixture.saveAndLoad;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.StrictLevel;
import hearsay.simulations.runner.VariantResults;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictScenarioTest {
    private static final String BASE =
            "lasts = 2s, workloads = [{ kind = sets, clients = 1, rate = 20 }]\n";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "no-effect | PASSED | faults = [{ at = 1s, send = 7003, command = FLUSHALL }]",
                "ignored-directive | PASSED | world.redis-conf.tcp-keepalive = 60",
                "early-end | UNDECIDED | ends-when-healthy = 1s, faults = [{ at = 1s, restart = 7003 }], limits = [\"worst availability > 50%\"]"
            })
    void warning_fails_the_level_all_unless_it_is_accepted(
            String name, Outcome inStrictMode, String text) {
        String strict = BASE + text + "\nstrict = ";
        RunResult rejected = run(strict + "all, accept = weak-step");

        assertThat(outcomeOf(rejected)).isEqualTo(Outcome.UNDECIDED);
        assertThat(answer(rejected)).contains("Warning (" + name + ")");
        assertThat(outcomeOf(run(strict + "yes"))).isEqualTo(inStrictMode);
        assertThat(outcomeOf(run(strict + "all, accept = " + name))).isEqualTo(Outcome.PASSED);
    }

    @Test
    void strict_mode_does_not_grow() {
        assertThat(Stream.of(Kind.values()).filter(StrictLevel.STRICT::rejects).map(Kind::keyword))
                .containsExactly("weak-limit", "early-end", "later-failover", "few-seeds");
    }

    @Test
    void saved_scenario_keeps_its_level_and_acceptances() {
        Scenario scenario = parse(BASE + "strict = all, accept = [weak-step, no-effect]");

        assertThat(saveAndLoad(scenario).criteria().toArguments())
                .containsExactly("--accept=no-effect", "--accept=weak-step", "--strict=all");
    }

    @Test
    void misspelt_level_or_name_is_refused() {
        assertThatThrownBy(() -> parse(BASE + "strict = al, accept = no-efect"))
                .hasMessageContainingAll("'al' is not a strict level", "expected 'no-effect'");
    }

    private static Outcome outcomeOf(RunResult run) {
        Outcome alone = Verdict.of(run).outcome();
        assertThat(VariantResults.of(List.of(run)).verdict().outcome()).isEqualTo(alone);
        return alone;
    }
}
