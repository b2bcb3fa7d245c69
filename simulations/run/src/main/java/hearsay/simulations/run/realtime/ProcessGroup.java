package hearsay.simulations.run.realtime;

import hearsay.client.connection.Endpoint;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.command.ProcessTestbed;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The nodes and Sentinels of an experiment, as real processes in a temporary directory. Each has
/// its own process and is identified by its port.
///
/// Closing the group stops the processes. Their logs are kept unless [#markSucceeded] was called.
/// One thread may control the processes while others query them.
public final class ProcessGroup implements AutoCloseable {

    /// The address of all processes, unless they have a private network.
    public static final String HOST = "127.0.0.1";

    static final int REPLY_TIMEOUT_MILLIS = 2_000;

    private final TemporaryCluster cluster;

    private final ProcessTestbed testbed;
    private final NodeControl control;
    private NodeAccess access = NodeAccess.NO_AUTH;

    /// @param out receives the location of the logs if the experiment fails
    public ProcessGroup(PrintWriter out) throws IOException {
        cluster = new TemporaryCluster(out);
        testbed = cluster.testbed(ProcessTestbed.Completion.IMMEDIATE);
        control = NodeControl.of(testbed);
    }

    /// Launches the processes and waits until they are healthy.
    public void launch(LaunchPlan plan) {
        cluster.launch(plan);
        access = members().getFirst().access(directory());
    }

    public TemporaryCluster cluster() {
        return cluster;
    }

    public ProcessTestbed testbed() {
        return testbed;
    }

    /// Returns the faults for an experiment that has no scenario. None of them waits.
    public NodeControl control() {
        return control;
    }

    /// Returns true if the process exists and has not been killed. It may be paused.
    public boolean isAlive(int port) {
        return testbed.processes().isUp(port);
    }

    public boolean isPaused(int port) {
        return testbed.processes().isPaused(port);
    }

    public Path directory() {
        return cluster.directory();
    }

    public ProcessDirectory nodeDirectory(int port) {
        return new ProcessDirectory(member(port).directory(directory()));
    }

    StateFile state() {
        return StateFile.read(directory()).orElseThrow();
    }

    /// Returns the nodes and Sentinels in port order.
    public List<LaunchedMember> members() {
        return state().members();
    }

    LaunchedMember member(int port) {
        return members().stream().filter(member -> member.port() == port).findAny().orElseThrow();
    }

    /// Returns the addresses of the data nodes that are alive.
    public List<Endpoint> seeds() {
        return members().stream()
                .filter(member -> !member.kind().isSentinel() && isAlive(member.port()))
                .map(member -> new Endpoint(member.host(), member.port()))
                .toList();
    }

    /// Returns the credentials and TLS settings, which are the same for all nodes.
    public NodeAccess access() {
        return access;
    }

    public RespConnection connect(int port, int timeoutMillis) throws IOException {
        return access.connect(member(port).host(), port, timeoutMillis);
    }

    public RespConnection connect(int port) throws IOException {
        return connect(port, REPLY_TIMEOUT_MILLIS);
    }

    /// Opens a connection that no client fault hits.
    RespConnection connectAsOperator(int port) throws IOException {
        return member(port).connect(access, REPLY_TIMEOUT_MILLIS);
    }

    /// Sends a command on a new connection, and returns the reply or the error as text.
    public String call(int port, String... args) {
        try (var connection = connect(port)) {
            return connection.call(args);
        } catch (ErrorReplyException e) {
            return "(error) " + e.getMessage();
        } catch (IOException e) {
            return "(" + e.getMessage() + ")";
        }
    }

    /// Returns the `name:value` lines of a reply, or an empty map if there is no reply.
    public Map<String, String> fields(int port, String... args) {
        try (var connection = connect(port)) {
            return connection.callForFields(args);
        } catch (IOException _) {
            return Map.of();
        }
    }

    List<NodeStatus> probe() {
        return NodeStatus.probeAllConcurrently(directory(), state());
    }

    public ClusterOverview overview() {
        return ClusterOverview.of(probe());
    }

    /// Waits until the condition holds for the whole group, and returns that state.
    ///
    /// @param errorMessage reported if the condition does not hold in time
    public ClusterOverview await(
            Duration timeout, Predicate<ClusterOverview> condition, String errorMessage)
            throws InterruptedException {
        ClusterOverview last = Polling.pollUntil(timeout, this::overview, condition);
        if (!condition.test(last))
            throw new CommandFailedException(errorMessage + ":\n\n" + last.table());
        return last;
    }

    /// Marks the experiment as successful, so that closing deletes the files and logs.
    public void markSucceeded() {
        cluster.markSucceeded();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
