package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The persistent state of a launched cluster, stored as `hearsay.state` in the cluster directory.
///
/// ```
/// hearsay 1
/// cluster yes
/// option -Xmx256m
/// node 127.0.0.1 7000 hearsay 4711 1732096000123@5f1c8a52-7e0b-4c1d-9a36-0d2f6b8e4a17+86012
/// ```
///
/// @param isClusterMode whether cluster mode is on
/// @param jvmOptions extra options for the cluster's JVMs
/// @param members sorted by port
public record StateFile(
        boolean isClusterMode, List<String> jvmOptions, List<LaunchedMember> members) {

    public static final String FILE_NAME = "hearsay.state";
    private static final String FORMAT_HEADER = "hearsay 1";

    public static Optional<StateFile> read(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        try {
            return Optional.of(parse(Files.readAllLines(file)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException(
                    "Cannot parse %s (%s). If no nodes are running there, delete it."
                            .formatted(file, e.getMessage()));
        }
    }

    /// Replaces the file atomically, so that no process reads a partial state.
    public void write(Path directory) {
        LocalSystem.replaceAtomically(directory.resolve(FILE_NAME), lines());
        LaunchRegistry.update(directory, this);
    }

    public static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
        LaunchRegistry.remove(directory);
    }

    /// Returns a copy in which the restarted node has its new process.
    public StateFile withRestarted(LaunchedMember restarted) {
        List<LaunchedMember> changed =
                members.stream().map(m -> m.port() == restarted.port() ? restarted : m).toList();
        return new StateFile(isClusterMode, jvmOptions, changed);
    }

    /// Returns a copy with the node added.
    public StateFile withAdded(LaunchedMember added) {
        List<LaunchedMember> updated = new ArrayList<>(members);
        updated.add(added);
        updated.sort(Comparator.comparingInt(LaunchedMember::port));
        return new StateFile(isClusterMode, jvmOptions, List.copyOf(updated));
    }

    /// Returns a copy without the node on that port.
    public StateFile without(int port) {
        return new StateFile(
                isClusterMode, jvmOptions, members.stream().filter(m -> m.port() != port).toList());
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(FORMAT_HEADER);
        lines.add("cluster " + (isClusterMode ? "yes" : "no"));
        for (String option : jvmOptions) lines.add("option " + option);
        for (LaunchedMember m : members) {
            lines.add(
                    "node %s %s %s %s %s"
                            .formatted(
                                    m.host(),
                                    m.port(),
                                    m.kind(),
                                    m.pid(),
                                    m.identity().formatStart()));
        }
        return lines;
    }

    /// Parses the lines of a state file.
    ///
    /// @throws IllegalArgumentException if they are malformed
    public static StateFile parse(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT_HEADER))
            throw new IllegalArgumentException("its first line is not '" + FORMAT_HEADER + "'");
        boolean isClusterMode = true;
        List<String> options = new ArrayList<>();
        List<LaunchedMember> members = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            int space = line.indexOf(' ');
            String rest = line.substring(space + 1);
            switch (space < 0 ? line : line.substring(0, space)) {
                case "cluster" -> isClusterMode = rest.equals("yes");
                case "option" -> options.add(rest);
                case "node" -> members.add(parseMember(rest.split(" ", -1)));
                default -> throw new IllegalArgumentException("'" + line + "'");
            }
        }
        return new StateFile(isClusterMode, List.copyOf(options), List.copyOf(members));
    }

    private static LaunchedMember parseMember(String[] fields) {
        if (fields.length != 5)
            throw new IllegalArgumentException("'" + String.join(" ", fields) + "'");
        return new LaunchedMember(
                "",
                fields[0],
                Integer.parseInt(fields[1]),
                NodeKind.fromLabel(fields[2]),
                ProcessIdentity.parse(fields[3], fields[4]));
    }
}
