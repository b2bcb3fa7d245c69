package hearsay.node.command.server;

import static hearsay.node.command.server.ScriptRequests.translateErrors;
import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.gossip.version.Difference;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.Flag;
import hearsay.node.dispatch.HelpReply;
import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Arguments;
import hearsay.node.script.ScriptException;
import hearsay.node.script.Shebang;
import hearsay.node.version.VersionedError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// EVAL and SCRIPT.
///
/// Source: Redis documentation, "Scripting with Lua".
public final class ScriptCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("EVAL",       -3, "NOSCRIPT SKIP_MONITOR MAY_REPLICATE NO_MANDATORY_KEYS STALE RUNS_SCRIPT", "2#0,1,1 RW ACCESS UPDATE", call -> eval(call, false)).withFlagFinder(ScriptCommands::flagsForSource),
            command("EVALSHA",    -3, "NOSCRIPT SKIP_MONITOR MAY_REPLICATE NO_MANDATORY_KEYS STALE RUNS_SCRIPT", "2#0,1,1 RW ACCESS UPDATE", call -> evalSha(call, false)).withFlagFinder(ScriptCommands::flagsForSha),
            command("EVALSHA_RO", -3, "NOSCRIPT SKIP_MONITOR NO_MANDATORY_KEYS STALE READONLY RUNS_SCRIPT",      "2#0,1,1 RO ACCESS",        call -> evalSha(call, true)).withFlagFinder(ScriptCommands::flagsForSha),
            command("EVAL_RO",    -3, "NOSCRIPT SKIP_MONITOR NO_MANDATORY_KEYS STALE READONLY RUNS_SCRIPT",      "2#0,1,1 RO ACCESS",        call -> eval(call, true)).withFlagFinder(ScriptCommands::flagsForSource),
            container("SCRIPT",   -2, "",
                    command("DEBUG",   3, "NOSCRIPT",            "", ScriptCommands::debug),
                    command("EXISTS", -3, "NOSCRIPT",            "", ScriptCommands::exists)
                            .flagsSince("STALE", "-", "9.0"),
                    command("FLUSH",  -2, "NOSCRIPT",            "", ScriptCommands::flush)
                            .flagsSince("STALE", "-", "9.0"),
                    command("HELP",    2, "LOADING STALE",       "", ScriptCommands::help),
                    command("KILL",    2, "NOSCRIPT ALLOW_BUSY", "", ScriptCommands::kill),
                    command("LOAD",    3, "NOSCRIPT STALE",      "", ScriptCommands::load),
                    command("SHOW",    3, "NOSCRIPT",            "", ScriptCommands::show).since("-", "8.0")));
    // spotless:on

    private ScriptCommands() {}

    private static @Nullable Set<Flag> flagsForSource(NodeComponents parts, Arguments request) {
        int start = request.offset(1);
        boolean mayHaveShebang = request.length(1) > 2 && request.buffer()[start] == '#';
        if (!mayHaveShebang) return null;
        try {
            var shebang = Shebang.of(request.bytes(1));
            return shebang.isPresent() ? ScriptRequests.toCommandFlags(shebang.flags()) : null;
        } catch (ScriptException _) {
            // The error is reported when the script is run.
            return null;
        }
    }

    private static @Nullable Set<Flag> flagsForSha(NodeComponents parts, Arguments request) {
        var script = parts.scripts().find(request, 1);
        return script == null || !script.hasFlags()
                ? null
                : ScriptRequests.toCommandFlags(script.shebang().flags());
    }

    private static void eval(Call call, boolean readOnly) {
        ScriptRequests.feedMonitors(call);
        int keyCount = ScriptRequests.checkKeyCount(call, call.integer(2));
        var scripts = call.components().scripts();
        translateErrors(() ->
                scripts.run(
                        scripts.loadForEval(call.bytes(1)),
                        ScriptRequests.createInvocation(call, keyCount, readOnly)));
    }

    private static void evalSha(Call call, boolean readOnly) {
        ScriptRequests.feedMonitors(call);
        if (call.length(1) != 40) throw noScriptError(call);
        int keyCount = ScriptRequests.checkKeyCount(call, call.integer(2));
        var scripts = call.components().scripts();
        var script = scripts.find(call.args(), 1);
        if (script == null) throw noScriptError(call);
        translateErrors(() ->
                scripts.run(script, ScriptRequests.createInvocation(call, keyCount, readOnly)));
    }

    private static CommandError noScriptError(Call call) {
        return new CommandError(VersionedError.NO_SCRIPT.text(call.version()));
    }

    private static void load(Call call) {
        translateErrors(
                () -> call.reply().bulk(call.components().scripts().load(call.bytes(2)).name()));
    }

    private static void show(Call call) {
        var script = call.components().scripts().find(call.args(), 2);
        if (script == null || script.source() == null) throw noScriptError(call);
        call.reply().bulk(script.source());
    }

    private static void exists(Call call) {
        call.reply().array(call.argCount() - 2L);
        for (int i = 2; i < call.argCount(); i++) {
            boolean exists = call.components().scripts().find(call.args(), i) != null;
            call.reply().integer(exists ? 1 : 0);
        }
    }

    private static void flush(Call call) {
        boolean isValidOption = call.argCount() == 2 || call.is(2, "SYNC") || call.is(2, "ASYNC");
        if (!isValidOption || call.argCount() > 3) {
            throw new CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        var scripts = call.components().scripts();
        if (ScriptRequests.isFlushedLazily(call)) {
            call.server().lazyFreeing().recordFlushedScripts(scripts.count());
        }
        scripts.flush();
        call.reply().ok();
    }

    private static void kill(Call call) {
        translateErrors(() -> call.components().scriptRunner().kill(true));
        call.reply().ok();
    }

    private static void debug(Call call) {
        if (!call.is(2, "NO")) {
            throw new CommandError(
                    call.is(2, "YES") || call.is(2, "SYNC")
                            ? "ERR The Lua debugger is not supported"
                            : "ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
        call.reply().ok();
    }

    private static void help(Call call) {
        var lines =
                new ArrayList<>(
                        List.of(
                                "DEBUG (YES|SYNC|NO)",
                                "Set the debug mode for subsequent scripts executed.",
                                "EXISTS <sha1> [<sha1> ...]",
                                "Return information about the existence of the scripts in the script cache.",
                                "FLUSH [ASYNC|SYNC]",
                                """
                                Flush the Lua scripts cache. Very dangerous on replicas.
                                When called without the optional mode argument, the behavior is determined by the
                                lazyfree-lazy-user-flush configuration directive. Valid modes are:
                                * ASYNC: Asynchronously flush the scripts cache.
                                * SYNC: Synchronously flush the scripts cache.\
                                """,
                                "KILL",
                                "Kill the currently executing Lua script.",
                                "LOAD <script>",
                                "Load a script into the scripts cache without executing it."));
        if (call.version().has(Difference.SCRIPT_SHOW)) {
            lines.addAll(List.of("SHOW <sha1>", "Return the source of a cached script."));
        }
        HelpReply.write(call, "SCRIPT", lines.toArray(String[]::new));
    }
}
