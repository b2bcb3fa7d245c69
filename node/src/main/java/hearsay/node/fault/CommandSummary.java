package hearsay.node.fault;

import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.Flag;
import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The parts of a request that rules match and the log keeps. Its text contains no password.
final class CommandSummary {

    static final String REDACTED = "(redacted)";

    /// Commands in which a password follows a keyword or directive that matches [#SECRET_KEYWORD].
    private static final Set<String> WITH_SECRET_KEYWORDS =
            Set.of("hello", "migrate", "config", "sentinel");

    private static final Pattern SECRET_KEYWORD = Pattern.compile("(?i)auth|pass");

    private static final Set<String> IDENTITY_COMMANDS =
            Set.of("auth", "hello", "reset", "exec", "client|setname", "client|setinfo");

    private static final Set<String> SUBSCRIPTION_COMMANDS =
            Set.of(
                    "subscribe",
                    "psubscribe",
                    "ssubscribe",
                    "unsubscribe",
                    "punsubscribe",
                    "sunsubscribe");

    /// Matches the commands with which libraries set up a connection or find their servers. PING is
    /// not among them, because applications send it too.
    private static final Pattern HANDSHAKE =
            Pattern.compile(
                    "hello|auth|select|readonly|info|role|command(\\|.*)?|cluster\\|(slots|shards|nodes|info|myid)"
                            + "|client(\\|(setinfo|setname|capa|id|tracking|no-evict|no-touch))?");

    private final @Nullable Command command;
    private final String name;
    private final List<byte[]> keys;
    private final byte[] packedArgs;
    private final int argCount;

    CommandSummary(Arguments request, CommandTable table) {
        command = table.lookup(request);
        name = nameOf(command, request);
        keys = keysOf(name, command, request);
        packedArgs = PackedArguments.pack(request);
        argCount = request.count();
    }

    private static String nameOf(@Nullable Command command, Arguments request) {
        var name = command == null ? lowerCaseWord(request, 0) : command.fullName();
        // Sentinel's commands are not in the table that a proxy uses.
        if (name.equals("sentinel") && request.count() > 1)
            return name + "|" + lowerCaseWord(request, 1);
        return name;
    }

    private static String lowerCaseWord(Arguments request, int index) {
        return shorten(request.buffer(), request.offset(index), request.length(index))
                .toLowerCase(Locale.ROOT);
    }

    /// Returns the keys. A module's command, which has a dot in its name, is assumed to take its
    /// key first.
    private static List<byte[]> keysOf(String name, @Nullable Command command, Arguments request) {
        if (command == null)
            return name.contains(".") && request.count() > 1
                    ? List.of(request.bytes(1))
                    : List.of();
        if (!command.acceptsArgCount(request.count())) return List.of();
        var keys = new ArrayList<byte[]>(2);
        command.forEachKey(request, index -> keys.add(request.bytes(index)));
        return List.copyOf(keys);
    }

    /// Returns the full name in lower case, such as `get` or `client|list`.
    String name() {
        return name;
    }

    /// Returns the ACL categories.
    Set<String> categories() {
        return command == null ? Set.of() : command.categories();
    }

    /// Returns all keys, in full.
    List<byte[]> keys() {
        return keys;
    }

    /// Returns whether the server's table has the command.
    boolean isKnown() {
        return command != null;
    }

    boolean isHandshake() {
        return HANDSHAKE.matcher(name).matches();
    }

    /// Returns whether a filter could miss the command, because its keys or categories are unknown.
    boolean mayEscape(CommandFilter filter) {
        if (command != null || isHandshake() || name.startsWith("sentinel")) return false;
        boolean hasCategory = filter.commands().stream().anyMatch(entry -> entry.startsWith("@"));
        return hasCategory
                || (keys.isEmpty() && argCount > 1 && filter.matchesName(name, Set.of()));
    }

    int argCount() {
        return argCount;
    }

    boolean hasValidArity() {
        return command != null && command.acceptsArgCount(argCount);
    }

    boolean runsScript() {
        return command != null && command.is(Flag.RUNS_SCRIPT);
    }

    boolean isExec() {
        return name.equals("exec");
    }

    boolean mayBlock() {
        return categories().contains("blocking");
    }

    /// Returns whether the command may change a connection's name, library or user.
    boolean mayChangeIdentity() {
        return IDENTITY_COMMANDS.contains(name);
    }

    /// Returns whether this is SUBSCRIBE or a relative, which replies once for each channel.
    boolean isSubscription() {
        return isSubscription(name);
    }

    static boolean isSubscription(String name) {
        return SUBSCRIPTION_COMMANDS.contains(name);
    }

    /// Returns the number of bytes that count towards the log's limit for arguments.
    long size() {
        long size = packedArgs.length;
        for (int i = 0; i < keys.size(); i++) {
            int length = keys.get(i).length;
            boolean isPacked =
                    argCount <= PackedArguments.MAX_ARGS && length <= PackedArguments.MAX_ARG_BYTES;
            if (!isPacked) size += length;
        }
        return size;
    }

    /// Returns whether [#packedArgs] suffice to restore the name and all keys.
    boolean survivesPacking() {
        return command != null
                && argCount <= PackedArguments.MAX_ARGS
                && size() == packedArgs.length;
    }

    byte[] packedArgs() {
        return packedArgs;
    }

    /// Returns the request from its first word on, shortened and redacted.
    List<String> args() {
        var args = shortenedArgs();
        int secretIndex = firstSecretIndex(args);
        int shown = Math.min(args.size(), secretIndex);
        if (shown == argCount) return args;
        var redacted = new ArrayList<>(args.subList(0, shown));
        redacted.add(shown == secretIndex ? REDACTED : "(%s more)".formatted(argCount - shown));
        return List.copyOf(redacted);
    }

    /// Returns whether the reply may contain or echo a password.
    boolean hasSecretReply() {
        if (name.equals("auth") || name.startsWith("acl") || name.equals("config|get")) return true;
        if (!WITH_SECRET_KEYWORDS.contains(container())) return false;
        return argCount > PackedArguments.MAX_ARGS || firstSecretIndex(shortenedArgs()) < argCount;
    }

    private List<String> shortenedArgs() {
        var args = PackedArguments.read(packedArgs, 0);
        var texts = new String[args.length];
        Arrays.setAll(texts, i -> shorten(args[i], 0, args[i].length));
        return List.of(texts);
    }

    private int firstSecretIndex(List<String> args) {
        if (name.equals("auth")) return 1;
        if (name.equals("acl|setuser")) return 3;
        if (name.equals("acl") || name.equals("acl|dryrun")) return 2;
        if (!WITH_SECRET_KEYWORDS.contains(container())) return Integer.MAX_VALUE;
        for (int i = 1; i < args.size(); i++)
            if (SECRET_KEYWORD.matcher(args.get(i)).find()) return i + 1;
        return Integer.MAX_VALUE;
    }

    private static String shorten(byte[] bytes, int offset, int length) {
        if (length <= PackedArguments.MAX_ARG_BYTES)
            return BinaryText.format(bytes, offset, length, false);
        return BinaryText.format(bytes, offset, PackedArguments.MAX_ARG_BYTES, true) + "…";
    }

    private String container() {
        int bar = name.indexOf('|');
        return bar < 0 ? name : name.substring(0, bar);
    }
}
