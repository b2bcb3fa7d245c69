package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.FileException;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.simulator.world.binary.BusProtection;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A launch in progress. Nodes are recorded in the state file before they run, and are killed again
/// unless the launch succeeds.
public final class PendingLaunch {

    /// The file in a cluster's directory that names a replacement for redis-server.
    private static final String SERVER_PROGRAM_FILE = "server-program";

    private final Path directory;
    private final boolean isClusterMode;
    private final List<String> jvmOptions;
    private final List<LaunchedMember> started = new ArrayList<>();
    private boolean finished;

    public PendingLaunch(Path directory, boolean isClusterMode, List<String> jvmOptions) {
        this.directory = directory;
        this.isClusterMode = isClusterMode;
        this.jvmOptions = jvmOptions;
    }

    public ProcessDirectory directoryOf(int port) {
        return new ProcessDirectory(directory.resolve(Integer.toString(port)));
    }

    /// Starts one process with a node on each of these ports.
    ///
    /// @param ports in ascending order
    /// @param extraOptions extra options for this JVM only, which are not reused on restart
    public synchronized List<LaunchedMember> start(
            String host, List<Integer> ports, NodeKind kind, List<String> extraOptions) {
        if (finished) throw new CommandFailedException("Interrupted.");
        List<String> options = new ArrayList<>(jvmOptions);
        options.addAll(extraOptions);
        return start(directory, host, ports, kind, options, this::record);
    }

    private void record(List<LaunchedMember> members) {
        started.addAll(members);
        started.sort(Comparator.comparingInt(LaunchedMember::port));
        new StateFile(isClusterMode, jvmOptions, List.copyOf(started)).write(directory);
    }

    public synchronized void markSucceeded() {
        finished = true;
    }

    /// Kills the started nodes and deletes their state, unless the launch has succeeded.
    public synchronized void killAll() {
        if (finished) return;
        finished = true;
        for (LaunchedMember member : LaunchedMember.onePerProcess(started))
            member.process().ifPresent(Signal.KILL::to);
        try {
            StateFile.delete(directory);
            PrivateNetwork.deleteFrom(directory);
            // The process of a managed primary exits when its settings are gone.
            Files.deleteIfExists(new PrimaryFiles(directory).settingsFile());
            Files.deleteIfExists(new PrimaryFiles(directory).stateFile());
            Files.deleteIfExists(new PrimaryFiles(directory).pidFile());
        } catch (IOException _) {
            // The next `up` reports that nothing is running any more.
        }
    }

    /// Starts one process for some nodes of a cluster that has been launched, and records it in the
    /// state file.
    ///
    /// @param state lists the nodes already, with the process that they had or with none
    public static List<LaunchedMember> restart(
            Path directory, StateFile state, List<LaunchedMember> members) {
        LaunchedMember first = members.getFirst();
        List<Integer> ports = members.stream().map(LaunchedMember::port).toList();
        return start(
                directory,
                first.host(),
                ports,
                first.kind(),
                state.jvmOptions(),
                restarted -> {
                    StateFile updated = state;
                    for (LaunchedMember member : restarted) updated = updated.withRestarted(member);
                    updated.write(directory);
                });
    }

    /// @param recorder writes the state file, before the process runs the nodes
    private static List<LaunchedMember> start(
            Path directory,
            String host,
            List<Integer> ports,
            NodeKind kind,
            List<String> options,
            Consumer<List<LaunchedMember>> recorder) {
        List<ProcessDirectory> directories =
                ports.stream()
                        .map(port ->
                                new ProcessDirectory(directory.resolve(Integer.toString(port))))
                        .toList();
        List<Path> configurations =
                directories.stream().map(nodeDirectory -> nodeDirectory.configFile(kind)).toList();
        List<String> allOptions =
                withEnvironmentOptions(options, System.getenv("HEARSAY_JAVA_OPTS"));
        try {
            for (ProcessDirectory nodeDirectory : directories) nodeDirectory.correctPaths(kind);
            List<String> command = new ArrayList<>();
            PrivateNetwork.of(directory)
                    .ifPresent(network -> command.addAll(network.commandPrefix(ports.getFirst())));
            command.addAll(commandOf(directory, kind, configurations, allOptions));
            List<LaunchedMember> members = new ArrayList<>();
            Consumer<ProcessHandle> onCreated =
                    process -> {
                        var first = LaunchedMember.of(host, ports.getFirst(), kind, process);
                        for (int port : ports) members.add(first.withPort(port));
                        recorder.accept(members);
                    };
            directories.getFirst().start(command, onCreated);
            return List.copyOf(members);
        } catch (IOException e) {
            if (FileException.findIn(e).isPresent()) throw CommandFailedException.ofIo(e);
            throw new CommandFailedException(
                    "Cannot start the node on port " + ports.getFirst() + ": " + e.getMessage());
        }
    }

    /// Replaces redis-server and redis-sentinel in all later starts of a cluster's processes.
    ///
    /// @param program empty for those on the PATH
    public static void setServerProgram(Path directory, Optional<String> program)
            throws IOException {
        Path file = directory.resolve(SERVER_PROGRAM_FILE);
        if (program.isPresent()) Files.writeString(file, program.get());
        else Files.deleteIfExists(file);
    }

    /// Returns the name or the path of a cluster's real server.
    static String serverProgram(Path directory) throws IOException {
        Path file = directory.resolve(SERVER_PROGRAM_FILE);
        return Files.exists(file) ? Files.readString(file) : "redis-server";
    }

    /// Returns whether a cluster's redis-server needs permission for a bus without TLS.
    public static boolean protectsBus(Path directory) {
        try {
            return BusProtection.isKnownTo(PreloadedProgram.find(serverProgram(directory)).path());
        } catch (IOException | ServerException _) {
            return false; // The start reports a missing program.
        }
    }

    private static List<String> commandOf(
            Path directory, NodeKind kind, List<Path> configurations, List<String> options)
            throws IOException {
        var command = new ArrayList<>(kind.command(configurations, options));
        Path file = directory.resolve(SERVER_PROGRAM_FILE);
        if (kind.isHearsay() || !Files.exists(file)) return command;
        command.set(0, Files.readString(file));
        if (kind.isSentinel()) command.add("--sentinel");
        return command;
    }

    /// @param environment the value of HEARSAY_JAVA_OPTS, or null; its options come last and take
    ///   precedence
    static List<String> withEnvironmentOptions(List<String> options, @Nullable String environment) {
        List<String> allOptions = new ArrayList<>(options);
        if (environment != null && !environment.isBlank())
            allOptions.addAll(List.of(environment.strip().split("\\s+", -1)));
        return allOptions;
    }
}
