package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.Locale;

/// An inclusive range of seeds: `7`, `1..1000`.
public record SeedRange(long from, long to) {

    /// If none of 30 runs exceeds a limit, at most 10 % of all seeds do, with 95 % confidence.
    public static final SeedRange DEFAULT = of(1, 30);

    public SeedRange {
        if (to < from)
            throw new IllegalArgumentException(
                    "a range of seeds must be ascending: %s is below %s".formatted(to, from));
        if (to - from < 0 || to - from >= 100_000_000)
            throw new IllegalArgumentException("a range may have at most 100000000 seeds");
    }

    /// @throws IllegalArgumentException if the text is neither `A..B` nor a number N, which means
    ///   `1..N`
    public static SeedRange parse(String text) {
        int dots = text.indexOf("..");
        if (dots < 0) return new SeedRange(1, parseSeed(text));
        return new SeedRange(
                parseSeed(text.substring(0, dots)), parseSeed(text.substring(dots + 2)));
    }

    public static long parseSeed(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException(
                    "'%s' is not a seed; expected an integer or a range such as 1..100"
                            .formatted(text));
        }
    }

    /// Returns the seeds for a scenario in virtual time if the user chooses none. One run says too
    /// little about a limit.
    public static SeedRange defaultFor(Scenario scenario) {
        return scenario.seed().isPresent() || scenario.criteria().limits().isEmpty()
                ? of(scenario.seed().orElse(1), 1)
                : DEFAULT;
    }

    public static SeedRange of(long first, int count) {
        return new SeedRange(first, first + count - 1);
    }

    public int count() {
        return (int) (to - from + 1);
    }

    public boolean contains(long seed) {
        return seed >= from && seed <= to;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s..%s", from, to);
    }
}
