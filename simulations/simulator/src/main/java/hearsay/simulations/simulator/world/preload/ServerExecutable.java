package hearsay.simulations.simulator.world.preload;

import hearsay.gossip.version.Release;
import hearsay.simulations.simulator.world.binary.ServerException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a real server's program, and asks it for its release.
public final class ServerExecutable {
    private static final Pattern VERSION =
            Pattern.compile("^(Redis|Valkey) server v=(\\d+\\.\\d+\\.\\d+)");

    private ServerExecutable() {}

    /// Finds a program as a shell would: on the PATH, unless its name contains a slash.
    ///
    /// @throws ServerException if there is no such program
    public static Path find(String name) {
        Stream<Path> candidates =
                name.contains("/")
                        ? Stream.of(Path.of(name))
                        : Stream.of(
                                        System.getenv()
                                                .getOrDefault("PATH", "")
                                                .split(File.pathSeparator, -1))
                                .map(directory -> Path.of(directory, name));
        return candidates
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() ->
                        new ServerException(
                                "'%s' is not %s. Name a redis-server or valkey-server. To get one: apt install redis-server, or conda install -c conda-forge valkey-server"
                                        .formatted(
                                                name,
                                                name.contains("/")
                                                        ? "an executable file"
                                                        : "on the PATH")));
    }

    /// @throws ServerException if the program is not a server
    public static Release releaseOf(Path path) throws IOException {
        String output = CommandResult.of(new ProcessBuilder(path.toString(), "--version")).output();
        Matcher version = VERSION.matcher(output);
        if (!version.find())
            throw new ServerException(
                    "%s is not a Redis or Valkey server: --version printed '%s'."
                            .formatted(path, output.lines().findFirst().orElse("")));
        return version.group(1).equals("Valkey")
                ? Release.valkey(version.group(2))
                : Release.redis(version.group(2));
    }
}
