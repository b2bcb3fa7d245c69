package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.answer;
import static hearsay.simulations.simulator.run.ScenarioFixture.parse;
import static hearsay.simulations.simulator.run.ScenarioFixture.run;
import static hearsay.simulations.simulator.run.ScenarioFixture.saveAndLoad;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class StrictScenarioTest {
    private static final String BASE =
            "lasts = 2s, workloads = [{ kind = sets, clients = 1, rate = 20 }]\n";

    @Test
    void strict_mode_rejects_a_warning_unless_it_is_accepted() {
        String text = BASE + "world.redis-conf.tcp-keepalive = 60\n";
        RunResult rejected = run(text + "strict = yes, accept = busy-node");

        assertThat(outcomeOf(rejected)).isEqualTo(Outcome.UNDECIDED);
        assertThat(answer(rejected)).contains("Warning (ignored-directive)");
        assertThat(outcomeOf(run(text))).isEqualTo(Outcome.PASSED);
        assertThat(outcomeOf(run(text + "strict = yes, accept = ignored-directive")))
                .isEqualTo(Outcome.PASSED);
    }

    @Test
    void fault_without_effect_is_undecided_unless_it_is_optional() {
        String fault = BASE + "faults = [{ at = 1s, send = 7003, command = FLUSHALL%s }]";

        assertThat(outcomeOf(run(fault.formatted("")))).isEqualTo(Outcome.UNDECIDED);
        assertThat(outcomeOf(run(fault.formatted(", optional = yes")))).isEqualTo(Outcome.PASSED);
    }

    @Test
    void saved_scenario_keeps_its_strictness_and_optional_faults() {
        Scenario saved =
                saveAndLoad(
                        parse(
                                BASE
                                        + "strict = yes, accept = [missed-peak, busy-node], faults = [{ at = 1s, crash = 7003, optional = yes }]"));

        assertThat(saved.criteria().toArguments())
                .containsExactly("--accept=busy-node", "--accept=missed-peak", "--strict=true");
        assertThat(saved.faults().getFirst().isOptional()).isTrue();
    }

    @Test
    void scenario_of_format_4_keeps_the_meaning_of_its_limits() {
        Scenario saved =
                parse(
                        BASE
                                + """
                                format = 4, strict = all, accept = [no-effect, busy-node], conclusive = any, paired-faults = on
                                limits = ["lost writes = 0", "worst failover < 5s", "longest failover < 9s", "all availability > 99%", "p90 outage<1s"]
                                """);

        assertThat(saveAndLoad(saved).criteria().toArguments())
                .filteredOn(argument -> !argument.equals("--limit"))
                .containsExactly(
                        "median lost writes = 0",
                        "worst first failover < 5s",
                        "median longest failover < 9s",
                        "sum availability > 99%",
                        "p90 outage<1s",
                        "--accept=busy-node",
                        "--strict=true");
    }

    @Test
    void former_level_or_misspelt_name_is_refused() {
        assertThatThrownBy(() -> parse(BASE + "strict = all, accept = busy-nod"))
                .hasMessageContainingAll("strict: 'all'", "expected 'busy-node'");
    }

    private static Outcome outcomeOf(RunResult run) {
        Outcome alone = Verdict.of(run).outcome();
        assertThat(VariantResults.of(List.of(run)).verdict().outcome()).isEqualTo(alone);
        return alone;
    }
}
