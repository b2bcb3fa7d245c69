package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigOrigin;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Collects the errors in a scenario file, each with its location: `kill.conf: 3: …`.
public final class ScenarioErrors {

    /// Matches an option in the origin of a value that HOCON has merged from several sources.
    private static final Pattern SETTING = Pattern.compile("(?<=merge of |,)--set [^,:]+");

    private final Set<InvalidScenarioException.Problem> errors = new LinkedHashSet<>();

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
        List<String> settings =
                SETTING.matcher(origin.description())
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .toList();
        String where = settings.isEmpty() ? fileName(origin) : String.join(", ", settings);
        int line = settings.isEmpty() ? Math.max(0, origin.lineNumber()) : 0;
        var error =
                new InvalidScenarioException.Problem(where, line, withoutRepeatedKey(where, text));
        errors.add(error);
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

    /// @throws InvalidScenarioException if any error was collected
    public void throwIfAny() {
        if (!errors.isEmpty()) throw new InvalidScenarioException(List.copyOf(errors));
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
