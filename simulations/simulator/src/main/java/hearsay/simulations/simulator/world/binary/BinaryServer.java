package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Release;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.SentinelLogParser;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.status.MonitoredMaster;
import hearsay.simulations.simulator.world.disk.SimulatedDisk;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A real server from start to exit. It applies the effects of the server's turns to the simulated
/// network, disk and event log.
public final class BinaryServer {

    /// A replica panics by design unless `replica-ignore-disk-write-errors` is set, so this is no
    /// bug.
    private static final String DISK_PANIC = "Replica was unable to write command to disk";

    /// Above Linux's highest process ID, so that a crashing server, which signals the threads of
    /// its own ID with a raw system call, cannot hit a real process.
    private static final int FIRST_PID = 5_000_000;

    /// The IDs between those of two starts are for children.
    private static final int PIDS_PER_START = 1000;

    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;
    private static final int SIGSYS = 31;

    /// A shell reports death by a signal as this status plus the signal's number.
    private static final int SIGNALLED = 128;

    private static final int MAIN_THREAD = 0;

    /// The time until a child runs for the first time.
    private static final long FORK_NANOS = 500_000;

    /// The time until the other end of a pipe reacts. A pipe holds 64 KiB, so a diskless snapshot
    /// is produced at about 330 MB/s.
    private static final long PIPE_NANOS = 100_000;

    private final ServerLaunch launch;
    private final ServerHost host;
    private final Simulation simulation;
    private final NetworkEndpoint endpoint;
    private final Workspace workspace;
    private final DiskMirror disk;
    private final ServerProcess process;
    private final TurnRunner server;
    private final SocketTable sockets;
    private final StreamConnections streams;
    private final StatusPoller poller;
    private final SnapshotDelay snapshotDelay;
    private final ServerLog log;
    private final SentinelLogParser sentinelLog = new SentinelLogParser(this::countSentinels);
    private final ElectionObserver elections = new ElectionObserver();
    private final LogAudit audit = new LogAudit();
    private @Nullable ReportedStatus auditedStatus;
    private @Nullable BusConnections bus;
    private @Nullable TurnRunner child;
    private @Nullable ReportedStatus statusBeforeSync;

    private boolean isChildUnsized;
    private boolean isListening;
    private boolean isWaitingForDisk;
    private boolean isPaused;
    private boolean isStopped;

    /// Starts the server. Its first turn follows the current event of the simulation.
    ///
    /// @throws ServerException if the program cannot be started
    public BinaryServer(
            ServerLaunch launch,
            ServerHost host,
            Simulation simulation,
            NetworkEndpoint endpoint,
            SimulatedDisk simulatedDisk,
            EventLog eventLog) {
        this.launch = launch;
        this.host = host;
        this.simulation = simulation;
        this.endpoint = endpoint;
        var configuration = new ServerConfiguration(launch.program());
        workspace = Workspace.create();
        disk = new DiskMirror(workspace.dataDirectory(), launch.directory(), simulatedDisk);
        ServerProcess started = null;
        try {
            started = start(configuration);
            server =
                    new TurnRunner(started.accept(), simulation, host::wallNanos, new Turns(false));
        } catch (IOException | ServerException e) {
            if (started != null) started.destroy();
            workspace.delete();
            throw failure("could not be started: " + e.getMessage());
        }
        process = started;
        sockets = new SocketTable(simulation.eventQueue(), server);
        snapshotDelay = new SnapshotDelay(simulation.eventQueue(), sockets, () -> isPaused);
        streams = new StreamConnections(sockets, endpoint.links());
        poller =
                new StatusPoller(
                        sockets,
                        simulation.eventQueue()::nanos,
                        host.address().port(),
                        ReportedStatus.queriesOf(launch),
                        launch.observation().login(),
                        configuration::rename);
        log =
                new ServerLog(
                        eventLog.nodeLog(launch.name()),
                        eventLog.serverLog(launch.name()),
                        this::onLogMessage,
                        this::onLogEvent);
        server.post(Message.of(MessageKind.ADDRESS, 0, Message.address(host.localIp() + ":0")));
    }

