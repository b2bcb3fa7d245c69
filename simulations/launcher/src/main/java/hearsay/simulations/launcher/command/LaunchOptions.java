package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.config.StockConfig;
import hearsay.node.disk.SecretFile;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.LaunchedMember;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// The options and directives with which a cluster was launched, stored as `hearsay.options`. They
/// let the same command start it again, and keep another command from getting a cluster that it has
/// not asked for.
final class LaunchOptions {

    private final Properties values = new Properties();

    private LaunchOptions() {}

    /// @param kind the value of `--on`
    static LaunchOptions of(LaunchPlan plan, String kind) {
        var options = new LaunchOptions();
        int firstPort = plan.nodes().firstPort();
        options.add("--on", kind);
        options.add("the kind of group", plan.topology.kind());
        options.add(
                "masters and replicas",
                plan.nodes().nodes().stream()
                        .map(node -> node.masterPort().map(port -> port - firstPort).orElse(-1))
                        .toList());
        options.add("--port", plan.requestedPort);
        options.add("--bind", plan.bindAddress);
        options.add("--own-network", plan.hasOwnNetwork);
        options.add("--tls", plan.hasTls);
        options.add("--real-ports", plan.redisServerPorts);
        options.add("--heap", plan.heapSize);
        options.add("--old-connections", plan.oldConnections.keyword());
        options.add("--sentinels", plan.topology.sentinels());
        options.add("--quorum", plan.quorum);
        options.add("--master-name", plan.masterName);
        options.add("--down-after", plan.topology.timeout().toMillis());
        options.add("--failover-timeout", plan.failoverTimeout.toMillis());
        plan.jvmCount.ifPresent(count -> options.add("--jvms", count));
        plan.sentinelPort.ifPresent(port -> options.add("--sentinel-port", port));
        for (List<String> line : plan.sentinelDirectives) options.add("sentinel.conf", line);
        for (List<String> line : plan.directives)
            options.add(
                    "--" + StockConfig.canonicalName(line.getFirst()),
                    line.subList(1, line.size()));
        return options;
    }

    private void add(String name, Object value) {
        values.merge(name, value.toString(), (earlier, later) -> earlier + " " + later);
    }

    /// Checks that a stopped cluster was launched with these options.
    ///
    /// @return the error for a cluster that has data, if it was not or if that is unknown
    Optional<CommandFailedException> findConflict(
            ClusterDirectoryOption cluster, List<LaunchedMember> members) throws IOException {
        Optional<List<String>> differences = read(cluster.directory()).map(this::differencesFrom);
        if (differences.filter(List::isEmpty).isPresent()) return Optional.empty();
        return Optional.of(
                new CommandFailedException(
                        """
                        %s has the data of a stopped cluster, with %s on ports %s to %s. %s
                          %6$s up%7$s             starts it again as it was, with its data
                          %6$s down --purge%7$s   deletes it, so that you can launch this one\
                        """
                                .formatted(
                                        cluster.displayPath(),
                                        members.size() == 1 ? "1 node" : members.size() + " nodes",
                                        members.getFirst().port(),
                                        members.getLast().port(),
                                        differences
                                                .map(names ->
                                                        "This launch differs from it in: %s."
                                                                .formatted(
                                                                        String.join(", ", names)))
                                                .orElse("Its options may differ from these."),
                                        ProgramName.NAME,
                                        cluster.dirOption())));
    }

    /// Leaves out the values, among which are passwords.
    private List<String> differencesFrom(Properties other) {
        return Stream.concat(
                        values.stringPropertyNames().stream(), other.stringPropertyNames().stream())
                .filter(name -> !Objects.equals(values.get(name), other.get(name)))
                .distinct()
                .sorted()
                .toList();
    }

    private static Optional<Properties> read(Path directory) throws IOException {
        try {
            var stored = new Properties();
            stored.load(
                    new StringReader(
                            Files.readString(directory.resolve(HostedCluster.OPTIONS_FILE))));
            return Optional.of(stored);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    void write(Path directory) throws IOException {
        SecretFile.write(directory.resolve(HostedCluster.OPTIONS_FILE), format().getBytes(UTF_8));
    }

    String format() throws IOException {
        var text = new StringWriter();
        values.store(text, "The options of the launch. Changing them here has no effect on it.");
        return text.toString();
    }
}
