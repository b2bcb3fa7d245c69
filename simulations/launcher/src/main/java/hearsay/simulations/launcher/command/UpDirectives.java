package hearsay.simulations.launcher.command;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.launcher.program.NodeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/// Parses redis.conf directives on the command line of `up`, in redis-server's `--name value ...`
/// form.
final class UpDirectives {

    /// Directives that `up` must set itself.
    private static final Set<String> RESERVED =
            new TreeSet<>(
                    List.of(
                            "port",
                            "bind",
                            "dir",
                            "pidfile",
                            "logfile",
                            "daemonize",
                            "cluster-enabled",
                            "cluster-config-file",
                            "cluster-port",
                            "hearsay-seed-nodes",
                            "hearsay-cut-off",
                            "replicaof",
                            "slaveof"));

    /// `--user app on '>secret' +@all` is a valid redis.conf line, but not a directive with a
    /// value.
    private static final String USER = "user";

    private static final String RENAME = "rename-command";

    private UpDirectives() {}

    static boolean renames(List<List<String>> directives, String command) {
        return directives.stream()
                .anyMatch(line ->
                        line.getFirst().equalsIgnoreCase(RENAME)
                                && line.get(1).equalsIgnoreCase(command));
    }

    /// Returns the names of the directives that the user may set.
    static List<String> settableNames() {
        return Stream.concat(
                        Stream.of(USER),
                        hearsay.node.config.Directives.ALL.stream()
                                .map(directive -> directive.name())
                                .filter(name -> !RESERVED.contains(name)))
                .toList();
    }

    /// Returns each directive's name and values, in order.
    static List<List<String>> parse(List<String> args) {
        List<List<String>> directives = new ArrayList<>();
        for (String arg : args) {
            if (arg.startsWith("--")) {
                String name = arg.substring(2);

                directives.add(new ArrayList<>(List.of(name)));
            } else if (directives.isEmpty()) {
                throw CommandFailedException.usage(
                        "'" + arg + "' is neither an option of up nor a directive.");
            } else {
                directives.getLast().add(arg);
            }
        }
        directives.forEach(UpDirectives::convertNodeTimeout);
        for (List<String> directive : directives)
            if (directive.getFirst().equals(USER)) splitRules(directive);
        return directives;
    }

    /// Accepts a unit in `--cluster-node-timeout`, as the other commands with that option do.
    private static void convertNodeTimeout(List<String> directive) {
        if (directive.size() != 2 || !directive.getFirst().equals("cluster-node-timeout")) return;
        if (directive.get(1).matches("[0-9]+")) return;
        try {
            directive.set(1, new TimeOption.Millis().convert(directive.get(1)).toString());
        } catch (TypeConversionException e) {
            throw CommandFailedException.usage("--cluster-node-timeout: " + e.getMessage());
        }
    }

    /// Checks directives, and returns them with the login that replicas need.
    ///
    /// @throws CommandFailedException if a directive is unknown or reserved for `up`
    static List<List<String>> complete(List<List<String>> given, NodeKind program) {
        List<List<String>> directives = new ArrayList<>();
        for (List<String> directive : given) directives.add(new ArrayList<>(directive));
        for (List<String> directive : directives) {
            check(directive.getFirst(), program);
            if (directive.getFirst().equals(USER)) splitRules(directive);
            if (directive.size() == 1)
                throw CommandFailedException.usage(
                        "The directive --" + directive.getFirst() + " needs a value.");
        }
        for (String command : List.of("PING", "INFO", "CLUSTER"))
            if (renames(directives, command))
                throw CommandFailedException.usage(
                        "%s cannot be renamed, because the launcher needs it to observe the nodes."
                                .formatted(command));
        addMasterauth(directives);
        return directives;
    }

    /// Splits rules that were quoted as one shell word: `--user 'app on >secret +@all'`.
    private static void splitRules(List<String> user) {
        if (user.size() != 2) return;
        List<String> args = ConfigTokenizer.split(user.removeLast());
        if (args == null) throw CommandFailedException.usage("--user has an unclosed quote.");
        user.addAll(args);
    }

    /// Adds `masterauth` so that replicas can authenticate to their master. Uses the password of
    /// `masteruser` if that is set, and otherwise the default user's.
    private static void addMasterauth(List<List<String>> directives) {
        if (!ClusterLaunch.lastValue(directives, "masterauth").isEmpty()) return;
        var user = ClusterLaunch.lastValue(directives, "masteruser");
        boolean isDefault = user.isEmpty() || user.equals("default");
        var password =
                isDefault
                        ? ClusterLaunch.lastValue(directives, "requirepass")
                        : passwordOf(user, directives);
        if (!password.isEmpty()) directives.add(List.of("masterauth", password));
    }

    /// Returns the password set in the user's own `user` line.
    private static String passwordOf(String user, List<List<String>> directives) {
        return directives.stream()
                .filter(line -> line.getFirst().equals(USER) && line.get(1).equals(user))
                .flatMap(line -> line.stream().skip(2))
                .filter(rule -> rule.startsWith(">"))
                .reduce((_, last) -> last)
                .map(rule -> rule.substring(1))
                .orElseThrow(() ->
                        CommandFailedException.usage(
                                "--masteruser %s needs --masterauth with the user's password."
                                        .formatted(user)));
    }

    static boolean isKnown(String name) {
        return name.equals(RENAME)
                || name.equals(USER)
                || hearsay.node.config.Directives.find(name) != null;
    }

    /// A real server knows its own directives best, and names a wrong one when it starts.
    private static void check(String name, NodeKind program) {
        if (program.isHearsay() && !isKnown(name))
            throw CommandFailedException.usage(
                    "'--%s' is neither an option of up (see %s up --help) nor a directive of Redis 7.2.%s"
                            .formatted(name, ProgramName.NAME, hintFor("--" + name)));
        if (RESERVED.contains(name.toLowerCase(Locale.ROOT)))
            throw CommandFailedException.usage(
                    "'--" + name + "' cannot be given: up sets it for each node.");
    }

    private static String hintFor(String option) {
        return CommandHints.suggestOption(option, Set.of("--real-ports"))
                .map(meant -> " Did you mean: " + meant)
                .orElse("");
    }
}
