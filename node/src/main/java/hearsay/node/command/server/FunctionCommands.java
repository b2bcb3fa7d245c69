package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.Flag;
import hearsay.node.dispatch.HelpReply;
import hearsay.node.keyspace.Glob;
import hearsay.node.parts.NodeComponents;
import hearsay.node.persistence.FunctionsPayload;
import hearsay.node.persistence.RdbException;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Replies;
import hearsay.node.script.Library;
import hearsay.node.script.LibraryFunction;
import hearsay.node.script.Script;
import hearsay.node.script.ScriptFlag;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// FUNCTION and FCALL.
///
/// Source: Redis documentation, "Redis functions".
public final class FunctionCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("FCALL",     -3, "NOSCRIPT SKIP_MONITOR MAY_REPLICATE NO_MANDATORY_KEYS STALE RUNS_SCRIPT", "2#0,1,1 RW ACCESS UPDATE", call -> call(call, false))
                    .withFlagFinder(FunctionCommands::flagsFor),
            command("FCALL_RO",  -3, "NOSCRIPT SKIP_MONITOR NO_MANDATORY_KEYS STALE READONLY RUNS_SCRIPT",      "2#0,1,1 RO ACCESS",        call -> call(call, true))
                    .withFlagFinder(FunctionCommands::flagsFor),
            container("FUNCTION", -2, "",
                    command("DELETE",   3, "NOSCRIPT WRITE",         "", FunctionCommands::delete),
                    command("DUMP",     2, "NOSCRIPT",               "", FunctionCommands::dump),
                    command("FLUSH",   -2, "NOSCRIPT WRITE",         "", FunctionCommands::flush),
                    command("HELP",     2, "LOADING STALE",          "", FunctionCommands::help),
                    command("KILL",     2, "NOSCRIPT ALLOW_BUSY",    "", FunctionCommands::kill),
                    command("LIST",    -2, "NOSCRIPT",               "", FunctionCommands::list),
                    command("LOAD",    -3, "NOSCRIPT WRITE DENYOOM", "", FunctionCommands::load),
                    command("RESTORE", -3, "NOSCRIPT WRITE DENYOOM", "", FunctionCommands::restore),
                    command("STATS",    2, "NOSCRIPT ALLOW_BUSY",    "", FunctionCommands::statistics)));
    // spotless:on

    private FunctionCommands() {}

    private static @Nullable Set<Flag> flagsFor(NodeComponents parts, Arguments request) {
        var function = parts.functions().find(request.text(1));
        return function == null ? null : ScriptRequests.toCommandFlags(function.flags());
    }

    private static void call(Call call, boolean readOnly) {
        ScriptRequests.feedMonitors(call);
        var function = call.components().functions().find(call.text(1));
        if (function == null) throw new CommandError("ERR Function not found");
        long count =
                call.integer(2, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Bad number of keys provided");
        int keyCount = ScriptRequests.checkKeyCount(call, count);
        ScriptRequests.translateErrors(() ->
                call.components()
                        .functions()
                        .run(function, ScriptRequests.createInvocation(call, keyCount, readOnly)));
    }

    private static void load(Call call) {
        int codeIndex = call.argCount() - 1;
        boolean replace = false;
        for (int i = 2; i < codeIndex; i++) {
            if (!call.is(i, "REPLACE")) {
                throw new CommandError("ERR Unknown option given: " + call.text(i));
            }
            replace = true;
        }
        boolean shouldReplace = replace;
        boolean mustObey = call.session().mustObey();
        ScriptRequests.translateErrors(() ->
                call.reply()
                        .bulk(
                                call.components()
                                        .functions()
                                        .load(call.bytes(codeIndex), shouldReplace, mustObey)));
        call.server().changes().count(1);
    }

    private static void delete(Call call) {
        ScriptRequests.translateErrors(() -> call.components().functions().delete(call.text(2)));
        call.server().changes().count(1);
        call.reply().ok();
    }

    private static void flush(Call call) {
        if (call.argCount() > 3) throw CommandError.subcommandSyntax("FUNCTION", call.text(1));
        if (call.argCount() == 3 && !call.is(2, "SYNC") && !call.is(2, "ASYNC")) {
            throw new CommandError("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        var functions = call.components().functions();
        if (ScriptRequests.isFlushedLazily(call)) {
            call.server().lazyFreeing().recordFlushedScripts(functions.libraries().functionCount());
        }
        functions.clear();
        call.server().changes().count(1);
        call.reply().ok();
    }

    private static void dump(Call call) {
        var options = RdbWriter.Options.of(call.server().settings());
        call.reply().bulk(FunctionsPayload.of(call.components().functions().sources(), options));
    }

    private static void restore(Call call) {
        if (call.argCount() > 4) throw CommandError.subcommandSyntax("FUNCTION", call.text(1));
        boolean flush = call.argCount() == 4 && call.is(3, "FLUSH");
        boolean replace = call.argCount() == 4 && call.is(3, "REPLACE");
        if (call.argCount() == 4 && !flush && !replace && !call.is(3, "APPEND")) {
            throw new CommandError(
                    "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        }
        var functions = call.components().functions();
        try {
            var librarySources =
                    FunctionsPayload.read(
                            call.bytes(2),
                            call.server().settings().values(),
                            !call.server().debugHooks().skipsChecksums());
            ScriptRequests.translateErrors(() -> {
                if (flush) functions.replaceAll(functions.compile(librarySources));
                else functions.add(librarySources, replace);
            });
        } catch (RdbException error) {
            throw new CommandError("ERR " + error.reason());
        }
        call.server().changes().count(1);
        call.reply().ok();
    }

    // ---- Introspection. ----

    private static void list(Call call) {
        boolean withCode = false;
        byte[] pattern = null;
        for (int i = 2; i < call.argCount(); i++) {
            if (!withCode && call.is(i, "WITHCODE")) {
                withCode = true;
            } else if (pattern == null && call.is(i, "LIBRARYNAME")) {
                if (++i == call.argCount()) {
                    throw new CommandError("ERR library name argument was not given");
                }
                pattern = call.bytes(i);
            } else {
                throw new CommandError("ERR Unknown argument " + call.text(i));
            }
        }
        byte[] namePattern = pattern;
        var matching =
                call.components().functions().libraries().all().stream()
                        .filter(library -> namePattern == null || matchesName(library, namePattern))
                        .toList();
        call.reply().array(matching.size());
        for (var library : matching) writeDescription(call.reply(), library, withCode);
    }

    private static boolean matchesName(Library library, byte[] pattern) {
        byte[] name = library.name().getBytes(ISO_8859_1);
        return Glob.matches(pattern, 0, pattern.length, name, 0, name.length, true);
    }

    private static void writeDescription(Replies reply, Library library, boolean withCode) {
        reply.map(withCode ? 4 : 3);
        reply.bulk("library_name");
        reply.bulk(library.name());
        reply.bulk("engine");
        reply.bulk("LUA");
        reply.bulk("functions");
        reply.array(library.functions().size());
        for (var function : library.functions()) writeDescription(reply, function);
        if (!withCode) return;
        reply.bulk("library_code");
        reply.bulk(library.code());
    }

    private static void writeDescription(Replies reply, LibraryFunction function) {
        reply.map(3);
        reply.bulk("name");
        reply.bulk(function.name());
        reply.bulk("description");
        var description = function.description();
        if (description == null) reply.nil();
        else reply.bulk(description.bytes());
        reply.bulk("flags");
        reply.set(function.flags().size());
        for (var flag : ScriptFlag.values()) {
            if (function.has(flag)) reply.status(flag.flagName());
        }
    }

    private static void statistics(Call call) {
        var runner = call.components().scriptRunner();
        var run = runner.running();
        if (run != null && run.program() instanceof Script)
            throw new CommandError(runner.busyError());
        var reply = call.reply();
        reply.map(2);
        reply.bulk("running_script");
        if (run == null) {
            reply.nil();
        } else {
            reply.map(3);
            reply.bulk("name");
            reply.bulk(run.program().name());
            reply.bulk("command");
            var request = run.request();
            reply.array(request.count());
            for (int i = 0; i < request.count(); i++) reply.bulk(request.bytes(i));
            reply.bulk("duration_ms");
            reply.integer(runner.elapsedMillis());
        }
        var libraries = call.components().functions().libraries();
        reply.bulk("engines");
        reply.map(1);
        reply.bulk("LUA");
        reply.map(2);
        reply.bulk("libraries_count");
        reply.integer(libraries.all().size());
        reply.bulk("functions_count");
        reply.integer(libraries.functionCount());
    }

    private static void kill(Call call) {
        ScriptRequests.translateErrors(() -> call.components().scriptRunner().kill(false));
        call.reply().ok();
    }

    private static void help(Call call) {
        HelpReply.write(
                call,
                "FUNCTION",
                "LOAD [REPLACE] <FUNCTION CODE>",
                "Create a new library with the given library name and code.",
                "DELETE <LIBRARY NAME>",
                "Delete the given library.",
                "LIST [LIBRARYNAME PATTERN] [WITHCODE]",
                """
                Return general information on all the libraries:
                * Library name
                * The engine used to run the Library
                * Library description
                * Functions list
                * Library code (if WITHCODE is given)
                It also possible to get only function that matches a pattern using LIBRARYNAME argument.\
                """,
                "STATS",
                """
                Return information about the current function running:
                * Function name
                * Command used to run the function
                * Duration in MS that the function is running
                If no function is running, return nil
                In addition, returns a list of available engines.\
                """,
                "KILL",
                "Kill the current running function.",
                "FLUSH [ASYNC|SYNC]",
                """
                Delete all the libraries.
                When called without the optional mode argument, the behavior is determined by the
                lazyfree-lazy-user-flush configuration directive. Valid modes are:
                * ASYNC: Asynchronously flush the libraries.
                * SYNC: Synchronously flush the libraries.\
                """,
                "DUMP",
                "Return a serialized payload representing the current libraries, can be restored using"
                        + " FUNCTION RESTORE command",
                "RESTORE <PAYLOAD> [FLUSH|APPEND|REPLACE]",
                """
                Restore the libraries represented by the given payload, it is possible to give a restore policy to
                control how to handle existing libraries (default APPEND):
                * FLUSH: delete all existing libraries.
                * APPEND: appends the restored libraries to the existing libraries. On collision, abort.
                * REPLACE: appends the restored libraries to the existing libraries, On collision, replace the old
                  libraries with the new libraries (notice that even on this option there is a chance of failure
                  in case of functions name collision with another library).\
                """);
    }
}
