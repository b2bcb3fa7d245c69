package hearsay.simulations.review;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Reviewer;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@Soak
@ComputeOnly
class LargeReviewIT {

    @Test
    void twenty_simultaneous_failovers_succeed_despite_competing_elections() throws Exception {
        Inventory inventory =
                InventoryReader.read(
                        ReviewCommandIT.readSample("14-120-nodes-on-three-hosts"),
                        "input",
                        Optional.empty());

        Review review =
                Reviewer.review(
                        inventory,
                        new ReviewQuery.SingleFailures(),
                        new ReviewEffort(1, false, true),
                        _ -> {});

        Finding machine = review.answers().getFirst().survey().findings().getFirst();
        assertThat(review.verdict()).isEqualTo(ReviewVerdict.SAFE);
        assertThat(machine.impact().failedMasters()).hasSize(20);
        assertThat(machine.outageMillis().orElseThrow()).isGreaterThan(15_000);
    }
}
