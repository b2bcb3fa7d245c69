package hearsay.simulations.scenario;

import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.Doubt.Level;

/// The elements of `world.notes`, in which a saved scenario keeps the doubts about its input:
/// `KIND: TEXT`.
final class NoteSyntax {
    /// The notes of 8fc7ff73a and earlier have no kind. Strict mode failed on the one that starts
    /// like this.
    private static final String OLD_GUESSED_TIMEOUT =
            "The input does not show cluster-node-timeout";

    private NoteSyntax() {}

    static String format(Doubt note) {
        return prefixOf(note.kind()) + note.text();
    }

    static Doubt parse(String text) {
        for (Kind kind : Kind.values())
            if (kind.level().compareTo(Level.WARNING) >= 0 && text.startsWith(prefixOf(kind)))
                return kind.about(subjectOf(kind, text), text.substring(prefixOf(kind).length()));
        return (text.startsWith(OLD_GUESSED_TIMEOUT) ? Kind.GUESSED_TIMEOUT : Kind.EARLIER_RELEASE)
                .of(text);
    }

    private static String prefixOf(Kind kind) {
        return kind.keyword() + ": ";
    }

    /// A note has no place for a subject. One about a default ends with the setting to state.
    private static String subjectOf(Kind kind, String text) {
        return kind == Kind.DECISIVE_DEFAULT ? text.replaceFirst("(?s).* (\\S+)\\.$", "$1") : "";
    }
}
