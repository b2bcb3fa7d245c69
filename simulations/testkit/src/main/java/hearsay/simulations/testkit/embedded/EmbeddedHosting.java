package hearsay.simulations.testkit.embedded;

import hearsay.node.config.ConfigException;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.HostedCluster;
import hearsay.simulations.testkit.group.HostedManagedPrimary;
import hearsay.simulations.testkit.group.HostedServers;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;

/// Starts groups of real nodes inside this JVM.
public final class EmbeddedHosting implements Hosting {

    /// Number of port ranges to try, because another program may take a port between its selection
    /// and its use.
    private static final int MAX_ATTEMPTS = 20;

    public EmbeddedHosting() {
        ClassPreloader.begin();
    }

    @Override
    public ClusterGroup startCluster(
            int masters, int replicas, int nodeTimeoutMillis, Common common) {
        return start(
                masters * (1 + replicas),
                common,
                ports ->
                        new HostedCluster(
                                new EmbeddedCluster(
                                        ports,
                                        masters,
                                        replicas,
                                        nodeTimeoutMillis,
                                        AccessSettings.of(common))));
    }

    @Override
    public ServerGroup startServers(
            int replicas, int sentinels, String masterName, int downAfterMillis, Common common) {
        return start(
                1 + replicas + sentinels,
                common,
                ports ->
                        new HostedServers(
                                new EmbeddedServers(
                                        ports, replicas, masterName, downAfterMillis, common),
                                replicas,
                                masterName));
    }

    @Override
    public ManagedGroup startManagedPrimary(
            int replicas, int downAfterMillis, String oldConnections, Common common) {
        var choice = OldConnections.parse(oldConnections);
        return start(
                EmbeddedManagedPrimary.ADDRESS_COUNT + 1 + replicas,
                common,
                ports ->
                        new HostedManagedPrimary(
                                new EmbeddedManagedPrimary(ports, downAfterMillis, choice, common),
                                choice));
    }

    private static <G extends Group> G start(
            int nodeCount, Common common, Function<List<Integer>, G> factory) {
        for (int attempt = 1; ; attempt++) {
            var group =
                    factory.apply(
                            GroupPorts.reserve(nodeCount, common.firstPort(), common.lastPort()));
            try {
                group.setTestbed(new EmbeddedTestbed(group, (EmbeddedBackend) group.backend()));
                group.bootstrap();
                return group;
            } catch (IOException e) {
                group.close();
                if (attempt == MAX_ATTEMPTS) throw new UncheckedIOException(e);
            } catch (ConfigException rejected) {
                group.close();
                throw ConfigErrors.toArgumentError(rejected);
            } catch (RuntimeException | Error failed) {
                group.close();
                throw failed;
            }
        }
    }
}
