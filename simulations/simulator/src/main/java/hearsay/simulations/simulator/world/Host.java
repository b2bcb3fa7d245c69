package hearsay.simulations.simulator.world;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.node.disk.AtomicFile;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.keyspace.Value;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.DataObserver;
import hearsay.node.port.Log;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.member.Sentinel;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.ServerStatus;
import hearsay.simulations.simulator.world.binary.BinaryServer;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.disk.SimulatedDisk;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.network.ByteCount;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The host of one Redis process across its restarts. It has its own address, clock and disk, even
/// if several hosts share a machine; see [Layout].
public final class Host {

    /// Starts a process on a host.
    interface ProcessLauncher {

        /// @throws NodesConf.CorruptFileException if nodes.conf is corrupt; the process exits at
        ///   once, as redis-server does
        /// @throws IOException if a file cannot be read; the process also exits at once
        SimulatedProcess begin(Host host) throws NodesConf.CorruptFileException, IOException;
    }

    /// Decides when the host's process starts, in place of the nemesis.
    public interface Supervisor {

        void onExited();

        void onPowerLost();

        /// May also be called while the machine has power.
        void onPowerRestored();

        /// Returns whether the process still runs although its pod has been deleted.
        boolean isTerminating();
    }

    static final String NODES_CONF = SimulatedConfigFiles.DATA_DIR + "/nodes.conf";

    /// The configuration file of a node that is not in a cluster.
    static final String REDIS_CONF = SimulatedConfigFiles.DATA_DIR + "/redis.conf";

    static final String SENTINEL_CONF = SimulatedConfigFiles.DATA_DIR + "/sentinel.conf";

    private final String machineIp;
    private Address address;
    private final EventQueue eventQueue;
    private final VirtualClock clock;
    private final EventLog eventLog;
    private final ProcessLauncher launcher;
    private @Nullable SimulatedProcess process;
    private int startCount;
    private boolean paused;

    /// The number of stalls that have not ended, which follow one another.
    private int stallCount;

    private boolean hasExportedAllSlots;
    private boolean isFlushed;

    private NodeLoad earlierLoad = NodeLoad.NONE;
    private long stalledUntilNanos;
    private boolean isStallLogged;
    private @Nullable Supervisor supervisor;

    /// The configuration files that the host was given, by path.
    private final Map<String, String> initialFiles = new TreeMap<>();

    private final SimulatedDisk disk;
    private final RefusalLog refusals;
    private final Set<Doubt> doubts = new LinkedHashSet<>();
    private final List<String> addedDirectives = new ArrayList<>();
    private Optional<ServerVersion> version = Optional.empty();
    private Optional<ServerProgram> program = Optional.empty();
    private Runnable beforeNextStart = () -> {};
    private BiConsumer<byte[], Value> evictionListener = (_, _) -> {};
    private Command.Handler callInterceptor = call -> call.command().handler().handle(call);
    private DataObserver dataObserver = DataObserver.NONE;
    private long evictedKeyCount;

    Host(
            Address address,
            EventQueue eventQueue,
            RandomGenerator diskRandom,
            EventLog eventLog,
            ProcessLauncher launcher) {
        this.address = address;
        machineIp = address.ip();
        this.eventQueue = eventQueue;
        this.eventLog = eventLog;
        this.launcher = launcher;
        clock = new VirtualClock(eventQueue);
        refusals = new RefusalLog(eventQueue);
        disk =
                new SimulatedDisk(eventQueue, diskRandom)
                        .withDirectory(SimulatedConfigFiles.DATA_DIR);
    }

    /// Returns the port, which is unique within the world.
    public int port() {
        return address.port();
    }

    /// Returns the name used in all output, which is the port number.
    public String name() {
        return Integer.toString(address.port());
    }

    /// Returns the host's first IP, which identifies its machine to network faults for good.
    public String ip() {
        return machineIp;
    }

    /// Returns the address to connect to, which changes when a pod is replaced.
    public Address address() {
        return address;
    }

    void setAddress(String ip) {
        address = address.withIp(ip);
    }

