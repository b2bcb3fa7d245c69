package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.claims.claim.metric.MetricCollector;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Claims about Redis")
class ClaimCatalogueTest {

    private static final String VALID_CLAIM =
            """
            about = "Is it?"
            claim {
              statement = "It is.", verdict = holds, scenario = kill-master
              decides = "failovers > 0", answer = "It is."
            }
            """;

    private static final RunMetrics NO_METRICS = new RunMetrics(List.of(), List.of());

    static Stream<String> in_virtual_time() {
        return ClaimCatalogue.all().stream()
                .filter(candidate -> !candidate.isMeasured())
                .map(Claim::id);
    }

    static Stream<String> with_a_fault() {
        return in_virtual_time().filter(id -> !ClaimCatalogue.find(id).fault().isEmpty());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("with_a_fault")
    void suggested_fault_is_valid_for_its_scenario(String id) {
        Claim claim = ClaimCatalogue.find(id);
        for (Trial trial : claim.trials())
            if (trial.subject() instanceof Trial.Simulated simulated)
                assertThat(
                                ClaimExperiment.buildScenario(
                                                claim, simulated, List.of(claim.fault()))
                                        .faults())
                        .hasSizeGreaterThan(
                                ClaimExperiment.buildScenario(claim, simulated, List.of())
                                        .faults()
                                        .size());
    }

    @Test
    void suggests_closest_matches_for_unknown_claim() {
        assertThatThrownBy(() -> ClaimCatalogue.find("R91"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith(
                        "There is no claim 'R91'. The closest matches:\n  R09  Replicas do not");
        assertThatThrownBy(() -> ClaimCatalogue.find("tryagain"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("  C06  A slot moves key by key");
    }

    @Test
    void reports_file_errors_with_line_number() {
        assertThat(ClaimParser.parse(VALID_CLAIM, "R99.conf").verdictText()).isEqualTo("holds");
        assertThatThrownBy(() ->
                        ClaimParser.parse(VALID_CLAIM.replace("answer", "anwser"), "R99.conf"))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("R99.conf: 4: unknown key 'anwser'");
        assertThatThrownBy(
                        () -> ClaimParser.parse(VALID_CLAIM.replace("holds", "true"), "R99.conf"))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("expected holds, holds on a condition, or wrong");
        assertThatThrownBy(() -> ClaimParser.parse(VALID_CLAIM, "draft/lost.conf"))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessage(
                        "draft/lost.conf: a claim file must be named after its chapter and a number, as in R10.conf");
        assertThatThrownBy(() -> ClaimParser.parse(VALID_CLAIM.replace("> 0", ""), "R99.conf"))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("expected a metric and a bound");
    }

    @Test
    void accepts_legacy_keys_of_first_release() {
        String current = VALID_CLAIM.replace("verdict", "metrics = [slot-spread], verdict");
        Claim legacyClaim =
                read(
                        current.replace("scenario", "story")
                                .replace("metrics", "figures")
                                .replace("statement", "says"));

        assertThat(legacyClaim.statement()).isEqualTo("It is.");
        assertThat(legacyClaim.trials()).isEqualTo(read(current).trials());
        assertThat(legacyClaim.collectors()).containsExactly(MetricCollector.SLOT_SPREAD);
        assertThatThrownBy(() -> read(VALID_CLAIM.replace("verdict", "story = lock, verdict")))
                .hasMessageContaining("'story' is the old name of 'scenario'");
    }

    @Test
    void parser_rejects_unknown_measurement_collector_or_trial() {
        assertThatThrownBy(() ->
                        read(VALID_CLAIM.replace("scenario = kill-master", "measure = fsnyc")))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("'fsnyc' is unknown; expected one of");
        assertThatThrownBy(
                        () -> read(VALID_CLAIM.replace("verdict", "metrics = [spread], verdict")))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("'spread' is unknown; expected one of slot-spread");
        assertThatThrownBy(
                        () -> read(VALID_CLAIM.replace("answer = \"", "answer = \"{calm: outage}")))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("there is no trial 'calm'");
    }

    @Test
    void unmeasured_duration_is_undecided() {
        ClaimOutcome outcome = outcome("failover < 5000", NO_METRICS);

        assertThat(outcome.isAsExpected()).isFalse();
        assertThat(OutcomeFormatter.of(outcome)).contains("Undecided", ClaimOutcome.NOT_MEASURED);
    }

    @Test
    void excludes_runs_without_a_duration() {
        var measured = new RunMetrics(List.of(MetricId.FAILOVER.of(3000)), List.of());

        ClaimOutcome outcome = outcome("least failover > 2000", measured, NO_METRICS);

        assertThat(outcome.tableRow(outcome.claim().trials().getFirst()))
                .containsExactly("least failover", "> 2.0 s", "3.0 s", "1 of 2");
    }

    @Test
    void missing_event_counts_as_zero() {
        var withEvents = new RunMetrics(List.of(), List.of(Metric.count("a job was lost", 4)));

        assertThat(outcome("share a job was lost = 2", withEvents, NO_METRICS).isAsExpected())
                .isTrue();
        assertThat(outcome("MOVED errors = 0", NO_METRICS).isAsExpected()).isTrue();
        assertThatThrownBy(() -> outcome("a jab was lost = 0", withEvents))
                .hasMessageContaining("Use one of: a job was lost");
    }

    private static ClaimOutcome outcome(String bound, RunMetrics... runs) {
        Claim claim = read(VALID_CLAIM.replace("failovers > 0", bound));
        return new ClaimOutcome(
                claim,
                Map.of(claim.trials().getFirst().subject(), List.of(runs)),
                Verdict.ofEach(List.of()),
                List.of(),
                1);
    }

    private static Claim read(String text) {
        return ClaimParser.parse(text, "R99.conf");
    }
}
