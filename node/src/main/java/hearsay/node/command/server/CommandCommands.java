package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.HelpReply;
import hearsay.node.dispatch.KeySpec;
import hearsay.node.dispatch.RequestKeys;
import hearsay.node.keyspace.Glob;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Replies;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// COMMAND, which provides introspection of the command table.
public final class CommandCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            container("COMMAND", -1, "LOADING STALE SENTINEL", CommandCommands::describeAll,
                    command("COUNT",            2, "LOADING STALE SENTINEL", "", CommandCommands::count).acl("CONNECTION"),
                    command("DOCS",            -2, "LOADING STALE SENTINEL", "", CommandCommands::docs).acl("CONNECTION"),
                    command("GETKEYS",         -3, "LOADING STALE SENTINEL", "", CommandCommands::getKeys).acl("CONNECTION"),
                    command("GETKEYSANDFLAGS", -3, "LOADING STALE SENTINEL", "", CommandCommands::getKeysAndFlags).acl("CONNECTION"),
                    command("HELP",             2, "LOADING STALE SENTINEL", "", CommandCommands::help).acl("CONNECTION"),
                    command("INFO",            -2, "LOADING STALE SENTINEL", "", CommandCommands::info).acl("CONNECTION"),
                    command("LIST",            -2, "LOADING STALE SENTINEL", "", CommandCommands::list).acl("CONNECTION")).acl("CONNECTION"));
    // spotless:on

    private CommandCommands() {}

    private static void describeAll(Call call) {
        call.table().replyCache().write("info", call.reply(), reply -> writeAllInfo(call, reply));
    }

    private static void writeAllInfo(Call call, Replies reply) {
        reply.array(call.table().all().size());
        for (var command : call.table().all()) CommandInfo.write(reply, command);
    }

    private static void count(Call call) {
        call.reply().integer(call.table().all().size());
    }

    private static void info(Call call) {
        if (call.argCount() == 2) {
            describeAll(call);
            return;
        }
        call.reply().array(call.argCount() - 2);
        for (int i = 2; i < call.argCount(); i++) {
            var command = findByName(call, i);
            if (command == null) {
                call.reply().nil();
            } else {
                CommandInfo.write(call.reply(), command);
            }
        }
    }

    private static void docs(Call call) {
        var reply = call.reply();
        if (call.argCount() == 2) {
            call.table().replyCache().write("docs", reply, out -> writeAllDocs(call, out));
            return;
        }
        int mark = reply.mark();
        int replyCount = 0;
        for (int i = 2; i < call.argCount(); i++) {
            var command = findByName(call, i);
            if (command == null) continue;
            CommandDocs.write(reply, command, call.version());
            replyCount++;
        }
        reply.finishMap(mark, replyCount);
    }

    private static void writeAllDocs(Call call, Replies reply) {
        reply.map(call.table().all().size());
        for (var command : call.table().all()) CommandDocs.write(reply, command, call.version());
    }

    private static void list(Call call) {
        var filter = parseFilter(call);
        var reply = call.reply();
        int mark = reply.mark();
        int replyCount = list(call, call.table().all(), filter);
        reply.finishArray(mark, replyCount);
    }

    private static int list(Call call, Collection<Command> commands, Predicate<Command> filter) {
        int replyCount = 0;
        for (var command : commands) {
            if (filter.test(command)) {
                call.reply().bulk(command.fullName());
                replyCount++;
            }
            replyCount += list(call, command.subcommands(), filter);
        }
        return replyCount;
    }

    private static Predicate<Command> parseFilter(Call call) {
        if (call.argCount() == 2) return _ -> true;
        if (call.argCount() != 5 || !call.is(2, "FILTERBY")) throw CommandError.syntax();
        var argument = call.bytes(4);
        return switch (call.text(3).toUpperCase(Locale.ROOT)) {
            // No modules are loaded, so no command belongs to one.
            case "MODULE" -> _ -> false;
            case "ACLCAT" -> {
                var category = call.text(4).toLowerCase(Locale.ROOT);
                yield command -> command.categories().contains(category);
            }
            case "PATTERN" -> command -> matches(argument, command.fullName());
            default -> throw CommandError.syntax();
        };
    }

    private static boolean matches(byte[] pattern, String name) {
        var bytes = name.getBytes(StandardCharsets.US_ASCII);
        return Glob.matches(pattern, 0, pattern.length, bytes, 0, bytes.length, true);
    }

    private static void getKeys(Call call) {
        var request = nestedRequest(call);
        var keys = RequestKeys.of(requireKeyedCommand(call, request), request);
        call.reply().array(keys.size());
        for (var key : keys) call.reply().bulk(request.bytes(key.index()));
    }

    private static void getKeysAndFlags(Call call) {
        var request = nestedRequest(call);
        var keys = RequestKeys.of(requireKeyedCommand(call, request), request);
        call.reply().array(keys.size());
        for (var key : keys) {
            call.reply().array(2);
            call.reply().bulk(request.bytes(key.index()));
            CommandInfo.writeKeyFlags(call.reply(), key.flags());
        }
    }

    private static Command requireKeyedCommand(Call call, Arguments request) {
        var command = find(call.table(), request);
        if (command == null) throw new CommandError("ERR Invalid command specified");
        if (command.keySpecs().stream().noneMatch(KeySpec::isKey)) {
            throw new CommandError("ERR The command has no key arguments");
        }
        if (!command.acceptsArgCount(request.count())) {
            throw new CommandError("ERR Invalid number of arguments specified for command");
        }
        return command;
    }

    private static Arguments nestedRequest(Call call) {
        var args = new byte[call.argCount() - 2][];
        for (int i = 0; i < args.length; i++) args[i] = call.bytes(i + 2);
        return Arguments.of(args);
    }

    private static @Nullable Command find(CommandTable table, Arguments request) {
        var command = table.find(request);
        if (command == null || !command.isContainer() || request.count() < 2) return command;
        return command.subcommand(request);
    }

    /// Returns the command named by an argument, such as `get` or `config|set`.
    private static @Nullable Command findByName(Call call, int index) {
        return call.table().findByFullName(call.text(index));
    }

    private static void help(Call call) {
        HelpReply.write(
                call,
                "COMMAND",
                "(no subcommand)",
                "Return details of all commands.",
                "COUNT",
                "Return the number of commands.",
                "DOCS [<command-name> ...]",
                "Return the documentation of the given commands, or of all commands.",
                "GETKEYS <full-command>",
                "Return the keys of a full command.",
                "GETKEYSANDFLAGS <full-command>",
                "Return the keys of a full command, with their access flags.",
                "INFO [<command-name> ...]",
                "Return arity, flags, keys and subcommands of the given commands, or of all.",
                "LIST [FILTERBY (MODULE <name>|ACLCAT <category>|PATTERN <pattern>)]",
                "List command names.");
    }
}
