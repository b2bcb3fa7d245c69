package hearsay.simulations.launcher.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Asks a cluster's real server whether it accepts a line of redis.conf.
///
/// A server has no option that only checks a file, and Redis 8 reports an unknown directive late in
/// its start. With `port 0` it gets past that point, opens no port, and exits with a message of its
/// own.
public final class DirectiveCheck {

    private static final String ACCEPTED = "Configured to not listen anywhere";
    private static final int TIMEOUT_SECONDS = 60;

    private DirectiveCheck() {}

    /// Returns the server's reason for refusing the line; empty if it accepts it.
    public static Optional<String> findRefusal(Path clusterDirectory, String line) {
        try {
            List<String> output = run(PendingLaunch.serverProgram(clusterDirectory), line);
            if (output.stream().anyMatch(text -> text.contains(ACCEPTED))) return Optional.empty();
            if (output.stream().anyMatch(text -> text.matches("(?i).*module configuration.*")))
                return Optional.of("it has no such directive");
            return Optional.of(output.isEmpty() ? "it gave no reason" : output.getLast());
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot run the server to check the directive: " + e.getMessage());
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    private static List<String> run(String program, String line)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("hearsay-directive");
        try {
            Path file = directory.resolve("redis.conf");
            Path log = directory.resolve("log");
            Files.write(file, List.of(line, "port 0", "loglevel warning"));
            Process server =
                    new ProcessBuilder(program, file.toString())
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            try {
                if (!server.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    throw new IOException("it did not exit within " + TIMEOUT_SECONDS + " s");
            } finally {
                server.destroyForcibly();
            }
            return new String(Files.readAllBytes(log), UTF_8).strip().lines().toList();
        } finally {
            LocalSystem.deleteRecursively(directory);
        }
    }
}
