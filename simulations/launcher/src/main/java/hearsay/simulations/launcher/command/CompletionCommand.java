package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.completion.CommandOption;
import hearsay.simulations.launcher.completion.Shell;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay completion bash`: prints a shell script that completes commands, options, directives,
/// scenarios and nodes.
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = {
            "Prints a shell script that completes commands, options, scenarios and nodes.",
            "",
            "bash, in ~/.bashrc:  source <(hearsay completion bash)",
            "  in macOS' bash 3.2:  eval \"$$(hearsay completion bash)\"",
            "zsh, in ~/.zshrc:    source <(hearsay completion zsh)     after compinit",
            "fish, once:          hearsay completion fish > ~/.config/fish/completions/hearsay.fish",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} completion bash"})
public final class CompletionCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "bash|zsh|fish", description = "The shell.")
    private Shell shell = Shell.BASH;

    @Override
    public Integer call() {
        List<CommandOption> nodeOptions = new ArrayList<>();
        for (var directive : hearsay.node.config.Directives.ALL)
            nodeOptions.add(CommandOption.forDirective(directive.name()));
        var extraOptions =
                Map.of(
                        "up",
                                UpDirectives.settableNames().stream()
                                        .map(CommandOption::forDirective)
                                        .toList(),
                        "node", nodeOptions,
                        "sentinel", nodeOptions);
        var out = spec.commandLine().getOut();
        List<String> scenarios = new ArrayList<>(ScenarioCatalogue.names());
        scenarios.add("museum");
        scenarios.addAll(ScenarioCatalogue.knownBugNames());
        out.print(shell.generateScript(spec.root(), scenarios, extraOptions));
        out.flush();
        return 0;
    }
}
