package hearsay.simulations.launcher.command;

import hearsay.client.connection.Endpoint;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.program.NodeAccess;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that select a cluster: either one that was launched here, or any cluster at an
/// address, including one of redis-server nodes.
public final class ClusterAddressOptions {

    private static final long MAX_TIMEOUT_SECONDS = 3600;

    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Option(
            names = "--host",
            paramLabel = "HOST",
            defaultValue = "127.0.0.1",
            description =
                    "With --port: the address of a node of the cluster (default: ${DEFAULT-VALUE}).")
    private String host = "127.0.0.1";

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The port of any node, of any Redis cluster (default: the cluster in --dir).")
    private Optional<Integer> port = Optional.empty();

    @Mixin private TlsOptions tls = new TlsOptions();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "15s",
            description =
                    "The timeout of one MIGRATE. Other commands time out after twice this plus two"
                            + " seconds (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    /// Returns access to the cluster's nodes, as discovered from one of them.
    public ClusterConnections connections() {
        return connections(seeds());
    }

    /// Like [#connections], but uses the Sentinels as seeds if a Sentinel deployment was launched
    /// here.
    public ClusterConnections clusterOrSentinelConnections() {
        if (port.isPresent() || cluster.state().isClusterMode()) return connections();
        List<Endpoint> sentinels =
                cluster.runningMembers().stream()
                        .filter(member -> member.kind().isSentinel())
                        .map(member -> new Endpoint(member.host(), member.port()))
                        .toList();
        return sentinels.isEmpty() ? connections() : connections(sentinels);
    }

    private ClusterConnections connections(List<Endpoint> seeds) {
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS)
            throw CommandFailedException.usage(
                    "--timeout must be from 1 to %s seconds, but was %s."
                            .formatted(MAX_TIMEOUT_SECONDS, timeoutSeconds));
        return new ClusterConnections(seeds, access(), 2 * timeoutMillis() + 2_000);
    }

    /// Returns true if the user specified a port.
    public boolean hasPort() {
        return port.isPresent();
    }

    /// Returns the locally launched cluster, or empty if a port was specified.
    Optional<LaunchedCluster> launchedCluster() {
        return port.isPresent() ? Optional.empty() : Optional.of(cluster);
    }

    long timeoutMillis() {
        return timeoutSeconds * 1000L;
    }

    /// Returns these options as command-line text, for commands suggested to the user.
    String toCommandLine() {
        if (port.isEmpty()) return cluster.dirOption();
        return (host.equals("127.0.0.1") ? "" : " --host " + ShellQuoting.quote(host))
                + " --port "
                + port.get();
    }

    private List<Endpoint> seeds() {
        if (port.isPresent()) {
            if (port.get() < 1 || port.get() > 65_535)
                throw CommandFailedException.usage(
                        "--port must be from 1 to 65535, but was " + port.get() + ".");
            return List.of(new Endpoint(host, port.get()));
        }
        StateFile state = cluster.state();
        if (!state.isClusterMode())
            throw new CommandFailedException("These nodes do not run in cluster mode.");
        return cluster.runningMembers().stream()
                .map(member -> new Endpoint(member.host(), member.port()))
                .toList();
    }

    private NodeAccess access() {
        if (port.isEmpty()) return cluster.state().members().getFirst().access(cluster.directory());
        NodeAccess credentials = cluster.credentials().orElseGet(NodeAccess::fromEnvironment);
        return new NodeAccess(credentials.user(), credentials.password(), tls.tlsFiles());
    }
}
