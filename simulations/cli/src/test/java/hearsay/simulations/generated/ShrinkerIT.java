package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

@ComputeOnly
class ShrinkerIT {

    @Test
    void keeps_only_the_entries_that_the_failure_needs() {
        var draft =
                new Draft(
                        1,
                        List.of(
                                "lasts = 12s",
                                "fault = a",
                                "world.nat = yes",
                                "fault = b",
                                "fault = c"));

        // The last fault can go only after the first.
        Predicate<Draft> fails = each -> each.has("= b") && (each.has("= c") || !each.has("= a"));
        Failure shrunk =
                Shrinker.shrink(
                        failureOf(draft),
                        smaller -> Optional.of(smaller).filter(fails).map(ShrinkerIT::failureOf));

        assertThat(shrunk.draft().entries()).containsExactly("lasts = 12s", "fault = b");
    }

    private static Failure failureOf(Draft draft) {
        return new Failure(Oracle.SAFETY, "planted", "", draft);
    }
}
