package hearsay.simulations.launcher.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the completion script for bash 3.2 and later. Bash falls back to file names where the
/// script offers nothing.
final class BashScript {

    private static final String TEMPLATE =
            """
            # bash completion for hearsay: source <(hearsay completion bash)

            _hearsay_nodes() {
                local dir
                for dir in "$1"/[0-9]*/; do
                    dir=${dir%/}
                    if [ -d "$dir" ]; then printf '%s ' "${dir##*/}"; fi
                done
                printf 'all'
            }

            _hearsay() {
                local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
                local at='' dir=.hearsay i options='' values=''
                for ((i = 1; i < COMP_CWORD; i++)); do
                    case "$at/${COMP_WORDS[i]}" in
                        @PATHS@) at=$at/${COMP_WORDS[i]} ;;
                        */--dir) dir=${COMP_WORDS[i + 1]} ;;
                    esac
                done
                case "$at $before" in
            @FLAGS@
                    *)
                        case $at in
            @PLACES@
                        esac
                        case $word in
                            -*) values=$options ;;
                            *) values=${values:-$options} ;;
                        esac
                        ;;
                esac
                COMPREPLY=($(compgen -W "$values" -- "$word"))
            }

            complete -o bashdefault -o default -F _hearsay hearsay ./hearsay
            """;

    private BashScript() {}

    static String of(List<CompletableCommand> commands) {
        String paths = CompletableCommand.joinPaths(commands, " | ");
        return TEMPLATE.replace("@PATHS@", paths)
                .replace("@FLAGS@", optionCases(commands))
                .replace("@PLACES@", commandCases(commands));
    }

    /// Returns the case branches that complete option values.
    private static String optionCases(List<CompletableCommand> commands) {
        List<String> lines = new ArrayList<>();
        for (CompletableCommand command : commands) {
            for (CommandOption option : command.options()) {
                if (option.value() == null) continue;
                String names = command.casePattern(option, " | ");
                lines.add(
                        "        %s) values=%s ;;"
                                .formatted(names, wordList(List.of(option.value()))));
            }
        }
        return String.join("\n", lines);
    }

    private static String commandCases(List<CompletableCommand> commands) {
        List<String> lines = new ArrayList<>();
        for (CompletableCommand command : commands) {
            String options =
                    command.options().stream()
                            .flatMap(option -> option.names().stream())
                            .collect(Collectors.joining(" "));
            List<ValueCompletion> values = new ArrayList<>(command.values());
            values.add(new ValueCompletion(command.commands(), false, false));
            lines.add(
                    "                '%s') options='%s' values=%s ;;"
                            .formatted(command.path(), options, wordList(values)));
        }
        return String.join("\n", lines);
    }

    private static String wordList(List<ValueCompletion> values) {
        String words =
                values.stream()
                        .flatMap(value -> value.words().stream())
                        .distinct()
                        .collect(Collectors.joining(" "));
        boolean offersNodes = values.stream().anyMatch(ValueCompletion::offersNodes);
        return offersNodes ? "\"" + words + " $(_hearsay_nodes \"$dir\")\"" : "'" + words + "'";
    }
}
