package hearsay.node.fault;

import hearsay.node.dispatch.CommandTable;
import hearsay.node.resp.Arguments;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Finds the scripts that make a count incomplete. The log has only the call of a script, because a
/// proxy cannot see the commands inside it. Thread-safe.
final class ScriptIndex {
    private static final List<String> CALLS =
            List.of("eval", "evalsha", "fcall", "eval_ro", "evalsha_ro", "fcall_ro");

    /// Further scripts stay unknown, and may then have called anything.
    private static final int MAX_SCRIPTS = 10_000;

    private final Map<String, ScriptReach> bySha = new ConcurrentHashMap<>();

    /// The scripts of EVAL, by their text as the log shortens it.
    private final Map<String, ScriptReach> byLoggedText = new ConcurrentHashMap<>();

    /// Returns whether a request may be SCRIPT LOAD.
    static boolean mayLoad(Arguments request) {
        return request.count() == 3
                && request.length(0) == "script".length()
                && request.text(0).equalsIgnoreCase("script");
    }

    void remember(CommandSummary command, Arguments request) {
        boolean isEval = command.name().equals("eval") || command.name().equals("eval_ro");
        if (!(isEval || command.name().equals("script|load")) || !command.hasValidArity()) return;
        if (bySha.size() >= MAX_SCRIPTS) {
            // The new script may begin like a known one.
            byLoggedText.clear();
            return;
        }
        int index = isEval ? 1 : 2;
        var reach =
                bySha.computeIfAbsent(
                        ScriptSources.sha1(request.bytes(index)),
                        _ -> ScriptReach.of(ScriptSources.textOf(request, index)));
        if (isEval) byLoggedText.merge(command.args().get(1), reach, ScriptReach::union);
    }

    /// Returns a filter for the script calls of a count's clients.
    static CommandFilter callsFor(CommandFilter count) {
        return new CommandFilter(
                CALLS, "", count.client(), count.library(), count.user(), count.address());
    }

    /// Returns the first of the calls that may have run a command which the count selects.
    Optional<LoggedCommand> findHiding(
            CommandFilter count, List<LoggedCommand> calls, Supplier<CommandTable> table) {
        record Script(ScriptReach reach, boolean isReadOnly) {}
        var verdicts = new HashMap<Script, Boolean>(); // order does not matter
        for (var call : calls) {
            if (call.outcome() == LoggedCommand.Outcome.REJECTED
                    || call.outcome() == LoggedCommand.Outcome.NOT_EXECUTED
                    || call.args().size() < 2) continue;
            var reach = reachOf(call);
            if (!mayUseKeyUncounted(count, call, reach)) continue;
            if (verdicts.computeIfAbsent(
                    new Script(reach, call.command().endsWith("_ro")),
                    script -> script.reach().mayCall(count, table.get(), script.isReadOnly())))
                return Optional.of(call);
        }
        return Optional.empty();
    }

    private ScriptReach reachOf(LoggedCommand call) {
        String script = call.args().get(1);
        if (call.command().startsWith("fcall")) return ScriptReach.UNKNOWN;
        return call.command().startsWith("evalsha")
                ? bySha.getOrDefault(script.toLowerCase(Locale.ROOT), ScriptReach.UNKNOWN)
                : byLoggedText.getOrDefault(script, ScriptReach.UNKNOWN);
    }

    /// Libraries build keys beside those that they declare, as `bull:mail:7` beside
    /// `bull:mail:wait`. Assuming any key would doubt every count of an application with a queue.
    private static boolean mayUseKeyUncounted(
            CommandFilter count, LoggedCommand call, ScriptReach reach) {
        if (count.key().isEmpty()
                || count.matchesAnyKey(call.keys().stream().map(BinaryText::parse).toList()))
            return !count.matchesName(call.command(), Set.of("scripting", "slow"));
        if (!reach.buildsKeys()) return false;
        return call.keys().isEmpty()
                || call.keys().stream()
                        .map(ScriptIndex::prefixOf)
                        .anyMatch(count.key()::startsWith);
    }

    private static String prefixOf(String key) {
        return key.contains(":") ? key.substring(0, key.lastIndexOf(':') + 1) : key;
    }
}
