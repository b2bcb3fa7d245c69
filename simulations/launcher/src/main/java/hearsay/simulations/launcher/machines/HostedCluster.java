package hearsay.simulations.launcher.machines;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.disk.SecretFile;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.machines.AgentRequest.InactiveNode;
import hearsay.simulations.launcher.machines.AgentRequest.NodeReport;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.AccessFile;
import hearsay.simulations.launcher.process.ClusterJournal;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster that spans several machines, as seen from any of them. The agents report which nodes
/// they host; the status of each node is queried at its own port.
public final class HostedCluster implements LaunchedClusterView {

    /// File that lists all nodes. Every machine has a copy in its cluster directory, so that the
    /// nodes of a lost machine remain known.
    public static final String NODE_LIST_FILE = "hearsay.machines";

    /// File with the cluster's identity, from which a returning machine can tell whether the others
    /// still run the same cluster.
    public static final String IDENTITY_FILE = "hearsay.id";

    /// File with the options of the launch, by which `up` recognizes a stopped cluster.
    public static final String OPTIONS_FILE = "hearsay.options";

    /// Files that commands need on every machine to access the cluster.
    public static final List<String> SHARED_FILES =
            List.of(
                    NODE_LIST_FILE,
                    IDENTITY_FILE,
                    OPTIONS_FILE,
                    AccessFile.FILE_NAME,
                    "tls/ca.crt",
                    "tls/client.crt",
                    "tls/client.key");

    private static final List<String> KEY_FILES =
            List.of(
                    "tls/ca.key",
                    "tls/redis.crt",
                    "tls/redis.key",
                    "authority/ca.crt",
                    "authority/ca.key");

    private final AgentOperations agents;
    private final Path directory;
    private final boolean readsLogs;
    private Map<String, NodeReport> responses = Map.of();

    private HostedCluster(AgentOperations agents, Path directory, boolean readsLogs) {
        this.agents = agents;
        this.directory = directory;
        this.readsLogs = readsLogs;
    }

    /// Returns the cluster that this machine's agent belongs to.
    public static HostedCluster find() {
        var agents =
                new AgentOperations(ServiceLoader.load(Agents.class).findFirst().orElseThrow());
        return new HostedCluster(agents, agents.directory(), false);
    }

    /// Returns a view of this cluster that also copies the logs of all nodes into the given
    /// directory.
    public HostedCluster withLogs(Path logDirectory) {
        return new HostedCluster(agents, logDirectory, true);
    }

    /// Has only the commands that were given on this machine.
    @Override
    public ClusterJournal journal() {
        return new ClusterJournal(agents.directory());
    }

    public AgentOperations agents() {
        return agents;
    }

    @Override
    public String location() {
        return "on the hosts " + String.join(", ", responses.keySet());
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public Optional<StateFile> state() {
        List<LaunchedMember> members = fetchMembers();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new StateFile(true, List.of(), members));
    }

    /// Returns all nodes, including those on lost machines, sorted by port. Empty if no machine
    /// hosts any.
    public List<LaunchedMember> fetchMembers() {
        responses =
                agents.queryStatus(
                        new AgentRequest.GetNodes(
                                readsLogs ? Optional.of(logLengths()) : Optional.empty()));
        syncSharedFiles();
        if (readsLogs) appendLogs();
        List<LaunchedMember> members = new ArrayList<>();
        for (String machine : responses.keySet())
            for (LaunchedMember local : state(machine).map(StateFile::members).orElse(List.of()))
                members.add(local.onMachine(machine));
        if (members.isEmpty()) return List.of();
        for (LaunchedMember entry : allNodes())
            if (!responses.containsKey(entry.machine())) members.add(entry);
        members.sort(Comparator.comparingInt(LaunchedMember::port));
        return members;
    }

    private Optional<StateFile> state(String machine) {
        return report(machine).stateFile();
    }

    private NodeReport report(String machine) {
        return responses.getOrDefault(machine, NodeReport.withoutNodes(0));
    }

    private List<LaunchedMember> allNodes() {
        return sharedFiles()
                .getOrDefault(NODE_LIST_FILE, "")
                .lines()
                .map(HostedCluster::node)
                .toList();
    }

    private static LaunchedMember node(String line) {
        String[] fields = line.split(" ", -1);
        return new LaunchedMember(
                fields[0], fields[1], Integer.parseInt(fields[2]), NodeKind.HEARSAY, 0, 0);
    }

    /// Returns the names of all machines that host nodes, read from the cluster directory on one of
    /// them.
    public static Set<String> machinesIn(Path directory) {
        try (Stream<String> lines = Files.lines(directory.resolve(NODE_LIST_FILE))) {
            return lines.map(line -> node(line).machine()).collect(Collectors.toSet());
        } catch (IOException _) {
            return Set.of();
        }
    }

