package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.TestDoubt;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reports that the assertions of a test have held, but that it may not have tested its
/// application. It uses no class of JUnit, because a program may start nodes without it.
final class DoubtfulPass {
    private DoubtfulPass() {}

    /// Returns the failure for the doubts, or null if there are only warnings. In strict mode,
    /// those fail the test too.
    ///
    /// @param test the subject of the message
    /// @param warn shows the text of the warnings
    static @Nullable AssertionError report(
            String test, List<TestDoubt> doubts, boolean isStrict, Consumer<String> warn) {
        if (doubts.isEmpty()) return null;
        if (isStrict || !doubts.stream().allMatch(TestDoubt::isWarning))
            return new AssertionError(
                    "%s has not shown that it tested the application:%s"
                            .formatted(
                                    test,
                                    list(
                                            doubts.stream()
                                                    .filter(doubt -> isStrict || !doubt.isWarning())
                                                    .toList())));
        warn.accept(
                "Hearsay cannot tell whether a fault reached the application, or a check is complete. %s has these warnings:%s\nTo make them errors, set -Dhearsay.strict=true."
                        .formatted(test, list(doubts)));
        return null;
    }

    private static String list(List<TestDoubt> doubts) {
        return doubts.stream()
                .map(doubt ->
                        "\n  %s If that is intended, call acceptDoubt(\"%s\")."
                                .formatted(doubt.text(), doubt.kind().keyword()))
                .collect(Collectors.joining());
    }
}
