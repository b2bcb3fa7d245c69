package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.syntax.SpellingSuggester;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Finds the command or option that a user means by a word that is neither.
final class CommandHints {

    /// @param meant an option, or a command that the help lists with the options that it needs here
    private record Meaning(String meant, String words) {

        List<String> synonyms() {
            return List.of(words.split(" ", -1));
        }
    }

    /// The name of a command comes before these, so `reshard` means a scenario only under `dev`.
    // spotless:off
    private static final List<Meaning> MEANINGS =
            List.of(
                    new Meaning("up", "start launch create init new boot deploy"),
                    new Meaning("down", "stop shutdown destroy teardown delete clean quit"),
                    new Meaning("status", "info nodes ps ls show health"),
                    new Meaning("watch", "ui gui web dashboard monitor view visualize"),
                    new Meaning("log", "logs trace commands"),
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
                    new Meaning("run", "experiment"),
                    new Meaning("run kill-master", "kill-master"),
                    new Meaning("run sentinel-failover", "sentinel-failover"),
                    new Meaning("sim aof-everysec-crash", "lost-writes"),
                    new Meaning("run reshard", "reshard"),
                    new Meaning("review", "audit lint validate"),
                    new Meaning("search", "fuzz"),
                    new Meaning("check protocol", "test verify spec"),
                    new Meaning("check claims", "book faq questions"),
                    new Meaning("check calibrate", "calibrate rates"),
                    new Meaning("host list", "hosts machines"),
                    new Meaning("testkit", "install junit"),
                    new Meaning("--version", "version"),
                    new Meaning("--help", "help"));

    private static final List<Meaning> OPTION_MEANINGS =
            List.of(
                    new Meaning("--cert-key", "--key"),
                    new Meaning("--client-user", "--user"),
                    new Meaning("--invariant", "--law"),
                    new Meaning("--out-file", "--out --output"),
                    new Meaning("--parallel", "--at-once --threads --jobs"),
                    new Meaning("--real-ports", "--real"),
                    new Meaning("--recovery-timeout", "--watch"),
                    new Meaning("--since", "--from"));

    // spotless:on

    private CommandHints() {}

    /// Returns the command that the word means, or else the one that it nearly spells.
    ///
    /// @param root the command line with all commands that the user may have meant
    static Optional<String> suggest(String word, CommandLine root) {
        Map<String, String> commands = new LinkedHashMap<>();
        root.getSubcommands().forEach((name, command) -> addListed(name, command, commands));
        for (Meaning meaning : MEANINGS)
            for (String each : meaning.synonyms()) commands.putIfAbsent(each, meaning.meant());
        String typed = word.toLowerCase(Locale.ROOT);
        return Optional.ofNullable(commands.get(typed))
                .or(() -> SpellingSuggester.to(typed, commands.keySet()).map(commands::get));
    }

    /// Returns the command's option that an unknown option means, or else the sibling command that
    /// has its name, as `host drain` has that of `host list --drain`.
    static Optional<String> suggestOption(String argument, CommandSpec command) {
        Optional<String> option = suggestOption(argument, command.optionsMap().keySet());
        if (option.isPresent() || !argument.startsWith("--")) return option;
        CommandSpec parent = command.parent();
        if (parent == null || parent.parent() == null) return Optional.empty();
        return Optional.ofNullable(parent.subcommands().get(nameOf(argument).substring(2)))
                .map(sibling -> sibling.getCommandSpec().qualifiedName());
    }

    /// Returns the one of the options that an unknown option means.
    static Optional<String> suggestOption(String argument, Set<String> options) {
        return OPTION_MEANINGS.stream()
                .filter(meaning -> meaning.synonyms().contains(nameOf(argument)))
                .map(Meaning::meant)
                .filter(options::contains)
                .findFirst();
    }

    /// Returns an option without its `=VALUE`.
    private static String nameOf(String argument) {
        return argument.split("=", 2)[0];
    }

    private static void addListed(String name, CommandLine command, Map<String, String> commands) {
        if (command.getCommandSpec().usageMessage().hidden()) return;
        commands.put(name, command.getCommandName());
        if (Set.of("cluster", "check", "dev").contains(name))
            for (String child : command.getSubcommands().keySet())
                commands.put(child, name + " " + child);
    }
}