    /// Returns the node ports in the contents of a `hearsay.machines` file.
    public static Set<Integer> portsIn(String text) {
        return text.lines().map(line -> node(line).port()).collect(Collectors.toSet());
    }

    /// Formats the given nodes as the contents of a `hearsay.machines` file.
    public static String formatNodeList(List<LaunchedMember> members) {
        return members.stream()
                .map(entry -> entry.machine() + " " + entry.host() + " " + entry.port() + "\n")
                .collect(Collectors.joining());
    }

    /// Returns the contents of the files shared by all machines, by path.
    private Map<String, String> sharedFiles() {
        Map<String, String> files = new TreeMap<>();
        for (NodeReport report : responses.values()) report.files().forEach(files::putIfAbsent);
        return files;
    }

    private void syncSharedFiles() {
        Map<String, String> files = sharedFiles();
        try {
            for (String name : SHARED_FILES) {
                Path file = directory.resolve(name);
                String text = files.get(name);
                if (text == null) {
                    Files.deleteIfExists(file);
                    continue;
                }
                if (Files.exists(file) && Files.readString(file).equals(text)) continue;
                Files.createDirectories(file.resolveSibling(""));
                SecretFile.write(file, text.getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    /// Returns the length of the local copy of each log, so that agents send only what is new.
    private Map<Integer, Long> logLengths() {
        Map<Integer, Long> lengths = new TreeMap<>();
        for (LaunchedMember member : allNodes())
            lengths.put(member.port(), nodeDirectory(member.port()).logSize());
        return lengths;
    }

    private void appendLogs() {
        try {
            for (LaunchedMember member : allNodes()) {
                byte[] chunk = report(member.machine()).logs().get(member.port());
                if (chunk == null || chunk.length == 0) continue;
                Path log = nodeDirectory(member.port()).log();
                Files.createDirectories(log.resolveSibling(""));
                Files.write(log, chunk, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    private ProcessDirectory nodeDirectory(int port) {
        return new ProcessDirectory(directory.resolve(Integer.toString(port)));
    }

    private CommandFailedException writeFailure(IOException e) {
        return CommandFailedException.cannotWrite(directory, e);
    }

    /// Writes files to every reachable machine that hosts nodes.
    ///
    /// @param files file contents by path, relative to the cluster directory
    public void writeToAllMachines(Map<String, String> files) {
        responses.forEach((machine, response) -> {
            if (!response.state().isEmpty()) agents.writeFiles(machine, files);
        });
    }

    /// Sends the current node list to every machine that hosts nodes.
    public void publishNodeList(List<LaunchedMember> members) {
        writeToAllMachines(Map.of(NODE_LIST_FILE, formatNodeList(members)));
    }

    /// Returns the contents of all files needed to start another node like the given one, by path
    /// relative to the cluster directory.
    public Map<String, String> filesOf(LaunchedMember node) {
        List<String> names = new ArrayList<>(SHARED_FILES);
        names.addAll(KEY_FILES);
        names.add(node.port() + "/redis.conf");
        return agents.readFiles(node.machine(), names);
    }

    /// Returns the extra JVM options used on the given machine.
    public List<String> jvmOptions(String machine) {
        return state(machine).map(StateFile::jvmOptions).orElse(List.of());
    }

    /// Returns the credentials and TLS settings for connecting to the nodes.
    public NodeAccess access() {
        return new ProcessDirectory(directory.resolve("any")).access();
    }

    @Override
    public List<NodeStatus> probeNodes(StateFile state) throws InterruptedException {
        NodeAccess access = access();
        List<Callable<NodeStatus>> tasks = new ArrayList<>();
        for (LaunchedMember member : state.members()) tasks.add(() -> statusOf(member, access));
        return LaunchedClusterView.invokeAll(tasks);
    }

    private NodeStatus statusOf(LaunchedMember member, NodeAccess access) {
        InactiveNode inactive = report(member.machine()).inactive().get(member.port());
        if (inactive != null)
            return new NodeStatus(
                    member,
                    inactive.paused() ? Condition.PAUSED : Condition.GONE,
                    Optional.empty(),
                    ClusterNodesLine.parseAll(inactive.nodesConf()));
        NodeStatus status = NodeStatus.probe(member, access, true, List.of());
        boolean isLost = !responses.containsKey(member.machine()) && status.report().isEmpty();
        return isLost
                ? new NodeStatus(member, Condition.GONE, Optional.empty(), List.of())
                : status;
    }

    @Override
    public SortedSet<DirectedLink> cuts(StateFile state) {
        var cuts = new TreeSet<DirectedLink>();
        for (NodeReport report : responses.values()) cuts.addAll(report.cuts());
        return cuts;
    }

    /// Returns a machine's memory in bytes, as reported with the last node list.
    public long memoryBytes(Machine machine) {
        return report(machine.name()).memoryBytes();
    }
}
