package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;

/// The elements of `world.notes`, in which a saved scenario keeps the doubts about its input:
/// `KIND: TEXT`.
final class NoteSyntax {
    private NoteSyntax() {}

    static String format(Doubt note) {
        return prefixOf(note.kind()) + note.text();
    }

    /// A note of an earlier release may have no kind, or one that no longer exists.
    static Doubt parse(String text) {
        for (Kind kind : Kind.values())
            if (text.startsWith(prefixOf(kind)))
                return kind.of(text.substring(prefixOf(kind).length()));
        return Kind.COPIED_INPUT.of(text);
    }

    private static String prefixOf(Kind kind) {
        return kind.keyword() + ": ";
    }
}
