package hearsay.simulations.launcher.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.member.NodesConf;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.disk.SecretFile;
import hearsay.node.host.ClientFaultSupport;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.TlsFiles;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The directory of one node: redis.conf, nodes.conf, pid, and node.log, which receives its output.
///
/// @param path an absolute path
public record ProcessDirectory(Path path) {

    private static final String LOG = "node.log";
    private static final String CONFIGURATION = "redis.conf";
    private static final String SENTINEL_CONFIGURATION = "sentinel.conf";
    private static final String HEADER_START = "# Written by";
    private static final int LOG_TAIL_LINES = 12;
    private static final int LOG_TAIL_BYTES = 8192;
    private static final int RECENT_LOG_BYTES = 256 * 1024;

    /// Returns the directories that `up` has written for nodes, whether or not a state file lists
    /// them.
    public static List<ProcessDirectory> findIn(Path clusterDirectory) throws IOException {
        if (!Files.isDirectory(clusterDirectory)) return List.of();
        try (Stream<Path> children = Files.list(clusterDirectory)) {
            return children.filter(child -> String.valueOf(child.getFileName()).matches("[0-9]+"))
                    .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .map(ProcessDirectory::new)
                    .filter(ProcessDirectory::isWrittenByLauncher)
                    .toList();
        }
    }

    /// A node that was removed leaves only its log.
    private boolean isWrittenByLauncher() {
        return Arrays.equals(path.toFile().list(), new String[] {LOG})
                || Stream.of(NodeKind.HEARSAY, NodeKind.SENTINEL)
                        .anyMatch(kind -> readDirective(kind, HEADER_START).contains("edit,"));
    }

    public Path configFile() {
        return path.resolve(CONFIGURATION);
    }

    /// Returns the configuration file for a process of that kind.
    Path configFile(NodeKind kind) {
        return kind.isSentinel() ? path.resolve(SENTINEL_CONFIGURATION) : configFile();
    }

    public Path log() {
        return path.resolve(LOG);
    }

    /// Creates the directory and writes redis.conf.
    ///
    /// @param directives the name and values of each directive, in order; if one is repeated, the
    ///   last wins
    public void create(List<List<String>> directives) throws IOException {
        create(configFile(), directives);
    }

    /// Creates a Sentinel's directory and writes sentinel.conf.
    public void createSentinel(List<List<String>> directives) throws IOException {
        create(path.resolve(SENTINEL_CONFIGURATION), directives);
    }

    private void create(Path file, List<List<String>> directives) throws IOException {
        Files.createDirectories(path);
        List<String> lines = new ArrayList<>();
        lines.add(
                ByteStrings.of(
                        "%2$s %1$s up. To change it: edit, then %1$s restart "
                                        .formatted(ProgramName.NAME, HEADER_START)
                                + path.getFileName()));
        for (List<String> directive : directives) lines.add(FileLine.format(directive));
        replace(file, lines);
    }

