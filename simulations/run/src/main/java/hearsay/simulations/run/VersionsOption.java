package hearsay.simulations.run;

import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The `--version redis-7.2,valkey-9.0` option, which lists the server versions that nodes emulate
/// in turn. Without a value, `--version` prints the program's version, as it does for other
/// commands.
final class VersionsOption {

    private static final String NO_VALUE = "";

    @Option(
            names = "--version",
            arity = "0..1",
            fallbackValue = NO_VALUE,
            paramLabel = "VERSION,...",
            description =
                    "Runs the scenario in virtual time once per server version, and compares the results:"
                            + " redis-7.2,valkey-9.0.")
    private Optional<String> versions = Optional.empty();

    @Mixin HelpOption help = new HelpOption();

    @Option(names = "-V", versionHelp = true, description = "Print version information and exit.")
    @SuppressWarnings("UnusedVariable")
    private boolean isVersionRequested;

    boolean isPresent() {
        return versions.isPresent();
    }

    /// Prints the program's version and returns true if `--version` was given without a value.
    boolean printProgramVersionIfRequested(CommandSpec command) {
        if (!versions.equals(Optional.of(NO_VALUE))) return false;
        command.commandLine().printVersionHelp(command.commandLine().getOut());
        return true;
    }

    /// Returns the requested versions in command-line order, without duplicates.
    ///
    /// @throws ParameterException if a version is unknown or does not support clusters, or if only
    ///   one is given
    List<ServerVersion> resolve(CommandSpec command) {
        var resolved = new ArrayList<ServerVersion>();
        for (var name : versions.orElse(NO_VALUE).split(",", -1)) {
            var version =
                    ServerVersion.fromId(name.strip())
                            .orElseThrow(() -> unknown(command, name.strip()));
            if (!resolved.contains(version)) resolved.add(version);
        }
        if (resolved.size() > 1) return resolved;
        throw new ParameterException(
                command.commandLine(),
                "--version needs at least two versions, as in --version redis-7.2,valkey-9.0.");
    }

    private static ParameterException unknown(CommandSpec command, String name) {
        return new ParameterException(
                command.commandLine(),
                "Unknown version '%s'; expected one of %s."
                        .formatted(name, String.join(", ", ServerVersion.ids())));
    }
}
