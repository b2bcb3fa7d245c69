package hearsay.simulations.faults.syntax;

import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.MonitoredMasterSettings;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.text.InputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The user's redis.conf and sentinel.conf, without what belongs to the user's machine. A launch, a
/// scenario and a test all get their settings from here.
public final class ServerFiles {

    /// The number of Sentinels unless the user chooses one, because their file does not say.
    public static final int USUAL_SENTINELS = 3;

    /// The first master of a sentinel.conf.
    ///
    /// @param options its other lines, such as `sentinel auth-pass NAME secret`
    public record Monitor(
            String name,
            int quorum,
            Duration downAfter,
            Duration failoverTimeout,
            int parallelSyncs,
            List<FileLine> options) {}

    private static final String OF_MASTER =
            "sentinel (monitor|down-after-milliseconds|failover-timeout|parallel-syncs|auth-(user|pass)|rename-command|.*-reboot-down-after-period)";

    private static final String OF_MODULE =
            "loadmodule|rdma-.*|(search|bf|cf|ts|json)-.+|\\S+\\.\\S+";
    private static final String PREFERRED_ENDPOINT = "cluster-preferred-endpoint-type";

    /// The directives for which some runtime has a default of its own.
    private static final List<String> OFTEN_REPLACED =
            List.of(
                    "save",
                    "appendonly",
                    "rdb-del-sync-files",
                    "repl-diskless-sync-delay",
                    "repl-ping-replica-period",
                    "cluster-node-timeout",
                    "cluster-replica-validity-factor");

    private final List<FileLine> ofServers = new ArrayList<>();
    private final List<FileLine> ofSentinels = new ArrayList<>();

    /// The lines that were left out, and that Redis 7.2 does not know.
    private final List<FileLine> unchecked = new ArrayList<>();

    private final SortedSet<String> leftOut = new TreeSet<>();
    private final SortedSet<String> added = new TreeSet<>();
    private final Optional<Monitor> monitor;
    private final boolean isCluster;
    private final StockConfig stock = new StockConfig(ServerVersion.DEFAULT);

    public ServerFiles(List<Path> files) {
        this(files, _ -> {});
    }

    /// Reads files in turn. One with a `sentinel` line is for the Sentinels.
    ///
    /// @param fileCheck may refuse any file before it is read
    /// @throws InputException if a file is unreadable or invalid, or the files contradict each
    ///   other
    public ServerFiles(List<Path> files, Consumer<Path> fileCheck) {
        files.forEach(file -> read(file, fileCheck));
        // An excerpt, which would hardly have a port or a directory, keeps the runtime's defaults.
        boolean isWhole = last(ofServers, "port|dir").isPresent();
        Optional<FileLine> clusterMode =
                last(ofServers, "cluster-enabled")
                        .filter(line -> line.value().equalsIgnoreCase("yes"));
        isCluster = clusterMode.isPresent();
        monitor = readMonitor();
        if (isCluster && monitor.isPresent())
            throw clusterMode
                    .get()
                    .error(
                            "Sentinels cannot monitor a cluster; remove cluster-enabled, or the sentinel.conf");
        List.of(ofServers, ofSentinels).forEach(this::leaveOutMachine);
        ofServers.removeIf(line -> line.name().equals("cluster-enabled"));
        addLogin();
        if (isWhole) addStockValues();
    }

    private void read(Path file, Consumer<Path> fileCheck) {
        var config = new CopiedConfig(file, fileCheck);
        List<FileLine> lines = config.readAll();
        if (lines.isEmpty())
            throw new InputException(
                    file.toString(), "has no directive; expected a redis.conf or sentinel.conf");
        for (String pattern : config.unmatchedPatterns())
            leftOut.add("include %s (it matches no file)".formatted(pattern));
        if (lines.stream().anyMatch(ServerFiles::isOfSentinel)) {
            ofSentinels.addAll(lines);
            return;
        }
        Optional<FileLine> aclFile =
                last(lines, "aclfile")
                        .filter(line -> line.words().size() == 2 && !line.value().isEmpty());
        if (aclFile.isPresent()) {
            Optional<FileLine> user = last(lines, "user");
            if (user.isPresent())
                throw user.get()
                        .error("a server refuses a user line beside aclfile; move it to that file");
            // The ACL file replaces the default user, and with it this password.
            leaveOut(lines, line -> line.name().equals("requirepass") && line.words().size() == 2);
            lines.addAll(config.readUsers(aclFile.get()));
        }
        ofServers.addAll(lines);
    }

