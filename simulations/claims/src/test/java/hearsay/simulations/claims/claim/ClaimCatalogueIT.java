package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.tiers.ComputeOnly;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs each claim that is decided in virtual time.
@ComputeOnly
class ClaimCatalogueIT {

    @Test
    void rejects_unknown_metric_before_running() {
        String text =
                """
                about = "Is it?"
                claim {
                  statement = "It is.", verdict = holds, scenario = kill-master
                  decides = "failowers < 1", answer = "It is."
                }
                """;
        Claim claim = ClaimParser.parse(text, "R99.conf");
        List<String> steps = new ArrayList<>();
        var experiment =
                new ClaimExperiment(
                        claim, ClaimScale.SMALLEST, OptionalLong.empty(), List.of(), steps::add);

        assertThatThrownBy(experiment::run)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("R99 uses 'failowers', but has no such metric");
        assertThat(steps).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("hearsay.simulations.claims.claim.ClaimCatalogueTest#in_virtual_time")
    void simulated_claim_has_expected_verdict(String id) throws InterruptedException {
        var outcome =
                new ClaimExperiment(
                                ClaimCatalogue.find(id),
                                ClaimScale.SMALLEST,
                                OptionalLong.empty(),
                                List.of(),
                                _ -> {})
                        .run();
        assertThat(outcome.gaps()).isEmpty();
        assertThat(outcome.verdict())
                .as(() -> OutcomeFormatter.of(outcome))
                .isEqualTo(outcome.claim().verdict());
        assertThat(OutcomeFormatter.of(outcome)).doesNotContain(ClaimOutcome.NOT_MEASURED);
    }
}
