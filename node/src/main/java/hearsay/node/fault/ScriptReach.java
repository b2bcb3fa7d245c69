package hearsay.node.fault;

import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.Flag;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The commands and keys that a Lua script may use, as far as its text shows.
///
/// @param commands the names that it calls literally, in lower case
/// @param callsOthers true if it computes a name, or gives `redis.call` an alias
/// @param buildsKeys true unless each call starts with an element of KEYS or has no arguments
record ScriptReach(Set<String> commands, boolean callsOthers, boolean buildsKeys) {
    static final ScriptReach UNKNOWN = new ScriptReach(Set.of(), true, true);

    private static final Pattern CALL =
            Pattern.compile(
                    "[.'\"]\\s*p?call\\b(?:\\s*\\(\\s*['\"](?<name>[\\w.]+)['\"]\\s*(?=[,)])"
                            + "(?<declared>\\)|,\\s*KEYS\\[\\w+]\\s*[,)])?)?");

    static ScriptReach of(String source) {
        var commands = new TreeSet<String>();
        boolean buildsKeys = false;
        for (var call = CALL.matcher(source); call.find(); ) {
            String name = call.group("name");
            if (name == null) return UNKNOWN;
            commands.add(name.toLowerCase(Locale.ROOT));
            buildsKeys |= call.group("declared") == null;
        }
        return new ScriptReach(commands, false, buildsKeys);
    }

    ScriptReach union(ScriptReach other) {
        var both = new TreeSet<>(commands);
        both.addAll(other.commands);
        return new ScriptReach(
                both, callsOthers || other.callsOthers, buildsKeys || other.buildsKeys);
    }

    /// @param isReadOnly true if the server would refuse the script's writes
    boolean mayCall(CommandFilter filter, CommandTable table, boolean isReadOnly) {
        for (var command : table.all()) {
            if (!callsOthers && !commands.contains(command.fullName())) continue;
            if (command.is(Flag.NOSCRIPT) || (isReadOnly && command.categories().contains("write")))
                continue;
            if (filter.matchesName(command.fullName(), command.categories())) return true;
        }
        return filter.commands().stream().anyMatch(entry -> mayCallUnlisted(entry, table));
    }

    /// Covers subcommands and the commands of modules, whose categories are not known here.
    private boolean mayCallUnlisted(String entry, CommandTable table) {
        if (entry.startsWith("@"))
            return commands.stream().anyMatch(name -> isUnlisted(name, table));
        String name = entry.split("\\|", 2)[0];
        return isUnlisted(name, table) && (callsOthers || commands.contains(name));
    }

    private static boolean isUnlisted(String name, CommandTable table) {
        var command = table.find(name);
        return command == null || command.isContainer();
    }
}
