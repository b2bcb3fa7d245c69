package hearsay.node.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.keyspace.Glob;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Selects client commands, for a fault or a query of the log. All parts must match, and an empty
/// part matches everything. The strings are glob patterns, as for KEYS.
///
/// @param commands alternatives, each a command (`incr`), a subcommand (`client|list`) or an ACL
///   category (`@write`)
/// @param key matches if any of the command's keys does, byte by byte; `\x80` to `\xff` stand for
///   those bytes
/// @param client the name from CLIENT SETNAME
/// @param library the name from CLIENT SETINFO LIB-NAME
/// @param user the ACL user
/// @param address the client's `ip:port`
public record CommandFilter(
        List<String> commands,
        String key,
        String client,
        String library,
        String user,
        String address) {

    public static final CommandFilter ANY = new CommandFilter(List.of(), "", "", "", "", "");
    public static final int MAX_LENGTH = 1024;

    public CommandFilter {
        commands = commands.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        requireShort("command", String.join(",", commands));
        requireShort("key", key);
        requireShort("client", client);
        requireShort("library", library);
        requireShort("user", user);
        requireShort("address", address);
    }

    /// Returns a filter for one command on the keys that match a pattern.
    public static CommandFilter of(String command, String key) {
        return new CommandFilter(List.of(command), key, "", "", "", "");
    }

    private static void requireShort(String field, String value) {
        if (value.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "%s: expected at most %s characters, but was %s"
                            .formatted(field, MAX_LENGTH, value.length()));
        }
    }

    boolean matchesEveryCommand() {
        return commands.isEmpty() && key.isEmpty();
    }

    boolean usesOnlyAddress() {
        return matchesEveryCommand() && client.isEmpty() && library.isEmpty() && user.isEmpty();
    }

    boolean matches(ClientIdentity identity) {
        return matches(client, identity.name())
                && matches(library, identity.library())
                && matches(user, identity.user())
                && matches(address, identity.address());
    }

    boolean matches(CommandSummary command) {
        return matchesName(command.name(), command.categories())
                && (key.isEmpty() || matchesAnyKey(command.keys()));
    }

    /// @param fullName a command's name in lower case, such as `get` or `client|list`
    boolean matchesName(String fullName, Set<String> categories) {
        for (var entry : commands) {
            boolean isMatch =
                    entry.startsWith("@")
                            ? categories.contains(entry.substring(1))
                            : fullName.equals(entry)
                                    || (fullName.startsWith(entry)
                                            && fullName.charAt(entry.length()) == '|');
            if (isMatch) return true;
        }
        return commands.isEmpty();
    }

    boolean matchesAnyKey(List<byte[]> keys) {
        var pattern = BinaryText.parse(key);
        for (var name : keys) {
            // As in KEYS, `*` also matches the empty key.
            if (key.equals("*") || Glob.matches(pattern, name)) return true;
        }
        return false;
    }

    boolean matchesAddress(ClientIdentity identity) {
        return matches(address, identity.address());
    }

    private static boolean matches(String pattern, String text) {
        return pattern.isEmpty() || Glob.matches(pattern.getBytes(UTF_8), text.getBytes(UTF_8));
    }
}
