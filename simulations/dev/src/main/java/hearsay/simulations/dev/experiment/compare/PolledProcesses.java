package hearsay.simulations.dev.experiment.compare;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.run.realtime.Polling;
import hearsay.simulations.run.realtime.ProcessGroup;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A cluster of real processes. Keeps one connection to each node, so that polling disturbs the
/// nodes little.
final class PolledProcesses implements PolledCluster, AutoCloseable {

    /// @param lines the lines of CLUSTER NODES by node ID
    private record ReportedView(Map<String, ClusterNodesLine> lines) implements View {

        @Override
        public @Nullable NodeId masterOf(NodeId node) {
            var line = lines.get(node.hex());
            return line == null || line.masterId().isEmpty() ? null : new NodeId(line.masterId());
        }

        @Override
        public boolean isFailed(NodeId node) {
            var line = lines.get(node.hex());
            return line != null && line.isFailing();
        }
    }

    private final ProcessGroup group;
    private final Map<Integer, RespConnection> connections = new HashMap<>();

    /// Empty until the group has been launched.
    private List<Integer> ports = List.of();

    PolledProcesses(ProcessGroup group) {
        this.group = group;
    }

    @Override
    public int nodeCount() {
        return group.members().size();
    }

    @Override
    public NodeId id(int node) throws IOException {
        return new NodeId(call(node, "CLUSTER", "MYID"));
    }

    @Override
    public View view(int node) throws IOException {
        var lines = new HashMap<String, ClusterNodesLine>();
        for (var line : ClusterNodesLine.parseAll(call(node, "CLUSTER", "NODES")))
            lines.put(line.id(), line);
        return new ReportedView(lines);
    }

    @Override
    public String info(int node) throws IOException {
        return call(node, "CLUSTER", "INFO");
    }

    @Override
    public void replicate(int node, NodeId master) throws IOException {
        call(node, "CLUSTER", "REPLICATE", master.hex());
    }

    private String call(int node, String... args) throws IOException {
        var connection = connections.get(node);
        if (connection == null) {
            connection = group.connect(port(node), (int) Polling.TIMEOUT.toMillis());
            connections.put(node, connection);
        }
        return connection.call(args);
    }

    @Override
    public void crash(int node) {
        group.control().kill(port(node));
        var connection = connections.remove(node);
        if (connection != null) connection.close();
    }

    @Override
    public void restart(int node) {
        group.control().start(port(node));
    }

    private int port(int node) {
        if (ports.isEmpty()) ports = group.testbed().ports();
        return ports.get(node);
    }

    @Override
    public double nowMillis() {
        return System.nanoTime() / 1e6;
    }

    @Override
    public void advance(long millis) throws InterruptedException {
        Thread.sleep(millis);
    }

    @Override
    public void close() {
        connections.values().forEach(RespConnection::close);
    }
}
