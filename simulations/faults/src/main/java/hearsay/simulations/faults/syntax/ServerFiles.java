package hearsay.simulations.faults.syntax;

import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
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
import java.util.stream.Stream;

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

    private static final String OF_SENTINEL =
            "sentinel (sentinel-(user|pass)|deny-scripts-reconfig)";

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

    private static final int STOCK_DOWN_AFTER_MILLIS = 30_000;
    private static final int STOCK_FAILOVER_TIMEOUT_MILLIS = 180_000;

    private final List<FileLine> ofServers = new ArrayList<>();
    private final List<FileLine> ofSentinels = new ArrayList<>();
    private final SortedSet<String> leftOut = new TreeSet<>();
    private final SortedSet<String> added = new TreeSet<>();
    private final Optional<Monitor> monitor;
    private final boolean isCluster;

    public ServerFiles(List<Path> files) {
        this(files, _ -> {});
    }

    /// Reads files in turn. One with a `sentinel` line is for the Sentinels.
    ///
    /// @param fileCheck may refuse any file before it is read
    /// @throws InputException if a file is unreadable or invalid, or the files contradict each
    ///   other
    public ServerFiles(List<Path> files, Consumer<Path> fileCheck) {
        for (Path file : files) {
            List<FileLine> lines = FileLine.readAll(file, fileCheck);
            if (lines.isEmpty())
                throw new InputException(
                        file.toString(),
                        "has no directive; expected a redis.conf or sentinel.conf");
            boolean isForSentinels =
                    lines.stream().anyMatch(line -> line.name().startsWith("sentinel "));
            (isForSentinels ? ofSentinels : ofServers).addAll(lines);
        }
        // An excerpt, which would hardly have a port or a directory, keeps the runtime's defaults.
        boolean isWhole = last(ofServers, "port|dir").isPresent();
        readAclFile(fileCheck);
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
        ofServers.removeIf(line -> line.name().equals("cluster-enabled"));
        Stream.of(ofServers, ofSentinels).forEach(lines -> leaveOut(lines, FileLine::isOfMachine));
        for (FileLine line : ofSentinels)
            if (line.name().startsWith("sentinel ") && !line.name().matches(OF_SENTINEL))
                throw line.error("%s is not a directive of a Sentinel".formatted(line.name()));
        addLogin();
        if (isWhole) addStockValues();
    }

    private void readAclFile(Consumer<Path> fileCheck) {
        last(ofServers, "aclfile")
                .flatMap(FileLine::findFile)
                .ifPresent(file ->
                        FileLine.readAll(file, fileCheck).stream()
                                .filter(line -> line.name().equals("user"))
                                .forEach(ofServers::add));
    }

    private Optional<Monitor> readMonitor() {
        if (ofSentinels.isEmpty()) return Optional.empty();
        FileLine first =
                ofSentinels.stream()
                        .filter(line -> line.name().equals("sentinel monitor"))
                        .findFirst()
                        .orElseThrow(() ->
                                new InputException(
                                        ofSentinels.getFirst().file(),
                                        "names no master; expected a line such as: sentinel monitor mymaster 127.0.0.1 6379 2"));
        if (first.words().size() != 6)
            throw first.error("expected: sentinel monitor NAME HOST PORT QUORUM");
        String name = first.words().get(2);
        List<FileLine> own = new ArrayList<>();
        for (FileLine line : ofSentinels) {
            if (!line.name().matches(OF_MASTER)) continue;
            if (line.words().size() < 4)
                throw line.error("expected a master's name and a value after " + line.name());
            if (line.words().get(2).equals(name)) own.add(line);
            else leftOut.add("the master " + line.words().get(2));
        }
        ofSentinels.removeIf(line -> line.name().matches(OF_MASTER));
        return Optional.of(
                new Monitor(
                        name,
                        numberIn(first),
                        Duration.ofMillis(
                                number(own, "down-after-milliseconds", STOCK_DOWN_AFTER_MILLIS)),
                        Duration.ofMillis(
                                number(own, "failover-timeout", STOCK_FAILOVER_TIMEOUT_MILLIS)),
                        number(own, "parallel-syncs", 1),
                        own.stream()
                                .filter(line ->
                                        line.name().matches("sentinel (auth|rename|.*-reboot)-.*"))
                                .toList()));
    }

    private static int number(List<FileLine> lines, String option, int stockValue) {
        return last(lines, "sentinel " + option).map(ServerFiles::numberIn).orElse(stockValue);
    }

    private static int numberIn(FileLine line) {
        if (line.value().matches("[1-9][0-9]{0,8}")) return Integer.parseInt(line.value());
        throw line.error(
                "%s must end with a positive number, but has '%s'"
                        .formatted(line.name(), line.value()));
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
        var stock = new StockConfig(ServerVersion.DEFAULT);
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
        for (FileLine line : Stream.concat(ofServers.stream(), ofSentinels.stream()).toList()) {
            if (line.name().startsWith("sentinel ")) continue;
            ServerVersion first = candidates.getFirst();
            candidates =
                    candidates.stream()
                            .filter(version -> line.findRefusal(version).isEmpty())
                            .toList();
            if (candidates.isEmpty())
                throw line.error(
                        "%s refuses %s: %s. Correct or remove the line, or use a real server that knows it"
                                .formatted(
                                        first.id(),
                                        line.name(),
                                        line.findRefusal(first)
                                                .orElseThrow()
                                                .replaceFirst("\\.$", "")));
        }
        return candidates.getFirst();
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
