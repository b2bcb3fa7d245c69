package hearsay.node.dispatch;

import hearsay.gossip.version.Difference;
import hearsay.node.acl.AclCommandInfo;
import hearsay.node.acl.AclCommandTable;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.ReplyCache;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// All commands of a node, looked up by name without allocating a String.
///
/// Each command group contributes its own rows. A node may rename or disable commands.
public final class CommandTable {

    /// Size of the hash table, which is keyed by lower-case name.
    private static final int CAPACITY = 1024;

    private final List<Command> commands = new ArrayList<>();
    private final @Nullable Command[] slots = new Command[CAPACITY];
    private final ReplyCache replyCache = new ReplyCache();
    private int commandCount;
    private final byte[] @Nullable [] names = new byte[CAPACITY][];

    /// The table of all versions from which this one was derived, or this table itself.
    private CommandTable allVersions = this;

    private ServerVersion version = ServerVersion.DEFAULT;

    /// Creates an empty table.
    public CommandTable() {}

    /// Returns the subset of this all-versions table that exists in the given version.
    public CommandTable of(ServerVersion targetVersion) {
        var table = new CommandTable();
        table.allVersions = this;
        table.version = targetVersion;
        table.commandCount = commandCount;
        for (var command : commands) {
            if (!command.since().isSupportedBy(targetVersion)) continue;
            var filtered = command.copyFor(targetVersion);
            table.commands.add(filtered);
            table.put(filtered.name(), filtered);
        }
        return table;
    }

    /// Returns a Sentinel's table: the node commands flagged for Sentinel, plus its own commands.
    public static CommandTable forSentinel(CommandTable nodeTable, List<Command> sentinelCommands) {
        var table = new CommandTable();
        for (var command : nodeTable.commands) {
            if (!isForSentinel(command)
                    || sentinelCommands.stream().anyMatch(hasSameNameAs(command))) continue;
            var filtered = command.filterSubcommands(Flag.SENTINEL);
            table.commands.add(filtered);
            table.put(filtered.name(), filtered);
        }
        table.commandCount = nodeTable.commandCount;
        table.addAll("sentinel", "", sentinelCommands);
        return table.of(nodeTable.version);
    }

    private static java.util.function.Predicate<Command> hasSameNameAs(Command command) {
        return other -> other.name().equals(command.name());
    }

    private static boolean isForSentinel(Command command) {
        return command.is(Flag.SENTINEL)
                || command.subcommands().stream().anyMatch(sub -> sub.is(Flag.SENTINEL));
    }

    /// Returns the server version that this table represents.
    public ServerVersion version() {
        return version;
    }

    /// Returns the request's command if it exists only in other versions, or null.
    VersionHints.@Nullable UnavailableCommand findInOtherVersion(Arguments request) {
        var command = allVersions.lookup(request);
        if (command == null || command.since().isSupportedBy(version)) return null;
        return new VersionHints.UnavailableCommand(command.displayName(), command.since());
    }

    /// Returns the number of commands and subcommands: one more than the highest [Command#number].
    public int commandCount() {
        return commandCount;
    }

    /// Returns the cache for replies that depend only on [#all] and the version.
    public ReplyCache replyCache() {
        return replyCache;
    }

    /// Returns all commands in table order, so that COMMAND LIST is deterministic.
    public List<Command> all() {
        return Collections.unmodifiableList(commands);
    }

    /// Returns the command named by argument 0, ignoring case, or null.
    public @Nullable Command find(Arguments request) {
        return find(request.buffer(), request.offset(0), request.length(0));
    }

    /// Returns the request's command, resolved to the subcommand for a container, or null.
    public @Nullable Command lookup(Arguments request) {
        var command = find(request);
        if (command == null || !command.isContainer() || request.count() < 2) return command;
        return command.subcommand(request);
    }

    /// Like [#lookup], for a command that the node propagates. Those that it generates itself have
    /// their original names, even if they are renamed or disabled.
    @Nullable Command lookupPropagated(Arguments request) {
        var command = lookup(request);
        return command != null ? command : allVersions.lookup(request);
    }

