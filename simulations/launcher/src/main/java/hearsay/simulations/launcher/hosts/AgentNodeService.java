package hearsay.simulations.launcher.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.disk.SecretFile;
import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.command.ClusterCommandRunner;
import hearsay.simulations.launcher.command.PortInspector;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.AgentRequest.FileContents;
import hearsay.simulations.launcher.machines.AgentRequest.InactiveNode;
import hearsay.simulations.launcher.machines.AgentRequest.NodeReport;
import hearsay.simulations.launcher.machines.AgentRequest.Output;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.machines.JsonSerializable;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.process.StateFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/// Serves the [AgentRequest]s about this machine and its nodes of a multi-machine cluster. The
/// nodes form a launcher cluster in their own directory, which does not list the nodes on other
/// machines. They keep running when the agent exits.
final class AgentNodeService {

    /// Maximum log bytes per node in one reply, so that a reply for a hundred nodes stays within
    /// the message size limit.
    private static final int MAX_LOG_BYTES = 1 << 16;

    private final Path agentDirectory;
    private final Path directory;

    AgentNodeService(AgentDirectory agent) {
        agentDirectory = agent.path();
        directory = agent.nodes();
    }

    JsonSerializable handle(AgentRequest<?> request, long incarnation) throws IOException {
        return switch (request) {
            case AgentRequest.Ping() -> new AgentRequest.Pong(incarnation);
            case AgentRequest.Describe() ->
                    new AgentRequest.MachineInfo(
                            Runtime.getRuntime().availableProcessors(),
                            HeapSize.machineMemoryBytes(),
                            countNodes(),
                            ProgramVersion.fullVersion());
            case AgentRequest.GetNodes(var logOffsets) -> report(logOffsets);
            case AgentRequest.SetCuts(var cuts) -> applyCuts(cuts);
            case AgentRequest.CheckPorts(var ip, var ports) -> checkPorts(ip, ports);
            case AgentRequest.WriteFiles(var files) -> writeFiles(files);
            case AgentRequest.ReadFiles(var paths) -> new FileContents(readFiles(paths));
            case AgentRequest.Run(var args) -> run(args);
        };
    }

    /// Counts the Hearsay nodes on this machine, including those of other users. Several nodes may
    /// share a process.
    private long countNodes() {
        return ProcessHandle.allProcesses()
                .map(process -> List.of(process.info().arguments().orElse(new String[0])))
                .filter(arguments -> arguments.contains("hearsay.node.Main"))
                .filter(arguments -> arguments.stream().noneMatch(this::belongsToOtherAgent))
                .mapToLong(arguments -> 1 + Collections.frequency(arguments, "--and"))
                .sum();
    }

    /// Returns true if the path belongs to another agent. Several agents on one machine, each with
    /// its own address, count only their own nodes.
    private boolean belongsToOtherAgent(String argument) {
        return argument.startsWith(agentDirectory.resolveSibling("") + "/")
                && !argument.startsWith(agentDirectory + "/");
    }

    private NodeReport report(Optional<Map<Integer, Long>> logOffsets) throws IOException {
        Optional<StateFile> state = StateFile.read(directory);
        if (state.isEmpty()) return NodeReport.withoutNodes(HeapSize.machineMemoryBytes());
        Map<Integer, InactiveNode> inactive = new TreeMap<>();
        Map<Integer, byte[]> logs = new TreeMap<>();
        for (LaunchedMember member : state.get().members()) {
            int port = member.port();
            if (logOffsets.isPresent())
                logs.put(port, readLog(port, logOffsets.get().getOrDefault(port, 0L)));
            Optional<ProcessHandle> process = member.process();
            boolean isPaused = process.filter(Signal::isStopped).isPresent();
            if (process.isPresent() && !isPaused) continue;
            String conf = port + "/nodes.conf";
            inactive.put(
                    port,
                    new InactiveNode(isPaused, readFiles(List.of(conf)).getOrDefault(conf, "")));
        }
        return new NodeReport(
                HeapSize.machineMemoryBytes(),
                state.get().lines(),
                inactive,
                logs,
                new PartitionManager(directory, state.get()).activeCuts(),
                readFiles(HostedCluster.SHARED_FILES));
    }

    /// Returns the next chunk of a node's log, starting at byte offset `offset`.
    private byte[] readLog(int port, long offset) throws IOException {
        Path log = new ProcessDirectory(directory.resolve(Integer.toString(port))).log();
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            var bytes = new byte[Math.clamp(file.length() - offset, 0, MAX_LOG_BYTES)];
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        } catch (FileNotFoundException _) {
            return new byte[0];
        }
    }

    private Output applyCuts(SortedSet<DirectedLink> cuts) throws IOException {
        Optional<StateFile> state = StateFile.read(directory);
        if (state.isEmpty()) return new Output(0, "");
        return new Output(
                0, String.join("\n", new PartitionManager(directory, state.get()).set(cuts)));
    }

    private static Output checkPorts(String ip, List<Integer> ports) {
        for (int port : ports)
            if (!PortInspector.isFree(ip, port))
                return new Output(
                        0, "%s is taken by %s".formatted(port, PortInspector.describeOwner(port)));
        return new Output(0, "");
    }

    private Map<String, String> readFiles(List<String> paths) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (String path : paths) {
            try {
                texts.put(path, Files.readString(resolveFile(path)));
            } catch (NoSuchFileException _) {
                // The caller sees which files are missing.
            }
        }
        return texts;
    }

    private Output writeFiles(Map<String, String> files) throws IOException {
        for (var entry : files.entrySet()) {
            Path file = resolveFile(entry.getKey());
            Files.createDirectories(file.resolveSibling(""));
            SecretFile.write(file, entry.getValue().getBytes(UTF_8));
        }
        return new Output(0, "");
    }

    private Path resolveFile(String path) throws IOException {
        Path file = directory.resolve(path).normalize();
        if (!file.startsWith(directory.normalize()))
            throw new IOException("a file outside the cluster's directory");
        return file;
    }

    private Output run(List<String> args) {
        try {
            return new Output(0, ClusterCommandRunner.forDirectory(directory).run(args));
        } catch (CommandFailedException e) {
            return new Output(e.exitCode(), e.text());
        }
    }
}
