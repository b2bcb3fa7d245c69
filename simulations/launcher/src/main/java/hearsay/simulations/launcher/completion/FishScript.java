package hearsay.simulations.launcher.completion;

import java.util.ArrayList;
import java.util.List;

/// Generates the completion script for fish, with descriptions.
final class FishScript {

    private static final String TEMPLATE =
            """
            # fish completion for hearsay: hearsay completion fish | source

            # Succeeds if the subcommand typed so far is the given one.
            function __hearsay_at
                set -l at ''
                for word in (commandline -opc)[2..-1]
                    if contains -- "$at/$word" @PATHS@
                        set at "$at/$word"
                    end
                end
                test "$at" = "$argv[1]"
            end

            function __hearsay_nodes
                for dir in .hearsay/*/
                    string match -r '[0-9]+(?=/$)' $dir
                end
                printf '%s\\n' all
            end

            complete -c hearsay -f
            @LINES@
            """;

    private FishScript() {}

    static String of(List<CompletableCommand> commands) {
        String paths = CompletableCommand.joinPaths(commands, " ");
        List<String> lines = new ArrayList<>();
        for (CompletableCommand command : commands) {
            if (!command.path().isEmpty()) lines.add(commandCompletion(command));
            for (CommandOption option : command.options())
                lines.add(optionCompletion(command, option));
            for (ValueCompletion value : command.values()) {
                String args = completionArgs(value);
                if (!args.isEmpty()) lines.add(completePrefix(command.path()) + args);
            }
        }
        return TEMPLATE.replace("@PATHS@", paths).replace("@LINES@", String.join("\n", lines));
    }

    private static String commandCompletion(CompletableCommand command) {
        int slash = command.path().lastIndexOf('/');
        return completePrefix(command.path().substring(0, slash))
                + " -a "
                + command.path().substring(slash + 1)
                + " -d "
                + quote(command.description());
    }

    private static String optionCompletion(CompletableCommand command, CommandOption option) {
        var line = new StringBuilder(completePrefix(command.path()));
        for (String name : option.names())
            line.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceAll("^-+", ""));
        if (option.value() != null)
            line.append(option.value().offersFiles() ? " -r" : " -x")
                    .append(completionArgs(option.value()));
        return line.append(" -d ").append(quote(option.description())).toString();
    }

    private static String completionArgs(ValueCompletion value) {
        String words =
                String.join(" ", value.words()) + (value.offersNodes() ? " (__hearsay_nodes)" : "");
        return (value.offersFiles() ? " -F" : "")
                + (words.isBlank() ? "" : " -a " + quote(words.strip()));
    }

    private static String completePrefix(String path) {
        return "complete -c hearsay -n " + quote("__hearsay_at '" + path + "'");
    }

    private static String quote(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
