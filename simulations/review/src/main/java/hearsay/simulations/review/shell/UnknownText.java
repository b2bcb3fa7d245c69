package hearsay.simulations.review.shell;

import hearsay.simulations.launcher.deployment.config.ConfigLine;

/// The placeholder for a value that the manifests do not show, such as a Secret. A script may pass
/// it on, but must not branch on its content.
public final class UnknownText {

    /// A private-use character, which no script contains.
    public static final String VALUE = ConfigLine.HIDDEN;

    private static final int MAX_EXCERPT_LENGTH = 60;

    private UnknownText() {}

    /// @throws UnsupportedScriptException if the text contains the placeholder
    public static String requireKnown(String text) {
        if (text.contains(VALUE))
            throw new UnsupportedScriptException(
                    "it depends on a value that is not in the input, such as a Secret");
        return text;
    }

    /// Returns the beginning of the text on one line and without passwords, for a message.
    public static String excerpt(String text) {
        String line =
                text.replace(VALUE, "?")
                        .strip()
                        .replaceAll("\\s+", " ")
                        .replaceAll("(?<=-a |pass |AUTH=)\\S+", "...");
        return line.length() <= MAX_EXCERPT_LENGTH
                ? line
                : line.substring(0, MAX_EXCERPT_LENGTH) + "...";
    }
}
