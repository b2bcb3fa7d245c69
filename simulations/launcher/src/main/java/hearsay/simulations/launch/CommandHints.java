package hearsay.simulations.launch;

import hearsay.simulations.syntax.SpellingSuggester;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/// Finds the command that a user means by a word that is no command.
final class CommandHints {

    /// @param command a command that the help lists, with the options that it needs here
    private record Meaning(String command, String words) {}

    // spotless:off
    private static final List<Meaning> MEANINGS =
            List.of(
                    new Meaning("up", "start launch create init new boot deploy"),
                    new Meaning("down", "stop shutdown destroy teardown delete clean quit"),
                    new Meaning("status", "info nodes ps ls show health"),
                    new Meaning("watch", "ui gui web dashboard monitor view visualize"),
                    new Meaning("log", "logs trace"),
                    new Meaning("explain", "why analyze analyse diagnose postmortem"),
                    new Meaning("fault", "inject chaos break nemesis"),
                    new Meaning("pause", "freeze hang suspend stall"),
                    new Meaning("partition", "split cut disconnect netsplit"),
                    new Meaning("heal", "recover reconnect undo"),
                    new Meaning("failover", "promote elect switchover takeover"),
                    new Meaning("cluster reshard", "migrate move slots"),
                    new Meaning("cluster rebalance", "balance"),
                    new Meaning("cluster add", "add-node scale grow join meet"),
                    new Meaning("cluster remove", "del-node forget shrink"),
                    new Meaning("cluster fix", "repair"),
                    new Meaning("sim", "simulate simulation sweep scenario"),
                    new Meaning("sim --list", "list scenarios examples"),
                    new Meaning("review", "audit lint validate"),
                    new Meaning("search", "fuzz"),
                    new Meaning("check protocol", "test verify spec"),
                    new Meaning("check claims", "book faq questions"),
                    new Meaning("testkit", "install junit"),
                    new Meaning("--version", "version"),
                    new Meaning("--help", "help"));

    // spotless:on

    private CommandHints() {}

    /// Returns the command that the word means, or else the one that it nearly spells.
    ///
    /// @param root the command line with all commands that the user may have meant
    static Optional<String> suggest(String word, CommandLine root) {
        Map<String, String> commands = new LinkedHashMap<>();
        root.getSubcommands().forEach((name, command) -> addListed(name, command, commands));
        for (Meaning meaning : MEANINGS)
            for (String each : meaning.words().split(" ", -1))
                commands.putIfAbsent(each, meaning.command());
        String typed = word.toLowerCase(Locale.ROOT);
        return Optional.ofNullable(commands.get(typed))
                .or(() -> SpellingSuggester.to(typed, commands.keySet()).map(commands::get));
    }

    private static void addListed(String name, CommandLine command, Map<String, String> commands) {
        if (command.getCommandSpec().usageMessage().hidden()) return;
        commands.put(name, command.getCommandName());
        if (name.equals("cluster") || name.equals("check"))
            for (String child : command.getSubcommands().keySet())
                commands.put(child, name + " " + child);
    }
}
