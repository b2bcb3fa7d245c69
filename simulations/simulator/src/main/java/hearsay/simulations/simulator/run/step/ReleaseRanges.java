package hearsay.simulations.simulator.run.step;

import hearsay.gossip.version.Release;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A set of releases of Redis and Valkey.
///
/// @param text ranges that are separated by commas, as in `redis, valkey >= 8.0 < 8.1.2`
public record ReleaseRanges(String text) {
    private static final Pattern BOUND =
            Pattern.compile("\\s*(<|>=)\\s*(\\d{1,3})(?:\\.(\\d{1,3}))?(?:\\.(\\d{1,3}))?");

    public ReleaseRanges {
        for (String range : text.split(",", -1))
            if (!BOUND.matcher(range).replaceAll("").strip().matches("redis|valkey"))
                throw new IllegalArgumentException(
                        "'%s' is not a range of releases; expected for instance \"redis, valkey >= 8.0 < 8.1.2\""
                                .formatted(range.strip()));
    }

    public boolean contains(Release release) {
        return Stream.of(text.split(","))
                .anyMatch(range ->
                        range.contains("valkey") == release.isValkey()
                                && BOUND.matcher(range)
                                        .results()
                                        .allMatch(bound -> isWithin(release, bound)));
    }

    private static boolean isWithin(Release release, MatchResult bound) {
        int[] numbers =
                IntStream.rangeClosed(2, 4)
                        .map(group ->
                                Integer.parseInt(
                                        Objects.requireNonNullElse(bound.group(group), "0")))
                        .toArray();
        boolean isOlder =
                Arrays.compare(
                                new int[] {release.major(), release.minor(), release.patch()},
                                numbers)
                        < 0;
        return isOlder == bound.group(1).equals("<");
    }
}