    private ServerProcess start(ServerConfiguration configuration) throws IOException {

        disk.populate(configuration::adapt);
        Path file = Path.of(launch.isSentinel() ? "sentinel.conf" : "redis.conf");
        if (launch.directives().isPresent()) {
            byte[] directives = launch.directives().get().getBytes(UTF_8);
            Files.write(
                    workspace.root().resolve(file), configuration.adapt("redis.conf", directives));
            file = Workspace.ALIAS.resolve("..").resolve(file);
            Path nodesConf = workspace.dataDirectory().resolve("nodes.conf");
            if (Files.exists(nodesConf))
                elections.onNodesConfLoaded(Files.readString(nodesConf, ISO_8859_1));
        }
        return launch.program()
                .start(
                        workspace.root(),
                        argumentsFor(file, configuration),
                        FIRST_PID + PIDS_PER_START * launch.startCount(),
                        launch.seed());
    }

    /// The options of the simulator come last, so that they win.
    private List<String> argumentsFor(Path file, ServerConfiguration configuration) {
        var arguments = new ArrayList<>(configuration.arguments(file, launch.isSentinel()));
        for (String line : launch.overrides().reversed()) {
            var words = new ArrayList<>(FileLine.parse(line, "", 0).words());
            words.set(0, "--" + words.getFirst());
            arguments.addAll(1, words);
        }
        return arguments;
    }

    // Observation.

    public ServerProgram program() {
        return launch.program();
    }

    public Release release() {
        return launch.program().release();
    }

    /// Returns the last status that the server has reported, which is up to 100 ms old; null if it
    /// has not reported one yet.
    public @Nullable ReportedStatus status() {
        return poller.status();
    }

    /// Returns whether a replica has caught up with its master since its last [#status].
    @SuppressWarnings("ReferenceEquality")
    public boolean hasJustSynced() {
        return statusBeforeSync != null && statusBeforeSync == status();
    }

    public ElectionObserver elections() {
        return elections;
    }

    /// Returns whether something, such as MIGRATE, has kept the server from its event loop.
    public boolean isUnresponsive() {
        return poller.isOverdue();
    }

    /// Returns whether the server's event loop is blocked in a call to the disk.
    public boolean isWaitingForDisk() {
        return isWaitingForDisk;
    }

    /// Makes the shards a part of each further status.
    public void watchShards() {
        poller.add(ReportedStatus.shardQueriesOf(launch));
    }

    /// Makes INFO stats a part of each further status.
    public void watchStats() {
        if (!launch.isSentinel()) poller.add(List.of(ReportedStatus.STATS));
    }

    /// Asks a node for its final status, with the digest of its data, and returns whether that has
    /// arrived.
    public boolean collectFinalStatus() {
        if (launch.isSentinel() || isPaused) return true;
        poller.finish(ReportedStatus.finalQueriesOf(launch));
        server.wake();
        return poller.isFinished();
    }

    // Faults.

    public void terminate() {
        server.post(Message.of(MessageKind.SIGNAL, 0, SIGTERM));
    }

    public void pause() {
        isPaused = true;
        server.pause();
        if (child != null) child.pause();
        disk.pause();
    }

    public void resume() {
        isPaused = false;
        server.resume();
        if (child != null) child.resume();
        disk.resume();
    }

    /// Kills the server and its child. The simulated disk keeps what they have written.
    public void kill() {
        if (isStopped) return;
        isStopped = true;
        snapshotDelay.cancel();
        process.destroy();
        server.close();
        if (child != null) child.close();
        sockets.clear();
        try {
            disk.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            workspace.delete();
        }
    }

    // Turns.

    private final class Turns implements TurnRunner.Listener {
        private final boolean isChild;

        Turns(boolean isChild) {
            this.isChild = isChild;
        }

        @Override
        public void beforeTurn() {
            if (!isChild && isListening) poller.poll();
        }

        @Override
        public String describe() {
            return "It was %s, after these lines:\n%s".formatted(launch.name(), log.tail());
        }

