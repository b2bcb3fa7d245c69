package hearsay.simulations.launcher.completion;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// A command or subcommand, and the completions that may follow it.
///
/// @param path the command's path, such as `/cluster/add`; empty for `hearsay` itself
/// @param description the first sentence of its description
/// @param commands the names of its subcommands
record CompletableCommand(
        String path,
        String description,
        List<String> commands,
        List<CommandOption> options,
        List<ValueCompletion> values) {

    /// Returns all commands shown in the help, parents before their subcommands.
    ///
    /// @param extraOptions additional options, by command
    static List<CompletableCommand> collect(
            CommandSpec root,
            List<String> scenarios,
            Map<String, List<CommandOption>> extraOptions) {
        List<CompletableCommand> result = new ArrayList<>();
        add(root, "", scenarios, extraOptions, result);
        return List.copyOf(result);
    }

    private static void add(
            CommandSpec spec,
            String path,
            List<String> scenarios,
            Map<String, List<CommandOption>> extraOptions,
            List<CompletableCommand> result) {
        List<CommandOption> options = new ArrayList<>();
        for (var option : spec.options()) {
            if (option.hidden()) continue;
            ValueCompletion value =
                    option.arity().max() == 0 ? null : ValueCompletion.of(option, scenarios);
            options.add(
                    new CommandOption(
                            List.of(option.names()), firstSentence(option.description()), value));
        }
        options.addAll(
                extraOptions.getOrDefault(path.isEmpty() ? path : path.substring(1), List.of()));
        List<ValueCompletion> values =
                spec.positionalParameters().stream()
                        .map(p -> ValueCompletion.of(p, scenarios))
                        .toList();
        Map<String, CommandSpec> subcommands = new LinkedHashMap<>();
        for (var subcommand : spec.subcommands().entrySet()) {
            CommandSpec command = subcommand.getValue().getCommandSpec();
            if (!command.usageMessage().hidden()) subcommands.put(subcommand.getKey(), command);
        }
        String[] header = spec.usageMessage().header();
        String description =
                firstSentence(header.length > 0 ? header : spec.usageMessage().description());
        result.add(
                new CompletableCommand(
                        path, description, List.copyOf(subcommands.keySet()), options, values));
        subcommands.forEach((name, subcommand) ->
                add(subcommand, path + "/" + name, scenarios, extraOptions, result));
    }

    /// Returns the paths of all subcommands, joined by the separator.
    static String joinPaths(List<CompletableCommand> commands, String separator) {
        return commands.stream()
                .map(CompletableCommand::path)
                .filter(path -> !path.isEmpty())
                .collect(Collectors.joining(separator));
    }

    /// Returns a shell `case` pattern that matches an option of this command by any of its names.
    String casePattern(CommandOption option, String separator) {
        return option.names().stream()
                .map(name -> "'" + path + " " + name + "'")
                .collect(Collectors.joining(separator));
    }

    /// Returns the first sentence of a text, as a single line.
    private static String firstSentence(String... text) {
        String joined = String.join(" ", text).replace("%n", " ").replaceAll("\\s+", " ").strip();
        int end = joined.indexOf(". ");
        String first = end < 0 ? joined : joined.substring(0, end);
        return first.replaceAll(" \\(default: [^)]*\\)", "").replaceAll("[.:]$", "");
    }
}
