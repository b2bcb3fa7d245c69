package hearsay.simulations.launcher.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the completion script for zsh, with descriptions.
final class ZshScript {

    private static final String TEMPLATE =
            """
            #compdef hearsay
            # zsh completion for hearsay: source <(hearsay completion zsh), after compinit

            _hearsay() {
                local at='' dir=.hearsay files='' i
                local -a options values
                for ((i = 2; i < CURRENT; i++)); do
                    case "$at/${words[i]}" in
                        (@PATHS@) at=$at/${words[i]} ;;
                        (*/--dir) dir=${words[i + 1]} ;;
                    esac
                done
                local -a nodes=("$dir"/[0-9]*(N/:t) all)
                case "$at ${words[CURRENT - 1]}" in
            @FLAGS@
                    (*)
                        case $at in
            @PLACES@
                        esac
                        ;;
                esac
                if [[ $PREFIX == -* || -z "$files$values" ]]; then
                    _describe -o option options
                else
                    if (( $#values )); then _describe value values; fi
                    if [[ -n $files ]]; then _files; fi
                fi
            }

            compdef _hearsay hearsay
            """;

    private ZshScript() {}

    static String of(List<CompletableCommand> allCommands) {
        String paths = CompletableCommand.joinPaths(allCommands, "|");
        return TEMPLATE.replace("@PATHS@", paths)
                .replace("@FLAGS@", optionCases(allCommands))
                .replace("@PLACES@", commandCases(allCommands));
    }

    private static String optionCases(List<CompletableCommand> allCommands) {
        List<String> lines = new ArrayList<>();
        for (CompletableCommand command : allCommands) {
            for (CommandOption option : command.options()) {
                if (option.value() == null) continue;
                String names = command.casePattern(option, "|");
                lines.add(
                        "        (%s) %s ;;"
                                .formatted(names, valuesAssignment(List.of(option.value()), "")));
            }
        }
        return String.join("\n", lines);
    }

    private static String commandCases(List<CompletableCommand> allCommands) {
        List<String> lines = new ArrayList<>();
        for (CompletableCommand command : allCommands) {
            String options =
                    command.options().stream()
                            .flatMap(option ->
                                    option.names().stream()
                                            .map(name ->
                                                    describedEntry(name, option.description())))
                            .collect(Collectors.joining(" "));
            String commands =
                    allCommands.stream()
                            .filter(candidate -> isSubcommand(candidate, command))
                            .map(candidate ->
                                    describedEntry(nameOf(candidate), candidate.description()))
                            .collect(Collectors.joining(" "));
            lines.add(
                    "                ('%s') options=(%s) %s ;;"
                            .formatted(
                                    command.path(),
                                    options,
                                    valuesAssignment(command.values(), commands)));
        }
        return String.join("\n", lines);
    }

    private static boolean isSubcommand(CompletableCommand command, CompletableCommand parent) {
        return command.path().startsWith(parent.path() + "/")
                && command.path().lastIndexOf('/') == parent.path().length();
    }

    private static String nameOf(CompletableCommand command) {
        return command.path().substring(command.path().lastIndexOf('/') + 1);
    }

    private static String valuesAssignment(List<ValueCompletion> values, String extra) {
        List<String> words = new ArrayList<>();
        for (ValueCompletion value : values) {
            value.words().forEach(word -> words.add("'" + word + "'"));
            if (value.offersNodes()) words.add("$nodes");
        }
        if (!extra.isEmpty()) words.add(extra);
        boolean files = values.stream().anyMatch(ValueCompletion::offersFiles);
        return "values=(" + String.join(" ", words) + ")" + (files ? " files=yes" : "");
    }

    private static String describedEntry(String name, String description) {
        return "'" + name + ":" + description.replace("'", "'\\''") + "'";
    }
}