    /// Returns the command with this name, ignoring case, or null.
    public @Nullable Command find(byte[] bytes, int offset, int length) {
        int index = hash(bytes, offset, length);
        for (byte[] name = names[index]; name != null; name = names[index]) {
            if (sameName(name, bytes, offset, length)) return slots[index];
            index = index + 1 & CAPACITY - 1;
        }
        return null;
    }

    public @Nullable Command find(String name) {
        return find(Arguments.of(name));
    }

    /// Returns the command with this full name, such as `get` or `config|set`, ignoring case.
    public @Nullable Command findByFullName(String fullName) {
        int pipeIndex = fullName.indexOf('|');
        if (pipeIndex < 0) return find(fullName);
        var container = find(fullName.substring(0, pipeIndex));
        if (container == null) return null;
        return container.subcommand(Arguments.of("", fullName.substring(pipeIndex + 1)));
    }

    /// Returns all commands that ACL rules can refer to, under their original names even if
    /// renamed.
    public AclCommandTable aclView() {
        return new AclCommandTable(
                commands.stream().map(CommandTable::aclView).toList(),
                version().has(Difference.ACL_LISTS_DATABASES),
                version().has(Difference.SELECTORS_JOIN_TEXT_TO_QUOTES));
    }

    private static AclCommandInfo aclView(Command command) {
        return new AclCommandInfo(
                command.fullName(),
                command.number(),
                command.categories(),
                command.subcommands().stream().map(CommandTable::aclView).toList());
    }

    /// Renames a command. An empty name disables it.
    public void rename(String from, String to) {
        var command = find(from);
        if (command == null) throw new IllegalArgumentException("no such command: " + from);
        remove(from);
        if (!to.isEmpty()) put(to, command);
    }

    /// Adds the rows of a command group.
    ///
    /// @param group the group name shown by COMMAND DOCS
    /// @param categories ACL categories shared by all commands of the group
    public void addAll(String group, String categories, List<Command> rows) {
        replyCache.clear();
        for (var command : rows) {
            // A container is called only through its subcommands, so it has no category of its own.
            command.categorize(group, command.isContainer() ? "" : categories);
            command.number(commandCount++);
            for (var sub : command.subcommands()) {
                sub.categorize(group, categories);
                sub.number(commandCount++);
            }
            if (find(command.name()) != null) {
                throw new IllegalStateException("two commands named " + command.name());
            }
            commands.add(command);
            put(command.name(), command);
        }
    }

    private void put(String name, Command command) {
        var bytes = name.toLowerCase(Locale.ROOT).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        int index = hash(bytes, 0, bytes.length);
        while (names[index] != null) index = index + 1 & CAPACITY - 1;
        names[index] = bytes;
        slots[index] = command;
    }

    /// Removes a name by rebuilding the table, since open addressing cannot tolerate holes.
    private void remove(String name) {
        var keptNames = names.clone();
        var keptCommands = slots.clone();
        java.util.Arrays.fill(names, null);
        java.util.Arrays.fill(slots, null);
        for (int i = 0; i < CAPACITY; i++) {
            var bytes = keptNames[i];
            var command = keptCommands[i];
            if (bytes == null || command == null) continue;
            var keptName = new String(bytes, java.nio.charset.StandardCharsets.UTF_8);
            if (!keptName.equalsIgnoreCase(name)) put(keptName, command);
        }
    }

    private static int hash(byte[] bytes, int offset, int length) {
        int hash = length;
        for (int i = 0; i < length; i++) hash = hash * 31 + (bytes[offset + i] | 0x20);
        return (hash ^ hash >>> 10) & CAPACITY - 1;
    }

    private static boolean sameName(byte[] name, byte[] bytes, int offset, int length) {
        if (name.length != length) return false;
        for (int i = 0; i < length; i++) {
            int c = bytes[offset + i];
            if (c >= 'A' && c <= 'Z') c += 'a' - 'A';
            if (c != name[i]) return false;
        }
        return true;
    }
}
