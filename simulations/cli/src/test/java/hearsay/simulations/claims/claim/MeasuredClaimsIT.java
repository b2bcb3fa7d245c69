package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Claims about Redis that are measured on real processes")
@Soak
class MeasuredClaimsIT {

    /// The claims decided by sizes and counts, which do not change on a busy machine.
    private static final Set<String> UNTIMED_CLAIMS =
            Set.of("M05", "M06", "M12", "M13", "P04", "U22");

    static Stream<String> timed() {
        return ClaimCatalogue.all().stream()
                .filter(Claim::isMeasured)
                .map(Claim::id)
                .filter(id -> !UNTIMED_CLAIMS.contains(id));
    }

    static Stream<String> counted() {
        return UNTIMED_CLAIMS.stream().sorted();
    }

    /// The verdicts of timed claims depend on the machine, so `./hearsay check claims --all`
    /// reports them and no test asserts them.
    @ParameterizedTest(name = "{0}")
    @MethodSource("timed")
    void timed_claim_measures_all_metrics_in_its_answer(String id) throws InterruptedException {
        assertThat(measure(id).answer()).doesNotContain(ClaimOutcome.NOT_MEASURED);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("counted")
    void untimed_claim_has_expected_verdict(String id) throws InterruptedException {
        var outcome = measure(id);
        assertThat(outcome.verdict())
                .as(() -> OutcomeFormatter.of(outcome))
                .isEqualTo(outcome.claim().verdict());
        // The claim is about redis-server, but the Hearsay node must give the same result for each
        // bound.
        for (Trial trial : outcome.claim().trials()) {
            String hearsayMetric =
                    trial.bound().metric().replace(" on redis-server", " on hearsay");
            double value =
                    MetricId.count(hearsayMetric)
                            .require(outcome.runsOf(trial).getFirst().measurements());
            assertThat(trial.bound().judge(Reading.exact(value)) == Judgement.HOLDS)
                    .as(hearsayMetric + " is " + value)
                    .isEqualTo(outcome.holds(trial));
        }
    }

    @Test
    void rejects_bound_on_unknown_metric() {
        ExternalTools.require("redis-server");
        var renamed =
                ClaimParser.parse(
                        ClaimCatalogue.find("M05")
                                .sourceText()
                                .replace("on redis-server >", "on redis >"),
                        "M05.conf");

        assertThatThrownBy(() ->
                        new ClaimExperiment(
                                        renamed,
                                        ClaimScale.SMALLEST,
                                        OptionalLong.empty(),
                                        List.of(),
                                        _ -> {})
                                .run())
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("has no such metric");
    }

    private static ClaimOutcome measure(String id) throws InterruptedException {
        ExternalTools.require("redis-server");
        return new ClaimExperiment(
                        ClaimCatalogue.find(id),
                        ClaimScale.SMALLEST,
                        OptionalLong.empty(),
                        List.of(),
                        _ -> {})
                .run();
    }
}