    void supervise(Supervisor newSupervisor) {
        supervisor = newSupervisor;
    }

    public @Nullable Supervisor supervisor() {
        return supervisor;
    }

    /// Returns whether the process is a running node that regards itself as a master.
    public boolean isMaster() {
        var status = status();
        return status != null
                && status.monitoredMasters().isEmpty()
                && status.masterPort().isEmpty();
    }

    public RefusalLog refusals() {
        return refusals;
    }

    public VirtualClock clock() {
        return clock;
    }

    /// Returns whether a process exists, even if it is paused.
    public boolean isUp() {
        return process != null;
    }

    /// Returns whether the process is paused or stalled.
    public boolean isPaused() {
        return paused || isStalled();
    }

    /// Returns whether [#pause] is in effect.
    public boolean isSuspended() {
        return paused;
    }

    /// See [SimulatedProcess#isWaitingForDisk].
    public boolean isWaitingForDisk() {
        return process != null && process.isWaitingForDisk();
    }

    public boolean isStalled() {
        return stallCount > 0;
    }

    /// Sets the server version that future processes emulate; empty to use the plan's.
    public void setVersion(Optional<ServerVersion> newVersion) {
        version = newVersion;
    }

    public Optional<ServerVersion> version() {
        return version;
    }

    /// Adds lines to the end of the configuration of future processes.
    public void addDirectives(List<String> lines) {
        addedDirectives.addAll(lines);
    }

    List<String> addedDirectives() {
        return List.copyOf(addedDirectives);
    }

    /// Returns the end of a modelled process's configuration: the added lines, and the [#version].
    String lastDirectives() {
        return addedDirectives.stream().map(line -> line + "\n").collect(Collectors.joining())
                + version.map(each -> "hearsay-version " + each.id() + "\n").orElse("");
    }

    /// Sets the real server that future processes run, until a version is set.
    public void setProgram(ServerProgram newProgram) {
        program = Optional.of(newProgram);
        version = Optional.empty();
    }

    Optional<ServerProgram> program() {
        return program;
    }

    void beforeNextStart(Runnable action) {
        beforeNextStart = action;
    }

    /// Sets the listener for the keys that this host's modelled processes are about to evict.
    public void setEvictionListener(BiConsumer<byte[], Value> listener) {
        evictionListener = listener;
    }

    void onEviction(byte[] key, Value value) {
        countEvictions(1);
        evictionListener.accept(key, value);
    }

    void countEvictions(long keyCount) {
        evictedKeyCount += keyCount;
    }

    /// Returns the sum of `evicted_keys` over this host's modelled processes, regardless of CONFIG
    /// RESETSTAT.
    public long evictedKeyCount() {
        return evictedKeyCount;
    }

    public void setDataObserver(DataObserver observer) {
        dataObserver = observer;
    }

    DataObserver dataObserver() {
        return dataObserver;
    }

    /// Returns the growing count of the bytes that a client has received from a modelled node.
    ///
    /// @param clientAddress the `ip:port` of the client's end of the connection
    public ByteCount deliveryTo(String clientAddress) {
        return process instanceof SimulatedNode node
                ? node.deliveryTo(clientAddress)
                : new ByteCount();
    }

    /// Sets the interceptor for the commands of this host's modelled processes. It must call the
    /// command's own handler.
    public void interceptCalls(Command.Handler interceptor) {
        callInterceptor = interceptor;
    }

    void execute(Call call) {
        callInterceptor.handle(call);
    }

    /// Returns the number of times a process was started on this host.
    public int startCount() {
        return startCount;
    }

    /// Returns the state of the process that can be seen from outside, or null while it is down or
    /// starting.
    public @Nullable ServerStatus status() {
        return process == null ? null : process.status();
    }

    /// Returns the real server, or null if the process is down or modelled.
    public @Nullable BinaryServer binary() {
        return process == null ? null : process.binary();
    }

    /// Returns the internals of the process for inspection only, or null if it is down or real.
    public @Nullable NodeComponents components() {
        return process == null ? null : process.components();
    }

