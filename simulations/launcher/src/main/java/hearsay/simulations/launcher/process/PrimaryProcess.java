package hearsay.simulations.launcher.process;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The launcher's handle on the process that serves the addresses of a managed primary.
public record PrimaryProcess(PrimaryFiles files, PrimaryFiles.Settings settings) {

    private static final int POLL_MILLIS = 10;

    /// Returns the managed primary in a cluster's directory; empty for other kinds of cluster.
    public static Optional<PrimaryProcess> of(Path directory) {
        var files = new PrimaryFiles(directory);
        return files.readSettings().map(settings -> new PrimaryProcess(files, settings));
    }

    /// Returns the port of the node behind the primary address; 0 for other kinds of cluster.
    public static int masterPortIn(Path directory) {
        return new PrimaryFiles(directory)
                .readState()
                .map(PrimaryFiles.State::masterPort)
                .orElse(0);
    }

    /// Stops the managed primary in a directory, if there is one, and deletes its files.
    public static void deleteFrom(Path directory, boolean includeLog)
            throws IOException, InterruptedException {
        Optional<PrimaryProcess> primary = of(directory);
        if (primary.isEmpty()) return;
        primary.get().stop();
        PrimaryFiles files = primary.get().files();
        for (Path file :
                List.of(files.pidFile(), files.stateFile(), files.orderFile(), files.resultFile()))
            Files.deleteIfExists(file);
        if (includeLog) Files.deleteIfExists(files.log());
        Files.deleteIfExists(files.settingsFile());
    }

    public boolean isRunning() {
        return process().isPresent();
    }

    /// Returns why the addresses do not lead to a healthy master on this port; empty if they do.
    public Optional<String> whyNotServing(int masterPort) {
        if (!isRunning()) return Optional.of("the process behind the primary address has exited");
        PrimaryFiles.State state = files.readState().orElseThrow();
        if (state.masterPort() != masterPort)
            return Optional.of("the primary address leads to " + state.masterPort());
        return state.isHealthy()
                ? Optional.empty()
                : Optional.of("the master does not answer, or a replica is not in sync with it");
    }

    /// Starts the process, and waits until it listens.
    public void start(int timeoutSeconds) throws InterruptedException {
        // A launcher that was killed may have left a process that is still starting.
        stop();
        List<String> command =
                List.of(
                        LocalSystem.javaExecutable(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-Xms16m",
                        "-Xmx512m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dio.netty.jfr.enabled=false",
                        "-cp",
                        System.getProperty("java.class.path", ""),
                        PrimaryServer.class.getName(),
                        files.directory().toString());
        Process process;
        try {
            Files.deleteIfExists(files.orderFile());
            process =
                    DetachedProcess.start(
                            new ProcessBuilder(command)
                                    .redirectErrorStream(true)
                                    .redirectOutput(
                                            ProcessBuilder.Redirect.appendTo(files.log().toFile())),
                            created -> files.writeStarted(ProcessIdentity.of(created)));
        } catch (IOException e) {
            throw new CommandFailedException("Cannot start the managed primary: " + e.getMessage());
        }
        if (await(() -> isRunning() || !process.isAlive(), timeoutSeconds) && isRunning()) return;
        process.destroyForcibly();
        throw new CommandFailedException(
                "The managed primary does not listen on port %s. See its log, %s."
                        .formatted(settings.primaryPort(), files.log()));
    }

    /// Waits until every replica that answers is in sync, and can therefore be promoted.
    public void awaitHealthy(int timeoutSeconds) throws InterruptedException {
        if (await(() -> whyNotServing(masterPortIn(files.directory())).isEmpty(), timeoutSeconds))
            return;
        throw new CommandFailedException(
                "The managed primary is not healthy after %s s. See its log, %s."
                        .formatted(timeoutSeconds, files.log()));
    }

    /// Moves the primary address to a replica. The caller holds the cluster's lock.
    ///
    /// @return the new master's port
    public int failover(OldConnections oldConnections, int timeoutSeconds)
            throws IOException, InterruptedException {
        if (!isRunning())
            throw new CommandFailedException(
                    "The process behind the primary address has exited. %s heal starts it again."
                            .formatted(ProgramName.NAME));
        Files.deleteIfExists(files.resultFile());
        PrimaryFiles.write(files.orderFile(), oldConnections.keyword());
        String result =
                await(() -> Files.exists(files.resultFile()), timeoutSeconds)
                        ? Files.readString(files.resultFile()).strip()
                        : "it did not finish within " + timeoutSeconds + " s";
        if (result.matches("[0-9]+")) return Integer.parseInt(result);
        throw new CommandFailedException("The failover failed: " + result + ".");
    }

    public void stop() throws InterruptedException {
        process().ifPresent(Signal.KILL::to);
        startedProcess().ifPresent(Signal.KILL::to);
        if (!await(() -> !isRunning() && startedProcess().isEmpty(), 5))
            throw new CommandFailedException("The managed primary still runs after SIGKILL.");
    }

    private Optional<ProcessHandle> startedProcess() {
        return files.readStarted().flatMap(ProcessIdentity::handle);
    }

    private Optional<ProcessHandle> process() {
        return files.readState().flatMap(state -> state.process().handle());
    }

    private static boolean await(BooleanSupplier condition, int timeoutSeconds)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) return false;
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return true;
    }
}
