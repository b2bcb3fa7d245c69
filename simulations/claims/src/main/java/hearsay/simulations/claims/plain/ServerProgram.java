package hearsay.simulations.claims.plain;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A real server program, and the version that our nodes emulate when they are compared with it.
///
/// @param release the name and version that the program reports, such as `valkey-9.0.3`
public record ServerProgram(String program, String release, ServerVersion emulatedVersion) {

    private static final Pattern VERSION =
            Pattern.compile("(Redis|Valkey) server v=((\\d+\\.\\d+)\\.\\d+)");

    /// Asks a program for its version.
    ///
    /// @param program a path, or a name on the PATH
    /// @throws CommandFailedException if it cannot be run or is not a server
    public static ServerProgram probe(String program) {
        String command =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return parse(command, LocalSystem.run(List.of(command, "--version"), ""));
    }

    /// Chooses that release if it is modelled, else the newest one of the same release line, else
    /// the default.
    static ServerProgram parse(String program, String versionOutput) {
        Matcher matcher = VERSION.matcher(versionOutput);
        if (!matcher.find())
            throw new CommandFailedException(
                    "%s is neither redis-server nor valkey-server: its --version prints '%s'."
                            .formatted(program, versionOutput.lines().findFirst().orElse("")));
        String product = matcher.group(1).toLowerCase(Locale.ROOT) + "-";
        String release = product + matcher.group(2);
        ServerVersion version =
                ServerVersion.fromId(release)
                        .or(() -> ServerVersion.fromId(product + matcher.group(3)))
                        .orElse(ServerVersion.DEFAULT);
        return new ServerProgram(program, release, version);
    }
}