    /// Returns the cluster state of the process for inspection only, or null while it is down.
    public @Nullable Member member() {
        return process == null ? null : process.member();
    }

    /// Returns the Sentinel state for inspection only, or null if the process is down or is not a
    /// Sentinel.
    public @Nullable Sentinel sentinel() {
        return process == null ? null : process.sentinel();
    }

    /// Starts the process unless it is already running.
    public void start() {
        if (process != null) return;
        beforeNextStart.run();
        beforeNextStart = () -> {};
        startCount++;
        try {
            process = launcher.begin(this);
        } catch (IOException e) {
            logEvent(WorldEvent.of(WorldEvent.FATAL_ERROR, String.valueOf(e.getMessage())));
        } catch (NodesConf.CorruptFileException corrupt) {
            logEvent(
                    WorldEvent.of(
                                    WorldEvent.FATAL_ERROR,
                                    "Unrecoverable error: corrupted cluster config file: "
                                            + corrupt.getMessage())
                            .with(Fact.Kind.LOAD_FAILED));
        }
    }

    /// Kills the process as with kill -9. The machine stays up, and its kernel notifies the peers.
    public void crash() {
        killProcess(false);
    }

    /// Kills the child that writes a modelled node's snapshot.
    void killChild() {
        if (process instanceof SimulatedNode node) node.killChild();
    }

    /// Sends SIGTERM. The process exits after completing its shutdown.
    public void terminate() {
        if (process != null) process.terminate();
    }

    /// Cuts the machine's power. The disk keeps what was synced, and peers are not notified.
    public void powerCut() {
        killProcess(true);
        disk.powerCut();
        for (var file : disk.partiallyReplacedFiles()) {
            // A real replica renames its incremental AOF while it still appends to it.
            if (file.endsWith(".incr.aof")) continue;
            logEvent(WorldEvent.of(WorldEvent.HALF_REPLACED, file + " is there in part"));
        }
    }

    private void killProcess(boolean abruptly) {
        var previous = process;
        if (previous == null) return;
        process = null;
        paused = false;
        stallCount = 0;
        previous.kill(abruptly);
        if (supervisor == null) return;
        if (abruptly) supervisor.onPowerLost();
        else supervisor.onExited();
    }

    /// Pauses the process, as with SIGSTOP or a very long garbage collection. Its connections stay
    /// open.
    public void pause() {
        if (process == null || paused) return;
        paused = true;
        if (!isStalled()) process.pause();
    }

    public void resume() {
        if (process == null || !paused) return;
        paused = false;
        if (!isStalled()) process.resume();
    }

    /// Blocks the process in work of its own, after any earlier stall.
    ///
    /// @param onEnd runs just before the process continues, unless it has been killed
    void stall(long nanos, Runnable onEnd) {
        var stalled = process;
        if (stalled == null) return;
        if (!isPaused()) stalled.pause();
        stalledUntilNanos = (isStalled() ? stalledUntilNanos : eventQueue.nanos()) + nanos;
        stallCount++;
        var _ = eventQueue.at(stalledUntilNanos, () -> endStall(stalled, onEnd));
    }

    private void endStall(SimulatedProcess stalled, Runnable onEnd) {
        if (process == stalled) onEnd.run();
        if (process != stalled || --stallCount > 0 || paused) return;
        if (isStallLogged) logEvent(WorldEvent.of(WorldEvent.RESUME, "continues"));
        isStallLogged = false;
        stalled.resume();
    }

    /// Lets a stalled node send something, without letting it receive anything.
    void sendWhileStalled(Runnable send) {
        if (!paused && process instanceof SimulatedNode node) node.sendWhileStalled(send);
    }

    /// Logs the start of a [#stall], whose end is then logged too.
    void logStall(long nanos, Cause cause, String purpose) {
        isStallLogged = true;
        String text = "stalls for " + Durations.formatNanos(nanos) + " " + purpose;
        logEvent(
                WorldEvent.of(WorldEvent.PAUSE, text)
                        .withDetail(PlatformEvents.CAUSE, cause)
                        .withDetail(PlatformEvents.NANOS, nanos));
    }