    private static boolean isOfSentinel(FileLine line) {
        return line.name().startsWith("sentinel ");
    }

    private Optional<Monitor> readMonitor() {
        if (ofSentinels.isEmpty()) return Optional.empty();
        if (last(ofSentinels, "sentinel monitor").isEmpty())
            throw new InputException(
                    ofSentinels.getFirst().file(),
                    "names no master; expected a line such as: sentinel monitor mymaster 127.0.0.1 6379 2");
        MonitoredMasterSettings master = readMasters().getFirst();
        List<FileLine> options = new ArrayList<>();
        for (FileLine line : ofSentinels) {
            if (!line.name().matches(OF_MASTER)) continue;
            String name = line.words().get(2);
            if (!name.equals(master.name())) leftOut.add("the master " + name);
            else if (line.name().matches("sentinel (auth|rename|.*-reboot)-.*")) options.add(line);
        }
        ofSentinels.removeIf(line -> line.name().matches(OF_MASTER));
        return Optional.of(
                new Monitor(
                        master.name(),
                        master.quorum(),
                        Duration.ofMillis(master.downAfterMillis()),
                        Duration.ofMillis(master.failoverTimeoutMillis()),
                        master.parallelSyncs(),
                        options));
    }

    private List<MonitoredMasterSettings> readMasters() {
        var lines =
                new ArrayList<>(ofSentinels.stream().filter(ServerFiles::isOfSentinel).toList());
        // The master's address is left out, so it may be any name.
        lines.add(FileLine.implied("sentinel", "resolve-hostnames", "yes"));
        List<MonitoredMasterSettings> masters = new ArrayList<>();
        var _ =
                Refusal.requireAccepted(
                        ServerVersion.lines(),
                        version -> {
                            try {
                                var config =
                                        RedisConf.readSentinel(
                                                Refusal.commandLine(lines, version),
                                                ConfigFiles.NONE,
                                                _ -> true);
                                masters.addAll(
                                        SentinelConf.read(config, SentinelMachine.ANY).monitored());
                                return Optional.empty();
                            } catch (ConfigException e) {
                                return Optional.of(Refusal.of(e, lines, version));
                            }
                        });
        return masters;
    }

    /// No server gets these lines, so they are checked here. A real server may know more directives
    /// than the node's reader, which therefore checks the others only for Hearsay's own nodes.
    private void leaveOutMachine(List<FileLine> lines) {
        List<FileLine> checked = new ArrayList<>();
        for (FileLine line : lines) {
            if (!line.isOfMachine() && !line.name().equals("cluster-enabled")) continue;
            if (stock.get(line.name()).isPresent()) checked.add(line);
            else if (!line.name().matches(OF_MODULE) && !isOfSentinel(line)) unchecked.add(line);
        }
        var _ = requireAccepted(checked, ServerVersion.lines());
        leaveOut(lines, FileLine::isOfMachine);
        // Without the hostname, which is left out, every redirect would lead to "?".
        if (last(lines, PREFERRED_ENDPOINT)
                .filter(line ->
                        line.words().size() == 2 && line.value().equalsIgnoreCase("hostname"))
                .isPresent()) leaveOut(lines, line -> line.name().equals(PREFERRED_ENDPOINT));
    }

    private static ServerVersion requireAccepted(
            List<FileLine> lines, List<ServerVersion> versions) {
        return Refusal.requireAccepted(versions, version -> Refusal.ofServer(lines, version));
    }

    private void leaveOut(List<FileLine> lines, Predicate<FileLine> condition) {
        lines.stream().filter(condition).map(FileLine::name).forEach(leftOut::add);
        lines.removeIf(condition);
    }

