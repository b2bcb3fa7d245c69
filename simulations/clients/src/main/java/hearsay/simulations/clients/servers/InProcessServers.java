package hearsay.simulations.clients.servers;

import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.situation.World;
import hearsay.simulations.embedded.EmbeddedHosting;
import hearsay.simulations.hosting.CommandRecord;
import hearsay.simulations.hosting.Hosting;
import hearsay.simulations.hosting.ManagedGroup;
import hearsay.simulations.hosting.NodeGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Hearsay's nodes inside this JVM, as the test kit runs them.
public final class InProcessServers implements Servers {

    private final NodeGroup group;

    private InProcessServers(NodeGroup group) {
        this.group = group;
        clearLog();
    }

    /// @param firstPort the port of the first node, or of a managed primary's address; 0 for any
    public static Servers.Factory factory(int firstPort) {
        return factory(new EmbeddedHosting(), firstPort);
    }

    /// Like [#factory(int)], with nodes that another hosting runs.
    public static Servers.Factory factory(Hosting hosting, int firstPort) {
        return (world, users) -> {
            // A managed primary's two addresses take the first ports.
            int portCount = world.nodeCount() + (world.topology() == Topology.MANAGED ? 2 : 0);
            var common =
                    new Hosting.Common(
                            List.of(), firstPort, firstPort + portCount - 1, users, null);
            int timeoutMillis = (int) world.timeout().toMillis();
            return new InProcessServers(
                    switch (world.topology()) {
                        case CLUSTER ->
                                hosting.startCluster(
                                        world.masters(), world.replicas(), timeoutMillis, common);
                        case SENTINEL ->
                                hosting.startServers(
                                        world.replicas(),
                                        world.sentinels(),
                                        World.MASTER_NAME,
                                        timeoutMillis,
                                        common);
                        case MANAGED ->
                                hosting.startManagedPrimary(
                                        world.replicas(), timeoutMillis, "close", common);
                    });
        };
    }

    @Override
    public List<Integer> ports() {
        return Arrays.stream(group.ports()).boxed().toList();
    }

    @Override
    public int clientPort(int port) {
        return port;
    }

    @Override
    public int primaryPort() {
        return ((ManagedGroup) group).primaryPort();
    }

    @Override
    public int managedMaster() {
        return ((ManagedGroup) group).master();
    }

    @Override
    public void failOverManaged(String oldConnections) {
        ((ManagedGroup) group).failover(oldConnections);
    }

    @Override
    public boolean isResponsive(int port) {
        return group.isUp(port) && !group.isPaused(port);
    }

    @Override
    public void crash(int port) {
        if (group.isUp(port)) group.kill(port);
    }

    @Override
    public void restart(int port) {
        group.restart(port);
    }

    @Override
    public void setPaused(int port, boolean isPaused) {
        if (isPaused) group.pause(port);
        else group.resume(port);
    }

    @Override
    public long addClientFault(String keyword, Map<String, String> options, List<Integer> ports) {
        return group.addClientFault(
                keyword, options, ports.stream().mapToInt(Integer::intValue).toArray());
    }

    @Override
    public void removeClientFault(long id) {
        group.removeClientFault(id);
    }

    @Override
    public long hits(long id) {
        return group.clientFault(id).applied();
    }

    @Override
    public void clearLog() {
        group.startCommandLog(CommandLog.MAX_CAPACITY);
    }

    @Override
    public List<LoggedCommand> log() {
        return group.commands(Map.of()).stream().map(InProcessServers::toLoggedCommand).toList();
    }

    private static LoggedCommand toLoggedCommand(CommandRecord entry) {
        return new LoggedCommand(
                entry.sequence(),
                entry.timeMillis(),
                entry.node(),
                entry.connection(),
                entry.address(),
                entry.client(),
                entry.library(),
                entry.user(),
                entry.command(),
                entry.args(),
                entry.keys(),
                Outcome.valueOf(entry.outcome()),
                entry.reply(),
                Delivery.valueOf(entry.delivery()),
                entry.faultId());
    }

    @Override
    public void close() {
        group.close();
    }
}
