package hearsay.simulations.launcher.deployment;

import java.util.List;
import java.util.Locale;

/// A line of the input, or the part of one, that was not understood.
///
/// @param excerpt the start of the text, without control characters and possible secrets
public record IgnoredLine(String source, int lineNumber, String excerpt) {

    private static final int MAX_LENGTH = 70;
    private static final List<String> SECRET_MARKERS =
            List.of("pass", "auth", "secret", "token", "user", "acl", "://", " -a ");

    /// @param previousLine needed because in a reply a password is on the line after its
    ///   directive's name
    public static IgnoredLine of(String source, int lineNumber, String text, String previousLine) {
        boolean isSecret = mayBeSecret(text) || mayBeSecret(previousLine);
        return new IgnoredLine(
                source,
                lineNumber,
                isSecret ? "(a line that may contain a password)" : excerpt(text));
    }

    private static boolean mayBeSecret(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return SECRET_MARKERS.stream().anyMatch(lowerCase::contains);
    }

    private static String excerpt(String text) {
        String start = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
        return start.replace('\t', ' ').replaceAll("[\\p{Cc}\\uFFFD]", "?");
    }

    @Override
    public String toString() {
        return "%s, line %s: %s".formatted(source, lineNumber, excerpt);
    }
}