    /// Creates this directory with a copy of the template's redis.conf, adjusting the node-specific
    /// directives.
    public void createFromTemplate(ProcessDirectory template, int port) throws IOException {
        Files.createDirectories(path);
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(template.configFile(), ISO_8859_1)) {
            String name = line.split(" ", 2)[0];
            switch (name) {
                case "port" -> lines.add(line.equals("port 0") ? line : "port " + port);
                case "tls-port" -> lines.add("tls-port " + port);
                case "bind" -> lines.add(bindDirective(line, port));
                case "dir" -> lines.add(FileLine.format(List.of("dir", path.toString())));
                case "pidfile" ->
                        lines.add(
                                FileLine.format(
                                        List.of("pidfile", path.resolve("pid").toString())));
                case "logfile", "cluster-port", "hearsay-cut-off" -> {}
                default -> lines.add(line);
            }
        }
        replace(configFile(), lines);
    }

    /// In a private network, each node has a different address.
    private String bindDirective(String templateLine, int port) {
        return PrivateNetwork.of(clusterDirectory())
                .map(network -> "bind " + network.hostOf(port))
                .orElse(templateLine);
    }

    /// Writes the nodes.conf that the node starts with.
    public void writeNodesConf(NodesConf conf) throws IOException {
        Files.writeString(path.resolve("nodes.conf"), conf.text());
    }

    /// Returns the credentials and TLS settings for the node. Credentials come from the cluster's
    /// access file, else from `requirepass` in redis.conf, else from redis-cli's environment.
    public NodeAccess access() {
        Optional<TlsFiles> tls =
                ClusterCertificates.of(clusterDirectory()).map(ClusterCertificates::client);
        if (Files.exists(path.resolve(SENTINEL_CONFIGURATION)))
            return new NodeAccess(
                    valueOf(NodeKind.SENTINEL, "sentinel sentinel-user").orElse(""),
                    valueOf(NodeKind.SENTINEL, "sentinel sentinel-pass")
                            .or(() -> valueOf(NodeKind.SENTINEL, "requirepass"))
                            .orElse(""),
                    tls);
        NodeAccess credentials = credentials().orElseGet(NodeAccess::fromEnvironment);
        return new NodeAccess(credentials.user(), credentials.password(), tls);
    }

    /// Returns the configured credentials; empty if the node is not known to require any.
    Optional<NodeAccess> credentials() {
        return AccessFile.read(clusterDirectory())
                .or(() ->
                        valueOf(NodeKind.HEARSAY, "requirepass")
                                .map(value -> new NodeAccess("", value, Optional.empty())));
    }

    private Path clusterDirectory() {
        return path.toAbsolutePath().resolveSibling("");
    }

    /// Returns the first argument of a directive, unless that is absent or empty.
    public Optional<String> valueOf(NodeKind kind, String name) {
        List<String> args = readDirective(kind, name);
        return args.isEmpty() || args.getFirst().isEmpty()
                ? Optional.empty()
                : Optional.of(ByteStrings.toText(args.getFirst()));
    }

    /// Returns the arguments of a directive in the configuration file for that kind of process;
    /// empty if the directive is absent.
    List<String> readDirective(NodeKind kind, String name) {
        try {
            return Files.readAllLines(configFile(kind), ISO_8859_1).stream()
                    .filter(line -> line.startsWith(name + " "))
                    .map(line -> ConfigTokenizer.split(line.substring(name.length())))
                    .filter(Objects::nonNull)
                    .reduce(List.of(), (_, later) -> later);
        } catch (IOException _) {
            return List.of();
        }
    }

    /// Sets a directive in the configuration file, or removes it if `args` is empty. Other lines
    /// are preserved byte for byte.
    public void set(NodeKind kind, String name, List<String> args) throws IOException {
        var file = configFile(kind);
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(file, ISO_8859_1))
            if (!line.startsWith(name + " ")) lines.add(line);
        if (!args.isEmpty()) lines.add(name + " " + String.join(" ", args));
        replace(file, lines);
    }

    /// Replaces directives in redis.conf, or adds them.
    public void change(List<FileLine> changes) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(configFile(), ISO_8859_1));
        lines.removeIf(line -> {
            List<String> words = ConfigTokenizer.split(line);
            return words != null
                    && !words.isEmpty()
                    && changes.stream().anyMatch(change -> change.setsTheSameAs(words));
        });
        changes.forEach(change -> lines.add(change.text()));
        replace(configFile(), lines);
    }

    /// Updates the paths in the configuration file if the directory has moved since the file was
    /// written.
    public void correctPaths(NodeKind kind) throws IOException {
        var file = configFile(kind);
        List<String> lines = Files.readAllLines(file, ISO_8859_1);
        var moved = PathRelocation.detect(lines, path);
        if (moved.isPresent()) replace(file, lines.stream().map(moved.get()::rewrite).toList());
    }

    private static void replace(Path file, List<String> lines) throws IOException {
        SecretFile.write(file, ByteStrings.toBytes(String.join("\n", lines) + "\n"));
    }

    /// Returns the cluster view that the node last saved in nodes.conf.
    List<ClusterNodesLine> readNodesConf() {
        try {
            return ClusterNodesLine.parseAll(Files.readString(path.resolve("nodes.conf")));
        } catch (IOException | IllegalArgumentException _) {
            return List.of();
        }
    }

    /// Returns the last lines of the log, starting no earlier than the given byte offset.
    public String logTail(long fromOffset) {
        try {
            List<String> lines = readLog(Math.max(fromOffset, logSize() - LOG_TAIL_BYTES));
            return String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    /// Returns the lines in the last 256 kB of the log; none if it cannot be read.
    public List<String> recentLog() {
        try {
            return readLog(Math.max(0, logSize() - RECENT_LOG_BYTES));
        } catch (IOException _) {
            return List.of();
        }
    }

    private List<String> readLog(long fromOffset) throws IOException {
        try (var file = new RandomAccessFile(log().toFile(), "r")) {
            file.seek(fromOffset);
            byte[] bytes = new byte[(int) (file.length() - fromOffset)];
            file.readFully(bytes);
            return new String(bytes, UTF_8).lines().toList();
        }
    }

    /// Returns an exception with the given message, followed by the end of the log.
    ///
    /// @param fromOffset the offset in the log before which nothing is quoted
    public CommandFailedException errorWithLogTail(String message, long fromOffset) {
        return new CommandFailedException(
                "%s. Its log, %s, ends with:\n\n%s".formatted(message, log(), logTail(fromOffset)));
    }

    public long logSize() {
        try {
            return Files.size(log());
        } catch (IOException _) {
            return 0;
        }
    }

    /// Deletes the directory's contents, optionally keeping the log.
    public void clear(boolean includeLog) throws IOException {
        if (!Files.isDirectory(path)) return;
        List<Path> contents;
        try (Stream<Path> walk = Files.walk(path)) {
            contents = walk.sorted(Comparator.reverseOrder()).toList();
        }
        boolean keepLog = !includeLog && logSize() > 0;
        for (Path file : contents) {
            if (keepLog && (file.equals(log()) || file.equals(path))) continue;
            Files.deleteIfExists(file);
        }
    }

    /// Starts the node detached: it outlives this JVM and is unaffected by Ctrl-C or a terminal
    /// hangup. Its output is appended to the log.
    ///
    /// @param recorder stores the process where later commands look for it, before the node runs
    public void start(List<String> command, Consumer<ProcessHandle> recorder) throws IOException {
        var process = new ProcessBuilder(command);
        // glibc's per-thread malloc arenas cost tens of megabytes and gain nothing here.
        process.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
        process.environment().putIfAbsent(ClientFaultSupport.ENVIRONMENT_VARIABLE, "yes");
        process.directory(path.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        var _ = DetachedProcess.start(process, recorder);
    }

    /// Command prefix that detaches a process. Uses setsid for a new session where available
    /// (Linux); otherwise ignores the terminal's signals, which the program inherits. Both keep the
    /// pid.
    public static final List<String> DETACH_PREFIX =
            LocalSystem.findOnPath("setsid")
                    .map(setsid -> List.of(setsid.toString()))
                    .orElse(List.of("/bin/sh", "-c", "trap '' HUP INT QUIT; exec \"$@\"", "node"));

    /// Deletes the node's data and cluster state, and keeps its configuration and its log.
    public void deleteData() {
        for (String name : List.of("nodes.conf", "dump.rdb", "appendonlydir")) deleteFile(name);
    }

    /// Deletes a file, or the files in a subdirectory, and returns whether it existed.
    public boolean deleteFile(String name) {
        Path base = path().normalize();
        Path file = base.resolve(name).normalize();
        if (!file.startsWith(base) || file.equals(base))
            throw CommandFailedException.usage(
                    "'%s' is not the name of a file in the node's directory.".formatted(name));
        try {
            if (!Files.isDirectory(file)) return Files.deleteIfExists(file);
            try (var children = Files.list(file)) {
                for (Path child : children.toList()) Files.delete(child);
            }
            return true;
        } catch (IOException e) {
            throw new CommandFailedException("Cannot delete " + file + ": " + e.getMessage());
        }
    }
}
