package hearsay.simulations.simulator.world.preload;

import hearsay.gossip.version.Release;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProcess;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.binary.Workspace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A server on this machine, which is started with the preloaded library.
public final class PreloadedProgram implements ServerProgram {

    /// The real time that one turn may take. Loading or saving a large data set is one turn.
    public static final Duration TURN_TIMEOUT = Duration.ofSeconds(60);

    private static final byte[] ELF_MAGIC = {0x7f, 'E', 'L', 'F'};

    /// The options for a build with AddressSanitizer. Its library must accept being loaded after
    /// ours, and leave SIGSEGV to signals.c. Its search for leaks stops threads in real time.
    private static final String SANITIZER_OPTIONS =
            "verify_asan_link_order=0:handle_segv=0:detect_leaks=0";

    private final Path path;
    private final Duration turnTimeout;
    private @Nullable Release release;

    public PreloadedProgram(Path path, Duration turnTimeout) {
        this.path = path.toAbsolutePath();
        this.turnTimeout = turnTimeout;
    }

    /// Returns a program that is taken for another release than the one that it reports.
    ///
    /// @throws ServerException if it is not a server that can be simulated
    public static ServerProgram asRelease(ServerProgram program, String number) {
        var stated = new PreloadedProgram(program.path(), TURN_TIMEOUT);
        stated.release =
                program.release().isValkey() ? Release.valkey(number) : Release.redis(number);
        return stated;
    }

    /// Finds a program as a shell would: on the PATH, unless its name contains a slash.
    ///
    /// @throws ServerException if there is no such program
    public static ServerProgram find(String name) {
        return new PreloadedProgram(ServerExecutable.find(name), TURN_TIMEOUT);
    }

    @Override
    public synchronized ServerProgram withTurnTimeout(Duration timeout) {
        var copy = new PreloadedProgram(path, timeout);
        copy.release = release;
        return copy;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public synchronized Release release() {
        try {
            if (release == null) release = probe();
            return release;
        } catch (IOException e) {
            throw new ServerException(path + " could not be run: " + e.getMessage());
        }
    }

    /// Makes sure that the library will be loaded, because a server without it would open real
    /// sockets.
    private Release probe() throws IOException {
        PreloadLibrary.requireSupported();
        try (InputStream file = Files.newInputStream(path)) {
            if (!Arrays.equals(file.readNBytes(ELF_MAGIC.length), ELF_MAGIC))
                throw new ServerException(
                        path
                                + " is not a Linux executable. If it is a script, name the server that it starts.");
        }
        Release found = ServerExecutable.releaseOf(path);
        if (!found.isIn("6.2", "7.2"))
            throw new ServerException(
                    "%s has version %s; the oldest that can be simulated is Redis 6.2."
                            .formatted(path, found.number()));
        // With this variable, the dynamic loader lists the libraries and exits.
        Path library = PreloadLibrary.path();
        String name = "./" + library.getFileName();
        var trace =
                command(name, List.of("--version")).directory(library.resolveSibling("").toFile());
        trace.environment().put("LD_TRACE_LOADED_OBJECTS", "1");
        if (!CommandResult.of(trace).output().contains(name + " (0x"))
            throw new ServerException(
                    path
                            + " does not load the simulator's library. It must be linked dynamically with glibc, and not be setuid.");
        return found;
    }

    @Override
    public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed)
            throws IOException {
        Path directory = new Workspace(workspace).dataDirectory();
        Path link = workspace.resolve("preload.so");
        Files.createSymbolicLink(link, PreloadLibrary.path());
        String library = directory.relativize(link).toString();
        var command = command(library, arguments).directory(directory.toFile());
        command.environment().put("HEARSAY_PID", Integer.toString(pid));
        command.environment().put("HEARSAY_SEED", "%016x".formatted(seed));
        return new PreloadedProcess(command, workspace, turnTimeout);
    }

    /// The environment is fixed, so that a run does not depend on its user.
    ///
    /// @param library a path from the working directory. An absolute one may contain a space or a
    ///   colon, at which the loader splits LD_PRELOAD; there is no way to escape them
    private ProcessBuilder command(String library, List<String> arguments) {
        var command =
                new ProcessBuilder(
                        Stream.concat(Stream.of(path.toString()), arguments.stream()).toList());
        command.environment().keySet().retainAll(List.of("LD_LIBRARY_PATH"));
        command.environment().put("LD_PRELOAD", library);
        command.environment().put("ASAN_OPTIONS", SANITIZER_OPTIONS);
        command.environment().put("TZ", "UTC0");
        return command;
    }
}
