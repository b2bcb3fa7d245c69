package hearsay.simulations.step;

import hearsay.gossip.version.Release;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Marks a step that some releases do not pass.
///
/// @param releases separated by commas, as in `redis, valkey >= 8.0 < 8.1.2`
/// @param isBug false if those releases differ by design
public record KnownFailure(String releases, boolean isBug, String reason) {

    private static final Pattern BOUND =
            Pattern.compile("\\s*(<|>=)\\s*(\\d{1,3})(?:\\.(\\d{1,3}))?(?:\\.(\\d{1,3}))?");

    public KnownFailure {
        for (String range : releases.split(",", -1))
            if (!BOUND.matcher(range).replaceAll("").strip().matches("redis|valkey"))
                throw new IllegalArgumentException(
                        "fails-on: '%s' is not a range of releases; expected for instance \"redis, valkey >= 8.0 < 8.1.2\""
                                .formatted(range.strip()));
    }

    public boolean appliesTo(Release release) {
        return Stream.of(releases.split(","))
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

    public String describe() {
        return (isBug ? "Known bug of " : "Known difference of ") + releases + ": " + reason;
    }
}
