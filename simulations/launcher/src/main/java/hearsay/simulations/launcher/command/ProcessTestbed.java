package hearsay.simulations.launcher.command;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.LiveRoles;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessOperator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The processes of a launched cluster, as the nemesis sees them. The faults are recorded in the
/// cluster's directory and in its processes, so they outlast the command that injects them.
public final class ProcessTestbed implements LiveTestbed {

    /// The moment at which killing and starting a process return.
    public enum Completion {
        /// The signal has been sent, or the process has been created. Several nodes can then crash
        /// at the same moment, and a slow start delays no other fault.
        IMMEDIATE,
        /// The process has exited, or the node answers.
        AWAITED
    }

    private static final int TIMEOUT_SECONDS = 60;
    private static final int REPLY_TIMEOUT_MILLIS = 10_000;
    private static final int POLL_MILLIS = 20;

    private final LaunchedCluster cluster;
    private final PrintWriter out;
    private final Consumer<List<String>> onWarnings;
    private final LaunchedProcesses processes;
    private final LaunchedNetwork network;

    /// @param out receives a line for each step of a fault
    /// @param onWarnings receives messages about nodes that do not apply a change at once
    ProcessTestbed(
            LaunchedCluster cluster,
            Completion completion,
            PrintWriter out,
            Consumer<List<String>> onWarnings) {
        this.cluster = cluster;
        this.out = out;
        this.onWarnings = onWarnings;
        processes = new LaunchedProcesses(this, completion);
        network = new LaunchedNetwork(this);
    }

    /// Returns a testbed that prints nothing, for a caller that reports the faults itself.
    static ProcessTestbed silent(
            LaunchedCluster cluster, Completion completion, Consumer<List<String>> onWarnings) {
        return new ProcessTestbed(
                cluster, completion, new PrintWriter(Writer.nullWriter()), onWarnings);
    }

    /// Waits until a process that was killed has released its port and its files.
    public void awaitKilled(int port) {
        processes.awaitKilled(port);
    }

    @Override
    public RuntimeKind runtime() {
        return RuntimeKind.ofProcesses(
                members().stream().anyMatch(member -> !member.kind().isHearsay()),
                PrivateNetwork.of(cluster.directory()).isPresent());
    }

    @Override
    public Topology.Kind topology() {
        if (cluster.state().isClusterMode()) return Topology.Kind.CLUSTER;
        if (PrimaryProcess.of(cluster.directory()).isPresent()) return Topology.Kind.MANAGED;
        return members().stream().anyMatch(member -> member.kind().isSentinel())
                ? Topology.Kind.SENTINEL
                : Topology.Kind.STANDALONE;
    }

    @Override
    public List<Integer> ports() {
        return members().stream().map(LaunchedMember::port).toList();
    }

    @Override
    public Roles roles() {
        return new LiveRoles(() -> NodeSelector.snapshot(overview()));
    }

    @Override
    public Processes processes() {
        return processes;
    }

    @Override
    public Operator operator() {
        return new ProcessOperator(cluster.directory(), cluster::state, REPLY_TIMEOUT_MILLIS);
    }

    @Override
    public Optional<Network> network() {
        return Optional.of(network);
    }

    /// Cuts a route, for a testbed that is built on this one.
    public Effect cut(Route route) {
        return network.cut(route);
    }

    @Override
    public void log(FaultEvent event) {
        out.println(event.port().map(port -> port + ": ").orElse("") + event.text());
        out.flush();
    }

    /// Arms the rule on those targets that are running.
    @Override
    public Effect addClientFault(ClientFaultRule rule, Target target) {
        long id;
        try {
            id = new FaultLedger(cluster.directory()).add(rule);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        callAll(target, FaultControl.addRequest(id, rule));
        return Effect.uncounted(() -> callAll(target, FaultControl.removeRequest(id)));
    }

    private void callAll(Target target, String[] request) {
        var endpoints =
                target.ports().stream()
                        .map(port -> FaultEndpoint.of(member(port), cluster.directory()))
                        .toList();
        List<String> failures = FaultEndpoint.callAll(endpoints, request);
        if (!failures.isEmpty()) throw new CommandFailedException(String.join("\n", failures));
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos);
    }

    @Override
    public void awaitKnownAsReplica(int port) throws InterruptedException {
        // A master refuses the order itself, with a better explanation than a timeout.
        if (overview().rows().stream()
                .anyMatch(row -> row.member().port() == port && row.isMaster())) return;
        await(
                () ->
                        allPeersReport(
                                port,
                                report ->
                                        report.nodes().stream()
                                                .anyMatch(line ->
                                                        line.port() == port
                                                                && !line.masterId().isEmpty())),
                "Not all nodes know " + port + " as a replica");
    }

    @Override
    public void awaitOwner(int slot, int port) throws InterruptedException {
        await(
                () ->
                        allPeersReport(
                                port,
                                report ->
                                        report.nodes().stream()
                                                .anyMatch(line ->
                                                        line.port() == port
                                                                && line.slots().contains(slot))),
                "Not all nodes know that %s serves slot %s".formatted(port, slot));
    }

    @Override
    public int awaitFailover(int slot, int oldMaster) throws InterruptedException {
        await(
                () -> ownerOf(slot).orElse(oldMaster) != oldMaster,
                oldMaster + " has not been replaced");
        int successor = ownerOf(slot).orElseThrow();
        if (topology() == Topology.Kind.CLUSTER) awaitOwner(slot, successor);
        else
            await(
                    () ->
                            allPeersReport(
                                    successor,
                                    report ->
                                            report.sentinelStatus()
                                                    .map(master -> master.port() == successor)
                                                    .orElse(true)),
                    "Not all Sentinels know that " + successor + " is the master");
        out.println(successor + " is the master now.");
        return successor;
    }

    @Override
    public void healInheritedFaults() throws InterruptedException {
        try {
            InheritedFaults.heal(cluster, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Integer> ownerOf(int slot) {
        return roles().ownerOf(slot).map(node -> node.port());
    }

    /// Tests the reports of all nodes that answer and that a node can reach, including itself.
    private boolean allPeersReport(int port, Predicate<NodeReport> condition) {
        var cuts = cluster.activeCuts(cluster.state());
        return overview().rows().stream()
                .filter(row ->
                        !cuts.contains(new DirectedLink(port, row.member().port()))
                                && !cuts.contains(new DirectedLink(row.member().port(), port)))
                .map(Row::report)
                .flatMap(Optional::stream)
                .allMatch(condition);
    }

    private static void await(BooleanSupplier condition, String problem)
            throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0)
                throw new CommandFailedException(
                        "%s after %s s.".formatted(problem, TIMEOUT_SECONDS));
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /// See [LaunchedProcesses#requireOwnProcess].
    void requireOwnProcess(int port) {
        processes.requireOwnProcess(port);
    }

    LaunchedCluster cluster() {
        return cluster;
    }

    PrintWriter out() {
        return out;
    }

    void warn(List<String> warnings) {
        onWarnings.accept(warnings);
    }

    ClusterOverview overview() {
        return cluster.overview(cluster.state());
    }

    List<LaunchedMember> members() {
        return cluster.state().members();
    }

    LaunchedMember member(int port) {
        return members().stream().filter(member -> member.port() == port).findAny().orElseThrow();
    }
}
