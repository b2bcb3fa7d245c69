package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.PasswordPrompt;
import hearsay.simulations.launcher.program.NodeAccess;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The authentication options, named as in redis-cli.
final class LoginOptions {

    @Option(names = "--user", paramLabel = "NAME", description = "The user for AUTH.")
    private String user = "";

    @Option(
            names = {"--pass", "--password"},
            paramLabel = "WORD",
            description =
                    "The password for AUTH. Other users of this machine can see it while the command"
                            + " runs (default: the environment variable REDISCLI_AUTH).")
    private @Nullable String password;

    @Option(names = "--askpass", description = "Prompts for the password.")
    private boolean askPassword;

    /// Returns the credentials from these options, or empty if none was given.
    Optional<NodeAccess> credentials() {
        if (askPassword && password != null)
            throw CommandFailedException.usage("Choose one of --pass and --askpass.");
        if (askPassword) password = PasswordPrompt.prompt();
        askPassword = false;
        if (password == null && user.isEmpty()) return Optional.empty();
        String resolvedPassword =
                password == null ? NodeAccess.fromEnvironment().password() : password;
        if (resolvedPassword.isEmpty())
            throw CommandFailedException.usage(
                    "--user needs a password. Add --askpass to be prompted for it.");
        return Optional.of(new NodeAccess(user, resolvedPassword, Optional.empty()));
    }
}
