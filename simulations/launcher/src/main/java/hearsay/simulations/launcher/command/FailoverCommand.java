package hearsay.simulations.launcher.command;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.ManualFailover.Kind;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay failover`: performs a manual failover, without any node having to fail.
@Command(
        name = "failover",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Makes a replica the master. In a cluster no write is lost, because the old master pauses until the"
                    + " replica has caught up (CLUSTER FAILOVER).",
            "Sentinels choose the replica themselves, and do not pause the old master: writes that it accepts"
                    + " until they reconfigure it are lost.",
            "A managed primary also chooses the replica. It pauses writes, and then moves its address.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the replica is the master now",
            "1:the failover was refused or timed out"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} failover 7003"})
public final class FailoverCommand implements Callable<Integer> {

    private static final int POLL_MILLIS = 20;

    /// Timeout for the failover. Redis aborts a manual failover after 5 s, and Sentinels also wait
    /// for the other replicas.
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            description =
                    "The replica to promote, or a master to replace by its most up-to-date replica."
                            + " One target, as for kill: 7003, master of slot 0. Only a cluster needs it.")
    private List<String> target = List.of();

    @Option(
            names = "--force",
            description =
                    "Does not wait for the old master, which may be down. Unreplicated writes are lost.")
    private boolean force;

    @Option(
            names = "--takeover",
            description =
                    "Like --force, and also skips the vote of the other masters, which may be unreachable.")
    private boolean takeover;

    @Option(
            names = "--old-connections",
            paramLabel = "close|readonly|silent|dropped",
            description =
                    "For a managed primary: what happens to the connections to the old master"
                            + " (default: as given to up).")
    private Optional<String> oldConnections = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        StateFile state = cluster.state();
        ClusterOverview overview = cluster.overview(state);
        Optional<PrimaryProcess> primary = PrimaryProcess.of(cluster.directory());
        Optional<Row> row = resolveTarget(state, overview);
        if (oldConnections.isPresent() && primary.isEmpty())
            throw CommandFailedException.usage(
                    "--old-connections applies only to a managed primary.");
        if ((force || takeover) && !state.isClusterMode())
            throw CommandFailedException.usage("--force and --takeover apply only to clusters.");
        FailoverBaseline.reset(cluster.directory(), overview);
        long startNanos = System.nanoTime();
        int master;
        if (state.isClusterMode()) master = failOverInCluster(row.orElseThrow(), overview);
        else if (primary.isPresent()) master = failOverManaged(primary.get());
        else master = failOverWithSentinels(overview);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        PrintWriter out = spec.commandLine().getOut();
        out.println(master + " is the master now, after " + Durations.formatSeconds(seconds, 2));
        JsonReport.put(out, "masterPort", master);
        JsonReport.put(out, "seconds", seconds);
        if (!state.isClusterMode() && primary.isEmpty())
            out.println(
                    "The old master accepts writes until the Sentinels reconfigure it, about 10 s from now. Those writes are lost.");
        out.flush();
        return 0;
    }

    private Optional<Row> resolveTarget(StateFile state, ClusterOverview overview) {
        if (target.isEmpty()) {
            if (!state.isClusterMode()) return Optional.empty();
            throw CommandFailedException.usage(
                    "Name the replica to promote, or its master: failover master of slot 0");
        }
        Row row = new NodeSelector(overview).resolveOne(target);
        if (row.isSentinel())
            throw new CommandFailedException(
                    row.member().port() + " is a Sentinel. Name a node that it monitors.");
        if (overview.isManaged() && row.isReplica() && overview.rows().size() > 2)
            throw new CommandFailedException(
                    "A managed primary chooses the replica itself. Name the master, or no node.");
        return Optional.of(row);
    }

    private int failOverManaged(PrimaryProcess primary) throws IOException, InterruptedException {
        OldConnections fate =
                oldConnections
                        .map(ManagedOptions::parseOldConnections)
                        .orElse(primary.settings().oldConnections());
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            order(
                    new Fault.ManagedFailover(fate),
                    PrimaryProcess.masterPortIn(cluster.directory()));
            return PrimaryProcess.masterPortIn(cluster.directory());
        }
    }

    private int failOverInCluster(Row row, ClusterOverview overview)
            throws IOException, InterruptedException {
        Row replica = row.isReplica() ? row : bestReplicaOf(row, overview);
        LaunchedMember member = replica.member();
        if (replica.report().isEmpty())
            throw new CommandFailedException(
                    "%s is %s.".formatted(member.port(), replica.health()));
        try {
            Kind kind = force ? Kind.FORCE : Kind.NORMAL;
            order(new Fault.ManualFailover(takeover ? Kind.TAKEOVER : kind), member.port());
        } catch (IllegalStateException error) {
            throw new CommandFailedException(explain(error, replica));
        }
        await(
                () -> isMaster(member),
                "%s did not replace %s within %s s, and nothing has changed. Its master must be reachable, and a majority of masters must vote. See %s status%s"
                        .formatted(
                                member.port(),
                                replica.masterPort(),
                                TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS),
                                ProgramName.NAME,
                                cluster.dirOption()));
        return member.port();
    }

    private static Row bestReplicaOf(Row master, ClusterOverview overview) {
        return overview.replicasOf(master).stream()
                .filter(replica -> replica.report().isPresent())
                .min(Comparator.comparingLong(replica -> Math.abs(replica.lagBytes())))
                .orElseThrow(() ->
                        new CommandFailedException(
                                "%s has no running replica that could take over."
                                        .formatted(master.member().port())));
    }

    private static String explain(IllegalStateException error, Row replica) {
        String message = String.valueOf(error.getMessage());
        if (!message.contains("Master is down")) return message;
        return "Its master %s is down or unreachable and cannot hand over. Use --force to fail over without it."
                .formatted(replica.masterPort());
    }

    private int failOverWithSentinels(ClusterOverview overview)
            throws IOException, InterruptedException {
        Row sentinel =
                overview.sentinels().stream()
                        .filter(candidate ->
                                candidate.report().isPresent() && candidate.masterPort() != 0)
                        .findFirst()
                        .orElseThrow(() ->
                                new CommandFailedException(
                                        "A failover needs a cluster or a running Sentinel. To change roles manually, send"
                                                + " REPLICAOF to each node."));
        int oldMasterPort = sentinel.masterPort();
        try {
            order(new Fault.ManualFailover(Kind.NORMAL), oldMasterPort);
        } catch (IllegalStateException error) {
            throw new CommandFailedException("Sentinel " + error.getMessage());
        }
        await(
                () -> reportedMasterPort(sentinel.member()) != oldMasterPort,
                "The Sentinels did not replace %s within %s s. See their logs for the reason."
                        .formatted(oldMasterPort, TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS)));
        return reportedMasterPort(sentinel.member());
    }

    private static void await(BooleanSupplier condition, String timeoutMessage)
            throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) throw new CommandFailedException(timeoutMessage);
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean isMaster(LaunchedMember member) {
        return NodeStatus.probe(member, member.access(cluster.directory()), true, List.of())
                .report()
                .filter(NodeStatus.NodeReport::isMaster)
                .isPresent();
    }

    private int reportedMasterPort(LaunchedMember sentinel) {
        return NodeStatus.of(sentinel, cluster.directory(), false)
                .report()
                .flatMap(NodeStatus.NodeReport::sentinelStatus)
                .map(status -> status.port())
                .orElse(0);
    }

    private void order(Fault failover, int port) throws InterruptedException {
        new Nemesis(ProcessTestbed.silent(cluster, ProcessTestbed.Completion.AWAITED, _ -> {}))
                .orderFailover(failover, port);
    }
}
