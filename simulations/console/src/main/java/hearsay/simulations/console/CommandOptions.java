package hearsay.simulations.console;

import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// Reports options that a command would otherwise ignore in silence.
public final class CommandOptions {

    private CommandOptions() {}

    /// @param situation completes "OPTION does not apply to"
    public static void refuse(CommandSpec command, String situation, String... options) {
        for (String option : options)
            if (command.commandLine().getParseResult().hasMatchedOption(option))
                throw new ParameterException(
                        command.commandLine(),
                        "%s does not apply to %s. Remove it.".formatted(option, situation));
    }

    public static void warn(CommandSpec command, String text) {
        command.commandLine().getErr().printf("Warning: %s%n", text).flush();
    }

    /// Makes the checks that every command needs.
    public static void check(CommandLine command) {
        var parsed = command.getParseResult();
        boolean hasOperands =
                !parsed.matchedPositionals().isEmpty() || !parsed.unmatched().isEmpty();
        if (parsed.isVersionHelpRequested() && hasOperands)
            throw new ParameterException(
                    command,
                    "Here --version only prints the version of Hearsay, and takes no value. A scenario chooses its server with world { version = valkey-9.0 }, or with --server.");
        for (OptionSpec option : parsed.matchedOptionsSet())
            if (option.typeInfo().isMap()) warnOfRepeatedKeys(command, option);
    }

    private static void warnOfRepeatedKeys(CommandLine command, OptionSpec option) {
        Map<String, String> byKey = new HashMap<>();
        for (String setting : option.originalStringValues()) {
            String earlier = byKey.put(setting.split("=", 2)[0], setting);
            if (earlier != null && !earlier.equals(setting))
                warn(
                        command.getCommandSpec(),
                        "%s has both %s and %s. The later one applies."
                                .formatted(option.longestName(), earlier, setting));
        }
    }
}
