package hearsay.simulations.launcher.process;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The files through which the launcher and the process of a managed primary communicate, in the
/// cluster's directory. Each is replaced atomically and has one writer.
///
/// | file | writer | contents |
/// |---|---|---|
/// | `primary.conf` | launcher | [Settings] |
/// | `primary.state` | process | [State], which outlives the process and names the last master |
/// | `primary.pid` | launcher | the process that was started last, which may not listen yet |
/// | `primary.order` | launcher | a failover to perform; deleted by the process |
/// | `primary.result` | process | the outcome of that failover |
public record PrimaryFiles(Path directory) {

    /// @param primaryPort the port of the primary address; the reader address has the next one
    public record Settings(
            String host, int primaryPort, long downAfterMillis, OldConnections oldConnections) {

        public int readerPort() {
            return primaryPort + 1;
        }
    }

    /// @param isHealthy see [hearsay.node.proxy.ManagedPrimary.Status]
    public record State(ProcessIdentity process, int masterPort, boolean isHealthy) {}

    public void write(Settings settings) {
        write(
                settingsFile(),
                settings.host(),
                settings.primaryPort(),
                settings.downAfterMillis(),
                settings.oldConnections().keyword());
    }

    Optional<Settings> readSettings() {
        return read(
                settingsFile(),
                lines ->
                        new Settings(
                                lines.get(0),
                                Integer.parseInt(lines.get(1)),
                                Long.parseLong(lines.get(2)),
                                OldConnections.parse(lines.get(3))));
    }

    void write(State state) {
        write(
                stateFile(),
                state.process().pid(),
                state.process().formatStart(),
                state.masterPort(),
                state.isHealthy());
    }

    Optional<State> readState() {
        return read(
                stateFile(),
                lines ->
                        new State(
                                ProcessIdentity.parse(lines.get(0), lines.get(1)),
                                Integer.parseInt(lines.get(2)),
                                Boolean.parseBoolean(lines.get(3))));
    }

    void writeStarted(ProcessIdentity process) {
        write(pidFile(), process.pid(), process.formatStart());
    }

    Optional<ProcessIdentity> readStarted() {
        return read(pidFile(), lines -> ProcessIdentity.parse(lines.get(0), lines.get(1)));
    }

    Path pidFile() {
        return directory.resolve("primary.pid");
    }

    Path settingsFile() {
        return directory.resolve("primary.conf");
    }

    Path stateFile() {
        return directory.resolve("primary.state");
    }

    Path orderFile() {
        return directory.resolve("primary.order");
    }

    Path resultFile() {
        return directory.resolve("primary.result");
    }

    Path log() {
        return directory.resolve("primary.log");
    }

    /// Writes one value per line.
    static void write(Path file, Object... values) {
        LocalSystem.replaceAtomically(file, Stream.of(values).map(String::valueOf).toList());
    }

    /// @return empty if the file does not exist
    static <T> Optional<T> read(Path file, Function<List<String>, T> parser) {
        try {
            return Optional.of(parser.apply(Files.readAllLines(file)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new CommandFailedException(
                    "Cannot parse %s (%s). Delete it.".formatted(file, e.getMessage()));
        }
    }
}
