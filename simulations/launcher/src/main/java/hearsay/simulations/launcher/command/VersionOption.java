package hearsay.simulations.launcher.command;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The `--version VERSION` option, which selects the server version that nodes emulate. Without a
/// value, `--version` prints the program's version, as it does for other commands.
final class VersionOption {

    private static final String NO_VALUE = "";

    @Option(
            names = "--version",
            arity = "0..1",
            fallbackValue = NO_VALUE,
            paramLabel = "VERSION",
            description =
                    "The server version to emulate: redis-7.2, redis-7.4, redis-8.4,"
                            + " valkey-8.0, valkey-8.1, valkey-9.0, valkey-9.1, or an exact"
                            + " version such as redis-7.2.11 (default: redis-7.2).")
    private Optional<String> version = Optional.empty();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean helpRequested;

    @Option(names = "-V", versionHelp = true, description = "Print version information and exit.")
    @SuppressWarnings("UnusedVariable")
    private boolean versionRequested;

    /// Prints the program's version and returns true if `--version` was given without a value.
    boolean printProgramVersionIfRequested(CommandSpec command) {
        if (!version.equals(Optional.of(NO_VALUE))) return false;
        command.commandLine().printVersionHelp(command.commandLine().getOut());
        return true;
    }

    /// Returns the version directive for every node, or empty if no version was requested.
    ///
    /// @throws CommandFailedException if the version is unknown
    Optional<List<String>> directive() {
        return version.map(name -> List.of("hearsay-version", resolve(name).id()));
    }

    private static ServerVersion resolve(String name) {
        return ServerVersion.fromId(name)
                .orElseThrow(() ->
                        CommandFailedException.usage(
                                "Unknown version '%s'; expected one of %s."
                                        .formatted(name, String.join(", ", ServerVersion.ids()))));
    }
}
