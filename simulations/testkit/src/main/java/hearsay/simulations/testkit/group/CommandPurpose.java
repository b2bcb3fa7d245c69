package hearsay.simulations.testkit.group;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.Flag;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.resp.Arguments;
import hearsay.node.version.ServerVersion;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// The purpose of a command, according to the command table. It tells an application's use of the
/// nodes from the traffic that its library causes at moments of its own choice.
enum CommandPurpose {
    /// The command has keys, or reads, writes, publishes, subscribes, waits or delimits a
    /// transaction.
    DATA,

    /// The command checks or administers a server, as PING, CONFIG GET and SCRIPT LOAD do. Both
    /// applications and libraries send these.
    MANAGEMENT,

    /// Any other command concerns a connection or the topology, as HELLO, READONLY and INFO do.
    HOUSEKEEPING;

    private static final CommandTable ALL_VERSIONS = Commands.allVersions();
    private static final Set<String> DATA_CATEGORIES =
            Set.of("read", "write", "pubsub", "blocking", "transaction");
    private static final Set<String> MANAGEMENT_CATEGORIES = Set.of("admin", "scripting");
    private static final Pattern STATE_QUERIES =
            Pattern.compile(
                    "ping|wait|waitaof|info|role|config\\|get|cluster\\|(info|nodes|slots|shards|links|replicas)");

    static CommandPurpose of(LoggedCommand command) {
        return of(command.command());
    }

    /// Returns whether a test's own call may prepare or check the state of a node.
    static boolean mayConcernState(String... args) {
        Command command = ALL_VERSIONS.lookup(Arguments.of(args));
        if (command == null) return of(args[0].toLowerCase(Locale.ROOT)) == DATA;
        return of(command.fullName()) != HOUSEKEEPING && !command.is(Flag.HEALTH_CHECK);
    }

    /// Returns whether a test's own call only reads data or the state of a node, as GET and INFO
    /// do.
    static boolean isQuery(String... args) {
        Command command = ALL_VERSIONS.lookup(Arguments.of(args));
        if (command == null) return args[0].equalsIgnoreCase("sentinel");
        return command.categories().contains("read")
                || STATE_QUERIES.matcher(command.fullName()).matches();
    }

    /// @param name a full name in lower case, such as `client|setinfo`
    static CommandPurpose of(String name) {
        // Only the newer versions put WAIT in the category "blocking".
        Command command = Commands.table(ServerVersion.VALKEY_9_0_3).findByFullName(name);
        if (command == null) command = ALL_VERSIONS.findByFullName(name);
        // The table lacks the commands of modules, and the subcommands of SENTINEL or of later
        // versions.
        if (command == null)
            return name.contains("|") || name.equals("sentinel") ? HOUSEKEEPING : DATA;
        if (!command.keySpecs().isEmpty() || isIn(command, DATA_CATEGORIES)) return DATA;
        return command.is(Flag.HEALTH_CHECK) || isIn(command, MANAGEMENT_CATEGORIES)
                ? MANAGEMENT
                : HOUSEKEEPING;
    }

    private static boolean isIn(Command command, Set<String> categories) {
        return !Collections.disjoint(command.categories(), categories);
    }
}