    /// A file of a replica or a Sentinel has the master's password, which its file would require.
    private void addLogin() {
        if (last(ofServers, "requirepass").isPresent()
                || ofServers.stream().anyMatch(ServerFiles::declaresPassword)) return;
        List<FileLine> lines = new ArrayList<>(ofServers);
        monitor.ifPresent(master -> lines.addAll(master.options));
        Optional<String> password =
                last(lines, "masterauth|sentinel auth-pass")
                        .map(FileLine::value)
                        .filter(text -> !text.isEmpty());
        if (password.isEmpty()) return;
        FileLine login =
                last(lines, "masteruser|sentinel auth-user")
                        .map(FileLine::value)
                        .filter(user -> !user.isEmpty() && !user.equals("default"))
                        .map(user ->
                                FileLine.implied(
                                        "user",
                                        user,
                                        "on",
                                        ">" + password.get(),
                                        "~*",
                                        "&*",
                                        "+@all"))
                        .orElse(FileLine.implied("requirepass", password.get()));
        ofServers.add(login);
        added.add(login.name());
    }

    private static boolean declaresPassword(FileLine line) {
        return line.name().equals("user")
                && line.words().stream()
                        .anyMatch(word -> word.startsWith(">") || word.startsWith("#"));
    }

    private void addStockValues() {
        for (String name : OFTEN_REPLACED)
            if (last(ofServers, name).isEmpty())
                ofServers.add(FileLine.parse(name + " " + stock.get(name).orElseThrow(), "", 0));
    }

    /// Finds the last line whose name matches a pattern.
    private static Optional<FileLine> last(List<FileLine> lines, String names) {
        return lines.stream()
                .filter(line -> line.name().matches(names))
                .reduce((_, later) -> later);
    }

    public Topology.Kind kind() {
        if (monitor.isPresent()) return Topology.Kind.SENTINEL;
        return isCluster ? Topology.Kind.CLUSTER : Topology.Kind.STANDALONE;
    }

    public Optional<Monitor> monitor() {
        return monitor;
    }

    /// Returns the directives of the Sentinels that concern no master.
    public List<FileLine> ofSentinels() {
        return List.copyOf(ofSentinels);
    }

    /// Returns the directives of the masters and replicas.
    ///
    /// @param overrides those that replace the files' own, even where a server would add them up
    public List<FileLine> ofServers(List<List<String>> overrides) {
        return ofServers.stream()
                .filter(line -> overrides.stream().noneMatch(line::setsTheSameAs))
                .toList();
    }

    /// Returns the version that Hearsay's nodes need for these files.
    ///
    /// @param chosen the user's choice, if any
    /// @throws InputException with the first line that it refuses
    public ServerVersion requireVersion(Optional<ServerVersion> chosen) {
        List<ServerVersion> candidates =
                chosen.or(this::statedVersion).map(List::of).orElse(ServerVersion.lines());
        for (FileLine line : unchecked) {
            var _ = requireAccepted(List.of(line), ServerVersion.lines());
        }
        List<FileLine> sentinelLines =
                ofSentinels.stream().filter(line -> !isOfSentinel(line)).toList();
        return Refusal.requireAccepted(
                candidates,
                version ->
                        Refusal.ofServer(ofServers, version)
                                .or(() -> Refusal.ofServer(sentinelLines, version)));
    }

    private Optional<ServerVersion> statedVersion() {
        return last(ofServers, "hearsay-version")
                .flatMap(line -> ServerVersion.fromId(line.value()));
    }

    /// Returns the line that names how a group differs from the files; empty if it does not.
    ///
    /// @param alsoAdded the directives that a launcher adds
    public Optional<String> describeChanges(List<String> alsoAdded) {
        return describeChanges(List.of(), alsoAdded);
    }

    /// Returns that line for a runtime whose Sentinels take only the settings of their [Monitor].
    public Optional<String> describeChangesWithOwnSentinels() {
        return describeChanges(
                ofSentinels.stream().map(line -> "the Sentinels' " + line.name()).toList(),
                List.of());
    }

    private Optional<String> describeChanges(List<String> alsoLeftOut, List<String> alsoAdded) {
        var omissions = new TreeSet<>(leftOut);
        omissions.addAll(alsoLeftOut);
        var additions = new TreeSet<>(added);
        additions.addAll(alsoAdded);
        String text =
                (omissions.isEmpty()
                                ? ""
                                : "Left out of your files: %s. "
                                        .formatted(String.join(", ", omissions)))
                        + (additions.isEmpty()
                                ? ""
                                : "Added so that the servers can log in: %s."
                                        .formatted(String.join(", ", additions)));
        return Optional.of(text.strip()).filter(line -> !line.isEmpty());
    }
}
