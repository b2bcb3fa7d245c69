package hearsay.simulations.clients.situation;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.input.Resources;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/// Finds situations among the built-in ones and the user's files.
public final class Situations {

    private static final String DIRECTORY = "situations";
    private static final String EXTENSION = ".conf";

    private Situations() {}

    /// Returns the rows of the table.
    public static List<Situation> table() {
        return Resources.index(DIRECTORY, false).stream().map(Situations::builtIn).toList();
    }

    /// Returns the rows of the table, and the situations that run only if they are named.
    public static List<Situation> all() {
        return Resources.index(DIRECTORY, true).stream().map(Situations::builtIn).toList();
    }

    /// Returns the situations that names, glob patterns or paths select, without duplicates.
    ///
    /// @throws InputException if an argument selects nothing, or a file is invalid
    public static List<Situation> select(List<String> arguments) {
        var selected = new LinkedHashMap<String, Situation>();
        for (String argument : arguments) {
            for (Situation situation : select(argument)) {
                var earlier = selected.putIfAbsent(situation.name(), situation);
                if (earlier != null && !earlier.equals(situation))
                    throw new InputException(
                            argument, "has the same name as another situation; rename the file");
            }
        }
        return List.copyOf(selected.values());
    }

    private static List<Situation> select(String argument) {
        if (argument.endsWith(EXTENSION)) {
            Path file = Path.of(argument);
            String text = TextFileReader.read(file);
            String name = String.valueOf(file.getFileName());
            return List.of(
                    SituationReader.read(
                            name.substring(0, name.length() - EXTENSION.length()), argument, text));
        }
        if (Resources.index(DIRECTORY, true).contains(argument)) return List.of(builtIn(argument));
        var matches =
                Resources.index(DIRECTORY, false).stream()
                        .filter(name -> Keywords.matchesAny(List.of(argument), name))
                        .map(Situations::builtIn)
                        .toList();
        if (!matches.isEmpty()) return matches;
        throw CommandFailedException.usage(
                argument
                        + " matches no situation; expected a name from --list, a glob pattern or a .conf file");
    }

    private static Situation builtIn(String name) {
        return SituationReader.read(name, name, Resources.read(DIRECTORY + "/" + name + EXTENSION));
    }
}