    /// Makes a node answer as it does while a script is over its time limit, or ends that.
    public void setBusy(boolean isBusy) {
        if (process instanceof SimulatedNode node) node.setBusy(isBusy);
    }

    /// Gives a duration to the next command of one connection to a modelled node.
    ///
    /// @param clientAddress the client's `ip:port`
    public void declareDuration(String clientAddress, Duration duration) {
        if (process instanceof SimulatedNode node) node.declareDuration(clientAddress, duration);
    }

    /// Returns the load, which is zero for a node whose work takes no time.
    public NodeLoad load() {
        return earlierLoad.followedBy(
                process instanceof SimulatedNode node ? node.load() : NodeLoad.NONE);
    }

    /// Returns whether declared work delays the node's cron by more than its period.
    public boolean isMissingTimers() {
        return process instanceof SimulatedNode node && node.isMissingTimers();
    }

    /// Returns whether declared work keeps the node busy for more than a cron period without a
    /// break.
    public boolean isSaturated() {
        return process instanceof SimulatedNode node && node.isSaturated();
    }

    void recordFinalLoad(NodeLoad load) {
        earlierLoad = earlierLoad.followedBy(load);
    }

    /// Returns the disk, for inspection and fault injection.
    public SimulatedDisk disk() {
        return disk;
    }

    /// Deletes a file of the process, such as `nodes.conf` or `dump.rdb`.
    public void deleteFile(String file) {
        disk.deleteDurably(pathOf(file));
    }

    /// Returns the path of one of the process's files on the disk.
    public String pathOf(String file) {
        return SimulatedConfigFiles.DATA_DIR + "/" + file;
    }

    /// Replaces the disk with one that has only the initial configuration, as a ConfigMap provides
    /// it. Call only while the process is down.
    public void replaceDisk() {
        replaceDiskWith(path -> !path.equals(NODES_CONF));
    }

    /// Replaces the disk with one that has the files of the first start. Call only while the
    /// process is down.
    public void restoreInitialFiles() {
        replaceDiskWith(_ -> true);
    }

    private void replaceDiskWith(Predicate<String> isKept) {
        disk.replace();
        initialFiles.forEach((path, text) -> {
            if (isKept.test(path)) disk.putFile(path, text.getBytes(UTF_8));
        });
    }

    /// Returns the log for this host's process.
    Log log() {
        return eventLog.nodeLog(name());
    }

    /// Makes the event log show this host's name in place of the given node ID.
    void registerNodeId(NodeId id) {
        eventLog.names().put(id, name());
    }

    /// Records an event for this host in the event log.
    void logEvent(WorldEvent event) {
        eventLog.note(name(), event);
    }

    /// Writes a file before the process is started.
    void writeFile(String path, String text) {
        initialFiles.put(path, text);
        try {
            new AtomicFile(disk, path).replace(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the differences from a real server that have taken effect in a process of this host.
    Set<Doubt> doubts() {
        if (process instanceof SimulatedNode node) recordModelDifferences(node);
        return doubts;
    }

    /// Returns whether this node has ever migrated the last of its declared data to another.
    public boolean hasExportedAllSlots() {
        return hasExportedAllSlots;
    }

    void onExportedAllSlots() {
        hasExportedAllSlots = true;
    }

    /// Returns whether this node has flushed its declared data as a master, and has had none since.
    public boolean isFlushed() {
        return isFlushed;
    }

    void setFlushed(boolean flushed) {
        isFlushed = flushed;
    }

    /// Adds a doubt to the answer, unless it is there already.
    void addDoubt(Doubt doubt) {
        doubts.add(doubt);
    }

    void recordModelDifferences(SimulatedNode node) {
        doubts.addAll(node.modelDifferences());
    }

    void onProcessExit(SimulatedProcess exited) {
        if (process != exited) return;
        process = null;
        paused = false;
        stallCount = 0;
        if (supervisor != null) supervisor.onExited();
    }

    @Override
    public String toString() {
        return name();
    }
}
