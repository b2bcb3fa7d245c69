package hearsay.simulations.generated;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Removes entries from a scenario for as long as it shows the same failure.
final class Shrinker {

    /// Matches the keys whose defaults would make a scenario larger, or of another topology.
    private static final String KEPT =
            "lasts|workload.(kind|rate|clients|keys)|world.(masters|standalone|.*down-after|sentinels.(count|failover-timeout)|.*sync-delay)";

    private Shrinker() {}

    static Failure shrink(Failure failure, Cli cli) {
        return shrink(failure, smaller -> reproduce(failure, smaller, cli));
    }

    static Failure shrink(Failure failure, Function<Draft, Optional<Failure>> reproduce) {
        Failure smallest = failure;
        for (String entry : failure.draft().entries().reversed())
            if (!Draft.keyOf(entry).matches(KEPT))
                smallest =
                        reproduce
                                .apply(smallest.draft().without("^" + Pattern.quote(entry) + "$"))
                                .orElse(smallest);
        return smallest.equals(failure) ? failure : shrink(smallest, reproduce);
    }

    private static Optional<Failure> reproduce(Failure failure, Draft smaller, Cli cli) {
        try {
            return Examination.of(smaller, List.of(failure.oracle()), cli).failures().stream()
                    .filter(found -> found.title().equals(failure.title()))
                    .findFirst();
        } catch (Cli.RefusedException _) {
            return Optional.empty();
        }
    }
}
