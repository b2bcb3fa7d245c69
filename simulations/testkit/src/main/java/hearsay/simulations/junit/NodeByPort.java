package hearsay.simulations.junit;

import hearsay.client.connection.Reply;
import hearsay.simulations.testkit.hosting.Launching;
import java.util.List;

/// Base class of [RedisNode]: a process identified by its port across all restarts and role
/// changes.
abstract class NodeByPort {

    static final String HOST = "127.0.0.1";

    private final Nodes nodes;
    private final int port;

    NodeByPort(Nodes nodes, int port) {
        this.nodes = nodes;
        this.port = port;
    }

    static int[] ports(List<? extends NodeByPort> nodes) {
        return nodes.stream().mapToInt(NodeByPort::port).toArray();
    }

    public String host() {
        nodes.onAddressGiven();
        return HOST;
    }

    public int port() {
        return port;
    }

    /// Returns `127.0.0.1:port`.
    public String address() {
        return HOST + ":" + port;
    }

    /// Returns whether the process is running, even if it is paused.
    public boolean isUp() {
        return nodes.group().isUp(port);
    }

    public boolean isPaused() {
        return nodes.group().isPaused(port);
    }

    /// Returns whether the node considers itself a master; false while it is down.
    public boolean isMaster() {
        return nodes.group().isMaster(port);
    }

    /// Returns the ID of the node's process, or of its last one if it is down.
    ///
    /// @throws IllegalStateException unless the nodes have [Processes] of their own
    public long pid() {
        return nodes.launched("process IDs").pid(port);
    }

    /// Returns the members of the Akka cluster, as this node's JVM sees them now.
    ///
    /// @throws IllegalStateException without [ClusterBus#AKKA], or if the node is down or paused
    public List<AkkaMember> akkaMembers() {
        ((Launching.Source) nodes.group()).markAsTestOfNodes();
        return nodes.launched("Akka cluster").akkaMembers(port).stream()
                .map(AkkaMember::of)
                .toList();
    }

    /// Sends a command and waits for the reply, which may be an error: `call("CLUSTER", "NODES")`.
    ///
    /// @throws IllegalStateException if the node does not reply
    public Reply call(String... args) {
        return nodes.call(port, args);
    }

    /// Arms a fault on this node's client connections. The test fails if it never fires, unless it
    /// is [optional][ClientFault#optional].
    public InjectedFault inject(ClientFault fault) {
        return nodes.injectAt(fault, port);
    }

    /// Kills the process, as with kill -9. Connections break and the port refuses new ones; the
    /// disk is kept.
    public void kill() {
        nodes.killAll(port);
    }

    /// Restarts the process if it is down, with its old configuration and, since nothing was saved,
    /// no keys. A running process is left alone, and the test fails with the doubt `no-effect`.
    public void restart() {
        if (isUp())
            nodes.reportNoEffect(
                    "restart did nothing, because %s is running. Kill it first.".formatted(this));
        nodes.group().restart(port);
    }

    /// Pauses the process, as with SIGSTOP or a long garbage collection. Its connections stay open.
    public void pause() {
        nodes.pauseAll(port);
    }

    /// Resumes the process, which first handles everything that arrived during the pause.
    public void resume() {
        nodes.group().resume(port);
    }

    @Override
    public String toString() {
        return address();
    }
}