        @Override
        public void afterTurn(List<Message> effects, boolean hasExited) {
            TurnRunner runner = isChild ? Objects.requireNonNull(child) : server;
            try {
                boolean hasOutput = hasExited;
                for (var effect : effects) hasOutput |= effect.kind() == MessageKind.LOGGED;
                boolean hasLogged = hasOutput && log.append(process.readOutput());
                for (var effect : effects) apply(effect, runner);
                sockets.flush();
                auditLog();
                if (isChildUnsized) delayChild();
                if (hasExited && (!isChild || log.hasCrashed())) onExit(isChild);
                else if (hasExited) onChildExit();
                else if (hasLogged) refreshStatus();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Asks for a new status, which arrives at this instant unless the server is paused or blocked.
    public void refreshStatus() {
        poller.invalidate();
        server.wake();
    }

    private void apply(Message effect, TurnRunner runner) throws IOException {
        switch (effect.kind()) {
            case LISTEN -> listen(Message.portOf(effect.first()));
            case CONNECT ->
                    connect(
                            effect.id(),
                            Message.ipOf(effect.first()),
                            Message.portOf(effect.first()));
            case SEND -> {
                snapshotDelay.onSent(effect.id(), effect.payload());
                sockets.send(effect.id(), effect.payload(), runner);
            }
            case CLOSE -> sockets.close(effect.id(), effect.first() != 0);
            case FINISH -> sockets.find(effect.id()).ifPresent(Connection::finish);
            case WINDOW ->
                    sockets.find(effect.id())
                            .ifPresent(connection -> connection.setWindowOpen(effect.first() != 0));
            case LOGGED -> {}
            case FORKED -> adoptChild();
            case SIGNAL_CHILD -> {
                if (child != null) child.post(Message.of(MessageKind.SIGNAL, 0, effect.first()));
                if (child != null) child.release();
            }
            case PIPE_CHANGED -> {
                if (child != null) wakeAfter(PIPE_NANOS, runner == server ? child : server);
            }
            case RESOLVE ->
                    host.resolve(
                            effect.text(),
                            ip ->
                                    reply(
                                            runner,
                                            effect,
                                            ip == null
                                                    ? -Errno.ENOENT.number()
                                                    : Message.address(ip + ":0")));
            case OPEN_FILE, WRITE_FILE, SYNC_FILE, RENAME_FILE, DELETE_FILE ->
                    callDisk(effect, runner);
            case UNSUPPORTED ->
                    throw failure("needs something that is not simulated: " + effect.text() + ".");
            default -> throw new IllegalStateException("not an effect: " + effect.kind());
        }
    }

    private void listen(int port) {
        if (host.isBusPort(port))
            bus = new BusConnections(sockets, endpoint, host::address, this::onPacketSent);
        else if (port == host.address().port())
            endpoint.listen(port, host.interceptClients(streams));
        else
            throw failure(
                    "listens on port %s, which the simulator has not assigned.".formatted(port));
        isListening = true;
    }

    private void onPacketSent(BusMessage message) {
        elections.onSent(message);
        log.onPacketSent(message);
    }

    private void connect(int id, String ip, int port) {
        if (bus != null && host.isBusPort(port)) bus.connect(id, ip, port);
        else streams.connect(id, ip, port);
    }

    private void callDisk(Message call, TurnRunner runner) {
        boolean blocksEventLoop = runner == server && call.id() == MAIN_THREAD;
        if (blocksEventLoop) {
            isWaitingForDisk = true;
            log.onDiskCall();
        }
        // Some changes of the cluster are saved to nodes.conf without a line in the log.
        if (call.kind() == MessageKind.OPEN_FILE) poller.invalidateCluster();
        disk.call(
                call,
                result -> {
                    if (blocksEventLoop) isWaitingForDisk = false;
                    reply(runner, call, result);
                });
    }

    private static void reply(TurnRunner runner, Message call, long result) {
        runner.post(Message.of(MessageKind.RESULT, call.id(), result));
    }

    private void adoptChild() throws IOException {
        child = new TurnRunner(process.accept(), simulation, host::wallNanos, new Turns(true));
        poller.addOnce(ReportedStatus.MEMORY);
        wakeAfter(FORK_NANOS, child);
        isChildUnsized = true;
    }

    /// Delays a new child by the time of its snapshot, once the server has reported its size.
    private void delayChild() {
        var status = status();
        if (child == null || status == null || poller.isPending(ReportedStatus.MEMORY)) return;
        isChildUnsized = false;
        long nanos = host.chargeSnapshot(status.dataBytes());
        if (nanos == 0) return;
        child.hold();
        snapshotDelay.begin(nanos, child::release);
    }

    private void wakeAfter(long nanos, TurnRunner runner) {
        var _ = simulation.eventQueue().after(nanos, runner::wake);
    }

    private void onChildExit() {
        child = null;
        snapshotDelay.cancel();
        server.post(Message.of(MessageKind.CHILD_EXITED, 0, 0));
    }

    /// @param isChildCrash true if the server is still running, but its child has crashed
    private void onExit(boolean isChildCrash) {
        int status = isChildCrash ? 0 : process.awaitExit();
        if (status == SIGNALLED + SIGSYS)
            throw failure("tried to open a real network socket, which was prevented.");
        if (status == SIGNALLED + SIGKILL)
            throw failure("was killed from outside. The machine may be out of memory.");
        if (log.crashCause().contains(DISK_PANIC)) {
            host.onExit(
                    WorldEvent.of(
                            WorldEvent.FATAL_ERROR, "the process gave up: " + log.crashCause()));
        } else if (log.hasCrashed() || (status > SIGNALLED && status != SIGNALLED + SIGTERM)) {
            String cause = log.crashCause().isEmpty() ? "exit status " + status : log.crashCause();
            host.onExit(
                    WorldEvent.of(WorldEvent.FATAL_ERROR, "the process crashed: " + cause)
                            .withDetail(WorldEvent.CRASHED, true));
        } else if (launch.startCount() == 1 && status() == null) {
            throw failure(
                    ServerException.Reason.EXIT_AT_START,
                    "exited with status %s while it was starting:\n%s"
                            .formatted(status, log.tail()));
        } else if (status == 0 || status == SIGNALLED + SIGTERM) {
            host.onExit(WorldEvent.of(WorldEvent.EXITED, "the process was shut down"));
        } else {
            host.onExit(WorldEvent.of(WorldEvent.FATAL_ERROR, "the process gave up"));
        }
    }

    // The log.

    @SuppressWarnings("ReferenceEquality")
    private void auditLog() {
        ReportedStatus status = status();
        if (status == null || status == auditedStatus || log.hasCrashed()) return;
        auditedStatus = status;
        var unlogged = audit.findUnlogged(status);
        // A server whose loglevel was raised leaves out lines. Sentinels log a switch as a warning.
        boolean logsAll = log.takeHasLoggedQuietly() || launch.isSentinel();
        if (unlogged.isPresent() && logsAll)
            throw failure(
                    unlogged.get().description
                            + " without a log line that is recognized, so its events cannot be checked. If a patch has changed that line, restore it. The log ends:\n"
                            + log.tail());
    }

    private void onLogMessage(String message) {
        audit.onLogMessage(message);
        ServerEvent event = ServerEvent.parse(message);
        if (launch.isSentinel()) sentinelLog.parse(message).ifPresent(host::onMilestone);
        else elections.onLogMessage(message);
        if (event == ServerEvent.FULL_SYNC_LOADED || event == ServerEvent.PARTIAL_SYNC_ACCEPTED)
            statusBeforeSync = status();
    }

    private void onLogEvent(ClusterLogEvent event) {
        audit.onLogEvent(event);
        switch (event) {
            case ClusterLogEvent.IdentityCreated(NodeId id) -> host.onNodeId(id);
            case ClusterLogEvent.IdentityLoaded(NodeId id) -> host.onNodeId(id);
            case ClusterLogEvent.IdentityReset(NodeId id) -> host.onNodeId(id);
            default -> elections.onLogEvent(event);
        }
    }

    private int countSentinels(String masterName) {
        return Stream.ofNullable(status())
                .flatMap(status -> status.monitoredMasters().stream())
                .filter(master -> master.name().equals(masterName))
                .mapToInt(MonitoredMaster::sentinelCount)
                .findFirst()
                .orElse(1);
    }

    private ServerException failure(String predicate) {
        return failure(ServerException.Reason.OTHER, predicate);
    }

    private ServerException failure(ServerException.Reason reason, String predicate) {
        return new ServerException(
                reason,
                "%s on %s %s".formatted(launch.program().describe(), launch.name(), predicate));
    }
}
