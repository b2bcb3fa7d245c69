package hearsay.simulations.syntax;

import com.typesafe.config.ConfigOrigin;
import hearsay.simulations.story.BadStory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Collects the errors in a scenario file, each with its location: `kill.conf: 3: …`.
public final class ScenarioErrors {

    private final List<BadStory.Mistake> errors = new ArrayList<>();

    private boolean isForRealServers;

    /// Makes [#addForModel] do nothing, because the servers will check their own configuration.
    public void assumeRealServers() {
        isForRealServers = true;
    }

    /// Adds an error about a directive that our nodes refuse, but a real server may accept.
    public void addForModel(ConfigOrigin origin, String text) {
        if (!isForRealServers) add(origin, text);
    }

    public void add(ConfigOrigin origin, String text) {
        String where = fileName(origin);
        var error =
                new BadStory.Mistake(
                        where, Math.max(0, origin.lineNumber()), withoutRepeatedKey(where, text));
        if (!errors.contains(error)) errors.add(error);
    }

    /// Adds an error for a word that is not among the known ones.
    public void addUnknown(
            ConfigOrigin origin, String kind, String word, Collection<String> known) {
        add(
                origin,
                "unknown "
                        + kind
                        + " '"
                        + word
                        + "'; expected "
                        + SpellingSuggester.formatChoices(word, known));
    }

    public int count() {
        return errors.size();
    }

    /// @throws BadStory if any error was collected
    public void throwIfAny() {
        if (!errors.isEmpty()) throw new BadStory(errors);
    }

    /// Removes the key from the start of a message if its option, such as `--set rules`, names it.
    private static String withoutRepeatedKey(String where, String text) {
        String[] parts = text.split(": ", 2);
        return parts.length == 2 && where.equals("--set " + parts[0]) ? parts[1] : text;
    }

    /// Returns the file name. An origin's description is the file name, a colon and the line.
    private static String fileName(ConfigOrigin origin) {
        return origin.description().replaceFirst(": [0-9]+(-[0-9]+)?$", "");
    }
}
