package hearsay.simulations.testkit.group;

import hearsay.node.command.Commands;
import hearsay.node.fault.ApplicationTraffic;
import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.ForeignCommands;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.testkit.hosting.TestDoubt;
import hearsay.simulations.testkit.hosting.TestDoubt.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Finds the reasons why a test that has passed may not have tested its application. Thread-safe.
final class GroupDoubts {
    private static final int MAX_COUNTS = 100;

    private final CommandLog log;
    private final NodeFaultWatches watches;
    private final Map<CommandFilter, TestDoubt> zeroCounts = new LinkedHashMap<>();
    private final Map<CommandFilter, String> scriptCounts = new LinkedHashMap<>();

    GroupDoubts(CommandLog log, NodeFaultWatches watches) {
        this.watches = watches;
        this.log = log;
    }

    synchronized void reset() {
        zeroCounts.clear();
        scriptCounts.clear();
        log.traffic().reset();
    }

    /// A count of 0 may only mean that the library sends another command, as INCRBY for INCR. A
    /// later count above 0 shows that the name is right.
    synchronized void onCounted(CommandFilter filter, int count) {
        zeroCounts.remove(filter);
        if (scriptCounts.size() < MAX_COUNTS && !scriptCounts.containsKey(filter))
            log.findHidingScript(filter, Commands::allVersions)
                    .ifPresent(call -> scriptCounts.put(filter, describeScript(filter, call)));
        String script = scriptCounts.get(filter);
        if (count > 0
                || zeroCounts.size() == MAX_COUNTS
                || filter.commands().stream().allMatch(name -> name.startsWith("@"))) return;
        if (!log.find(new CommandFilter(filter.commands(), "", "", "", "", ""), 0, 1).isEmpty())
            return;
        List<String> others =
                log
                        .find(
                                new CommandFilter(List.of(), filter.key(), "", "", "", ""),
                                0,
                                ApplicationTraffic.MAX_KEPT)
                        .stream()
                        .map(LoggedCommand::command)
                        .distinct()
                        .filter(name -> script != null || mayStandFor(name, filter))
                        .filter(name ->
                                !filter.key().isEmpty()
                                        || filter.commands().stream().anyMatch(name::contains))
                        .toList();
        if (others.isEmpty()) return;
        zeroCounts.put(
                filter,
                doubt(
                        Kind.ZERO_COUNT,
                        script == null
                                ? describeZero(filter, others)
                                : script + " The count was 0."));
    }

    private static String describeZero(CommandFilter filter, List<String> sent) {
        return "The count of %s%s was 0, but the application sent %s. Count the command that the library sends, or a category such as @write."
                .formatted(
                        names(filter.commands()),
                        filter.key().isEmpty() ? "" : " on " + filter.key(),
                        names(sent));
    }

    private static String describeScript(CommandFilter filter, LoggedCommand call) {
        return "The count of %s%s may be too low: the application ran a script with %s, and commands inside scripts are not counted. Check the data, or count @scripting on a key that the script declares."
                .formatted(
                        filter.commands().isEmpty() ? "commands" : names(filter.commands()),
                        filter.key().isEmpty() ? "" : " on " + filter.key(),
                        names(List.of(call.command())));
    }

    /// A library never sends a read in place of a write.
    private static boolean mayStandFor(String sent, CommandFilter counted) {
        return NodeFaultWatch.mayWrite(sent)
                || !counted.commands().stream().allMatch(NodeFaultWatch::mayWrite);
    }

    /// @param needsApplication false for a test of the nodes themselves
    synchronized List<TestDoubt> list(boolean needsApplication) {
        List<TestDoubt> doubts = new ArrayList<>();
        if (needsApplication && !log.traffic().wasUsed()) {
            watches.logWaitingCommands();
            if (!log.traffic().wasUsed()) doubts.add(noApplication());
        }
        for (String name : log.traffic().unknownCommands())
            if (isRealCommand(name))
                doubts.add(
                        doubt(
                                Kind.UNKNOWN_COMMAND,
                                "The application sent %s, which these nodes do not have. Choose a version or a real server that has it."
                                        .formatted(names(List.of(name)))));
        doubts.addAll(zeroCounts.values());
        scriptCounts.forEach((filter, text) -> {
            if (!zeroCounts.containsKey(filter)) doubts.add(doubt(Kind.SCRIPT_COUNT, text));
        });
        return doubts;
    }

    private TestDoubt noApplication() {
        return Kind.NO_APPLICATION.because(
                watches.hideAttempts()
                        ? "No application connected while these nodes were running, and attempts during their outage cannot be seen. Use the application before or after the fault too, to show that it has their address."
                        : "No application connected to these nodes. Check that it uses their address.");
    }

    private static TestDoubt doubt(Kind kind, String text) {
        return kind.because(CommandLines.printable(text));
    }

    /// Libraries probe for subcommands, and send Sentinels commands that only nodes have. Neither
    /// counts.
    private static boolean isRealCommand(String name) {
        return ForeignCommands.contains(name)
                || (Commands.table(ServerVersion.DEFAULT).find(name) == null
                        && Commands.allVersions().find(name) != null);
    }

    private static String names(List<String> commands) {
        return String.join(", ", commands).toUpperCase(Locale.ROOT);
    }
}
