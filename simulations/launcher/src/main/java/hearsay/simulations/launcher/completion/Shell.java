package hearsay.simulations.launcher.completion;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/// The shells for which completion scripts can be generated.
public enum Shell {
    BASH,
    ZSH,
    FISH;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the completion script for this shell.
    ///
    /// @param scenarios the names of the scenarios in the catalogue
    /// @param extraOptions additional options, by command
    public String generateScript(
            CommandSpec root,
            List<String> scenarios,
            Map<String, List<CommandOption>> extraOptions) {
        List<CompletableCommand> commands =
                CompletableCommand.collect(root, scenarios, extraOptions);
        return switch (this) {
            case BASH -> BashScript.of(commands);
            case ZSH -> ZshScript.of(commands);
            case FISH -> FishScript.of(commands);
        };
    }
}
