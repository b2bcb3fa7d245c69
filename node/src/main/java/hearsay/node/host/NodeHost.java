package hearsay.node.host;

import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.Settings;
import hearsay.node.net.NetworkErrors;
import hearsay.node.remote.Jvm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The nodes of one JVM. There is usually one; several share the actor system.
public final class NodeHost {
    private final Jvm jvm;
    private final List<HostedNode> nodes;
    private final AkkaMember member;

    private NodeHost(Jvm jvm, List<HostedNode> nodes) {
        this.jvm = jvm;
        this.nodes = List.copyOf(nodes);
        member = new AkkaMember(nodes.stream().map(HostedNode::asLocalActor).toList());
    }

    /// Starts the nodes without a `beforeServing` callback.
    public static NodeHost start(List<LoadedConfig> configs) throws StartupException {
        return start(configs, _ -> {});
    }

    /// Starts a JVM's actor system and its nodes, which are serving when this returns.
    ///
    /// Either all nodes are in cluster mode or none is, and all must use the same kind of bus.
    /// JVM-wide settings come from the first node.
    ///
    /// @param beforeServing called with the nodes before any of them accepts a client
    /// @throws StartupException on failure; no port, lock or thread is left behind
    public static NodeHost start(
            List<LoadedConfig> configs, Consumer<List<HostedNode>> beforeServing)
            throws StartupException {
        var settings = configs.getFirst().settings();
        for (var config : configs) requireCompatible(settings, config.settings());
        var nodes = new ArrayList<HostedNode>();
        try {
            for (var config : configs) {
                int busPort = LegacyBusPorts.busPortOf(config.settings(), settings);
                var node = HostedNode.prepare(config, busPort);
                nodes.add(node);
                ensureDistinctFiles(config, configs.subList(0, nodes.size() - 1), node);
            }
            var host = new NodeHost(startJvm(settings, nodes), nodes);
            if (!hasAkkaBus(settings))
                settings.onChange(
                        List.of("hearsay-seed-nodes"), _ -> host.member.rejoinSeparately());
            beforeServing.accept(host.nodes);
            host.startNodes(settings);
            return host;
        } catch (StartupException error) {
            for (var node : nodes) node.release();
            throw error;
        }
    }

    private static void requireCompatible(Settings first, Settings other) throws StartupException {
        if (first.cluster().enabled() != other.cluster().enabled()) {
            throw new StartupException(
                    "Nodes joined by --and must all have the same cluster-enabled");
        }
        if (first.cluster().usesAkka() != other.cluster().usesAkka()) {
            throw new StartupException("Nodes joined by --and must all have the same cluster-bus");
        }
    }

    /// Gives a node its own file names if it shares its directory with an earlier node.
    private static void ensureDistinctFiles(
            LoadedConfig config, List<LoadedConfig> earlierConfigs, HostedNode node) {
        var settings = config.settings();
        var snapshot = settings.storage().snapshotPath();
        var appendDirectory = settings.storage().appendDirectory();
        boolean hasConflict = false;
        for (var other : earlierConfigs) {
            var otherStorage = other.settings().storage();
            hasConflict |= otherStorage.snapshotPath().equals(snapshot);
            hasConflict |= otherStorage.appendDirectory().equals(appendDirectory);
        }
        if (!hasConflict) return;
        var prefix = settings.mainPort() + "-";
        settings.assign("dbfilename", prefix + fileNameOf(snapshot));
        settings.assign("appenddirname", prefix + fileNameOf(appendDirectory));
        node.log()
                .notice(
                        "Another node in this process uses the same dir, so this node stores its data in "
                                + settings.storage().snapshotPath()
                                + " and "
                                + settings.storage().appendDirectory());
    }

    private static String fileNameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private void startNodes(Settings settings) throws StartupException {
        try {
            for (var node : nodes) node.recover(jvm);
            if (hasAkkaBus(settings)) connectToPeers(settings);
            for (var node : nodes) node.start(jvm, nodes.size());
        } catch (StartupException error) {
            shutDown();
            throw error;
        }
        if (hasAkkaBus(settings)) member.publish(jvm);
        else if (!settings.cluster().seedNodes().isEmpty()) member.rejoinSeparately();
    }

    /// Waits until the transport is ready. A node starts its failure detection at once, and would
    /// suspect healthy peers during the TLS handshakes.
    private void connectToPeers(Settings settings) {
        var connected =
                jvm.join(
                        settings.cluster().seedNodes().stream().map(Object::toString).toList(),
                        nodes.stream().flatMap(node -> node.savedBusAddresses().stream()).toList());
        connected.join();
    }

    private static boolean hasAkkaBus(Settings settings) {
        return settings.cluster().enabled() && settings.cluster().usesAkka();
    }

    private static Jvm startJvm(Settings settings, List<HostedNode> nodes) throws StartupException {
        var loops = nodes.stream().map(HostedNode::name).toList();
        var cluster = settings.cluster();
        if (!hasAkkaBus(settings)) {
            return Jvm.start(Jvm.Options.standalone().withLoops(loops));
        }
        var authority = ClusterAuthority.of(settings);
        var host = GossipSettingsFactory.hostOf(settings);
        try {
            var options = Jvm.Options.clustered(authority, host, cluster.busPort());
            return Jvm.start(options.withLoops(loops));
        } catch (RuntimeException error) {
            throw new StartupException(
                    "Could not listen for the cluster bus at "
                            + host
                            + ":"
                            + cluster.busPort()
                            + ": "
                            + NetworkErrors.of(error)
                            + ". Set cluster-port to a free port.");
        }
    }

    public List<HostedNode> nodes() {
        return nodes;
    }

    /// Closes the ports and stops the actors within a bounded time. Anything still running dies
    /// with the process.
    public void stop() {
        shutDown();
        for (var node : nodes) node.release();
    }

    private void shutDown() {
        for (var node : nodes) node.closePorts();
        member.stop();
        AkkaMember.stop(jvm, nodes.getFirst().log());
    }
}
