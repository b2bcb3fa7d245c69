package hearsay.simulations.launcher.command;

import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that select where client faults and the command log are: on the nodes of a launched
/// cluster, or in a proxy. It has no `--user` for logging in, because that is the old name of
/// `--client-user`.
final class FaultScope {

    @Mixin private ClusterDirectoryOption directoryOption = new ClusterDirectoryOption();

    @Option(
            names = "--on",
            paramLabel = "hosts",
            description = "Selects the cluster that runs on several machines.")
    private Optional<String> on = Optional.empty();

    @Option(
            names = "--proxy",
            paramLabel = "PORT",
            description = "Selects a proxy, by its control port, instead of a launched cluster.")
    private Optional<Integer> proxyPort = Optional.empty();

    private @Nullable LaunchedCluster cluster;

    /// Returns the launched cluster, or empty if a proxy was selected.
    Optional<LaunchedCluster> cluster() {
        if (proxyPort.isPresent()) return Optional.empty();
        if (cluster == null) {
            List<String> args = new ArrayList<>(List.of("--dir=" + directoryOption.displayPath()));
            on.ifPresent(value -> args.add("--on=" + value));
            cluster =
                    CommandLine.populateCommand(new LaunchedCluster(), args.toArray(String[]::new));
        }
        return Optional.of(cluster);
    }

    /// Returns these options for commands that are suggested to the user.
    String toCommandLine() {
        return cluster()
                .map(LaunchedCluster::dirOption)
                .orElseGet(() -> " --proxy " + proxyPort.orElseThrow());
    }

    /// Returns the endpoints of the targets, or of all nodes if there are none.
    List<FaultEndpoint> endpoints(List<String> targets) {
        if (proxyPort.isPresent()) {
            var proxy = FaultEndpoint.ofProxy(parsePort("--proxy", proxyPort.get().toString()));
            Set<Integer> ports = proxyPorts(targets);
            if (!ports.isEmpty()) requireProxyPorts(ports, queryPorts(proxy));
            return List.of(proxy);
        }
        LaunchedCluster launched = cluster().orElseThrow();
        StateFile state = launched.state();
        List<LaunchedMember> members =
                targets.isEmpty()
                        ? state.members()
                        : new NodeSelector(launched.overview(state))
                                .resolve(targets).stream().map(Row::member).toList();
        for (LaunchedMember member : members)
            if (!member.kind().isHearsay())
                throw new CommandFailedException(
                        "%s is a %s, which has no client faults or command log. Put a proxy in front of it: %s proxy %s:%1$s"
                                .formatted(
                                        member.port(),
                                        member.kind(),
                                        ProgramName.NAME,
                                        member.host()));
        return members.stream()
                .map(member -> FaultEndpoint.of(member, launched.directory()))
                .toList();
    }

    private static List<String> queryPorts(FaultEndpoint proxy) {
        try {
            return proxy.call(FaultControl.portsRequest());
        } catch (IOException e) {
            throw new CommandFailedException(
                    CommandFailedException.NO_CLUSTER,
                    "Cannot query the proxy at %s Give the control port that the proxy printed."
                            .formatted(proxy.describe(e)));
        }
    }

    /// Rejects a target that no command can arrive at, such as the port of the server itself.
    static void requireProxyPorts(Set<Integer> targets, List<String> ports) {
        for (int target : targets)
            if (!ports.contains(Integer.toString(target)))
                throw CommandFailedException.usage(
                        "%s is not a port of the proxy. Its ports are: %s."
                                .formatted(target, String.join(", ", ports)));
    }

    /// Returns all endpoints, without the nodes that do not support client faults.
    List<FaultEndpoint> allEndpoints() {
        return cluster()
                .map(launched -> FaultEndpoint.of(launched.state(), launched.directory()))
                .orElseGet(() -> endpoints(List.of()));
    }

    /// Returns the ports of a proxy that the targets name; empty for all, and for a cluster.
    Set<Integer> proxyPorts(List<String> targets) {
        if (proxyPort.isEmpty() || targets.equals(List.of("all"))) return Set.of();
        return targets.stream()
                .flatMap(target -> Stream.of(target.split(",", -1)))
                .map(target -> parsePort("A target in a proxy", target))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the faults that are armed.
    ArmedFaults armedFaults() throws IOException {
        if (cluster().isPresent()) return cluster().get().updateFaultLedger();
        ArmedFaults armed = ArmedFaults.query(endpoints(List.of()));
        if (!armed.warnings().isEmpty())
            throw new CommandFailedException(
                    CommandFailedException.NO_CLUSTER,
                    armed.warnings().getFirst() + " Give the control port that the proxy printed.");
        return armed;
    }

    static int parsePort(String name, String text) {
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65_535)
            throw CommandFailedException.usage(
                    "%s must be a port from 1 to 65535, but was '%s'.".formatted(name, text));
        return port;
    }
}
