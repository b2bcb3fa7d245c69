package hearsay.node.server;

import hearsay.node.blocking.BlockingKeys;
import hearsay.node.config.Settings;
import hearsay.node.info.InfoSections;
import hearsay.node.keyspace.ActiveExpiry;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Keyspaces.ExpiryMode;
import hearsay.node.link.Link;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.resp.Replies;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.transaction.Watches;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The kernel of a Redis server: databases, sessions, limits, and one turn of the event loop.
///
/// It is single-threaded like Redis, and its guarantees follow from that. It knows nothing about
/// commands, replication, Pub/Sub or the cluster: those are [components][Component], which depend
/// on it.
///
/// ```
/// bytes  →  requests run, one session after another            [RequestRunner]
///        →  keys expire and are evicted, clients unblock       [#flush]
///        →  components write what must be on disk first        [TurnComponent#endTurn]
///        →  all replies and the components' output are sent    [TurnComponent.Sending]
/// ```
public final class Server {

    /// Buckets that the cron rehashes per tick while a keyspace's table is resizing: about 1 ms of
    /// work.
    private static final int REHASH_BUCKETS_PER_TICK = 5_000;

    private final Environment environment;
    private final Settings settings;
    private final Optional<String> configFile;
    private final String runId;
    private final List<Component> components = new ArrayList<>();
    private final TurnClock clock;
    private final Sessions sessions = new Sessions();
    private final CurrentRequest currentRequest = new CurrentRequest(sessions, components);
    private final Statistics statistics = new Statistics();
    private final CommandStatistics commandStatistics = new CommandStatistics();
    private final Propagation propagation = new Propagation();
    private final Watches<Session> watches = new Watches<>();
    private final BlockingKeys<Session> awaitedKeys = new BlockingKeys<>();
    private final Conditions conditions = new Conditions();
    private final Pause pause = new Pause(conditions);
    private final InfoSections info = new InfoSections();
    private final DebugHooks debugHooks = new DebugHooks();
    private final LazyFreeing lazyFreeing;
    private final KeyspaceChangeDispatcher changes;
    private final Keyspaces keyspaces;
    private final ActiveExpiry activeExpiry;
    private final CommandObserver observer;
    private final LargeCommandLog largeCommands;
    private final BlockedClients blockedClients;
    private final MemoryUsage memory;
    private final Dataset dataset;
    private final ClientListFormatter clientListFormatter;
    private final Authenticator authenticator;
    private final ClientLimits limits;
    private final ReplyPeaks replyPeaks = new ReplyPeaks(sessions);
    private final PipelineScheduler pipelineScheduler = new PipelineScheduler();
    private final Connections connections;
    private final TurnCompletion turnCompletion;
    private final Eviction eviction;
    private final ClientEviction clientEviction;
    private final long startedMillis;
    private boolean cronPaused;
    private @Nullable RequestRunner runner;
    private @Nullable CommandCosts costs;

    /// @param configFile the absolute path of the configuration file, if the settings came from one
    public Server(Environment environment, Settings settings, Optional<String> configFile) {
        this.environment = environment;
        this.settings = settings;
        this.configFile = configFile;
        var random = environment.random();
        boolean cluster = settings.cluster().enabled();
        conditions.set(Condition.CLUSTER, cluster);
        lazyFreeing = new LazyFreeing(settings);
        clock = new TurnClock(environment);
        observer = new CommandObserver(settings, clock, environment.nanoTime(), currentRequest);
        largeCommands = new LargeCommandLog(settings, clock);
        changes =
                new KeyspaceChangeDispatcher(
                        settings, watches, awaitedKeys, lazyFreeing, propagation, observer);
        int databaseCount =
                cluster ? settings.cluster().databases() : settings.server().databases();
        keyspaces = new Keyspaces(databaseCount, cluster, random, changes);
        var id = new byte[20];
        random.nextBytes(id);
        runId = HexFormat.of().formatHex(id);
        startedMillis = clock.nowMillis();
        keyspaces.now(startedMillis);
        blockedClients =
                new BlockedClients(
                        awaitedKeys, keyspaces, sessions, statistics, commandStatistics, observer);
        dataset = new Dataset(environment.machine(), keyspaces, changes, propagation);
        memory = new MemoryUsage(keyspaces, dataset, sessions, watches, propagation);
        clientListFormatter =
                new ClientListFormatter(
                        settings.server().version(),
                        clock,
                        currentRequest,
                        memory,
                        replyPeaks,
                        watches);
        authenticator =
                new Authenticator(
                        settings,
                        sessions,
                        clock,
                        clientListFormatter,
                        info,
                        environment.log(),
                        environment.disk());
        eviction =
                new Eviction(
                        environment,
                        settings,
                        keyspaces,
                        dataset,
                        memory,
                        conditions,
                        pause,
                        observer);
        limits =
                new ClientLimits(
                        settings,
                        sessions,
                        statistics,
                        clock,
                        clientListFormatter,
                        authenticator,
                        environment.log(),
                        eviction.maxClients(),
                        environment.machine().maxOpenFiles());
        connections =
                new Connections(
                        settings,
                        clock,
                        sessions,
                        statistics,
                        watches,
                        observer,
                        blockedClients,
                        memory,
                        limits,
                        authenticator,
                        components);
        var output =
                new OutputFlusher(
                        sessions,
                        connections,
                        limits,
                        memory,
                        statistics,
                        clientListFormatter,
                        environment.log());
        turnCompletion = new TurnCompletion(output);
        clientEviction =
                new ClientEviction(settings, sessions, memory, clientListFormatter, environment);
        activeExpiry = new ActiveExpiry(keyspaces, environment.nanoTime());
        settings.applyAndWatch(
                List.of("active-expire-effort"),
                changed -> activeExpiry.setEffort(changed.server().activeExpireEffort()));
        sessions.setAllocationCheck(eviction::hasRoomFor);
        commandStatistics.watchSettings(settings);
        memory.recordBaseline();
    }

    /// Registers a component. Components are called in registration order.
    public void add(Component component) {
        components.add(component);
        if (component instanceof TurnComponent turnComponent) turnCompletion.add(turnComponent);
    }

    /// Sets the request runner. Called once, after all components exist, because the dispatcher
    /// depends on the commands, the commands on the components, and the components on this server.
    public void setRunner(RequestRunner newRunner) {
        runner = newRunner;
    }

    public void setCosts(CommandCosts newCosts) {
        costs = newCosts;
    }

    /// Returns the costs that a simulation has declared; nearly always null.
    public @Nullable CommandCosts costs() {
        return costs;
    }

    /// Returns the request runner. Available only after [#setRunner].
    public RequestRunner runner() {
        if (runner == null) throw new IllegalStateException("no request executor is set");
        return runner;
    }

    /// Returns whether any component has work in progress that must finish before the process
    /// exits.
    public boolean isBusy() {
        for (var component : components) if (component.isBusy()) return true;
        return false;
    }

    /// Signals to all components that the process will exit as soon as none is busy.
    void prepareForShutdown() {
        for (var component : components) component.prepareForShutdown();
    }

    public ActiveExpiry activeExpiry() {
        return activeExpiry;
    }

    /// Returns the dispatcher of keyspace changes.
    public KeyspaceChangeDispatcher changes() {
        return changes;
    }

    public Settings settings() {
        return settings;
    }

    /// Returns the file that CONFIG REWRITE writes.
    public Optional<String> configFile() {
        return configFile;
    }

    /// Returns the run ID: 40 hexadecimal digits, unique to this run of the server.
    public String runId() {
        return runId;
    }

    public boolean isClusterEnabled() {
        return conditions.isSet(Condition.CLUSTER);
    }

    /// Returns the conditions that currently restrict which commands are served.
    public Conditions conditions() {
        return conditions;
    }

    public ClientLimits limits() {
        return limits;
    }

    /// Returns the ACL users and client authentication.
    public Authenticator authenticator() {
        return authenticator;
    }

    public ReplyPeaks replyPeaks() {
        return replyPeaks;
    }

    public MemoryUsage memory() {
        return memory;
    }

    public Dataset dataset() {
        return dataset;
    }

    public LazyFreeing lazyFreeing() {
        return lazyFreeing;
    }

    public ClientEviction clientEviction() {
        return clientEviction;
    }

    public Eviction eviction() {
        return eviction;
    }

    /// Returns the slow log, latency monitor and MONITOR support.
    public CommandObserver observer() {
        return observer;
    }

    public LargeCommandLog largeCommands() {
        return largeCommands;
    }

    /// Returns the blocked sessions.
    public BlockedClients blockedClients() {
        return blockedClients;
    }

    /// Returns the scheduler of clients whose remaining requests are deferred to the next turn.
    public PipelineScheduler pipelineScheduler() {
        return pipelineScheduler;
    }

    /// Returns the keys that clients are blocked on. When an existing value gains data for blocked
    /// clients, report it with [BlockingKeys#onKeyAdded].
    public BlockingKeys<Session> awaitedKeys() {
        return awaitedKeys;
    }

    public Pause pause() {
        return pause;
    }

    /// Pauses clients until `endMillis`, see [Pause].
    public void pause(Pause.Purpose purpose, Pause.Scope scope, long endMillis) {
        if (pause.begin(purpose, scope, endMillis, clock.nowMillis()))
            blockedClients.releasePaused();
        updateExpiryMode();
    }

    public void unpause(Pause.Purpose purpose) {
        if (pause.end(purpose, clock.nowMillis())) blockedClients.releasePaused();
        updateExpiryMode();
    }

    /// Clears the session's transaction, however it ended, and unwatches its keys.
    public void clearTransaction(Session session) {
        session.transaction(null);
        session.watchDirty(false);
        watches.removeAll(session);
    }

    /// RESET: restores a session to its initial state, keeping its library name and version. The
    /// transaction must be discarded separately.
    public void resetSession(Session session) {
        connections.reset(session);
    }

    /// Returns the tracker of the current request and of push messages.
    public CurrentRequest currentRequest() {
        return currentRequest;
    }

    /// Returns the buffer for push messages to a session, see [CurrentRequest#pushBuffer].
    public Replies pushBuffer(Session session) {
        return currentRequest.pushBuffer(session);
    }

    /// Formats a session as one line of CLIENT LIST.
    public String describe(Session session) {
        return clientListFormatter.of(session);
    }

    public Environment environment() {
        return environment;
    }

    public Keyspaces keyspaces() {
        return keyspaces;
    }

    public Sessions sessions() {
        return sessions;
    }

    public Statistics statistics() {
        return statistics;
    }

    public CommandStatistics commandStatistics() {
        return commandStatistics;
    }

    public Propagation propagation() {
        return propagation;
    }

    public Watches<Session> watches() {
        return watches;
    }

    /// Returns the content of INFO. Components add their own sections and fields.
    public InfoSections info() {
        return info;
    }

    /// Returns the DEBUG subcommands that other components implement.
    public DebugHooks debugHooks() {
        return debugHooks;
    }

    public Log log() {
        return environment.log();
    }

    public long startedMillis() {
        return startedMillis;
    }

    /// Reads the clock and returns the time. All requests served until the next reading see this
    /// time.
    public long now() {
        long now = clock.refresh();
        keyspaces.now(now);
        return now;
    }

    /// Returns the last clock reading, as Unix time in milliseconds.
    public long nowMillis() {
        return clock.nowMillis();
    }

    public TurnClock clock() {
        return clock;
    }

    /// DEBUG PAUSE-CRON: suspends the periodic tasks while time keeps advancing.
    public void pauseCron(boolean enabled) {
        cronPaused = enabled;
    }

    /// Handles a new connection, which may be rejected immediately.
    public void onAccepted(Link link) {
        connections.onAccepted(link);
    }

    /// Cleans up after a session whose connection has closed.
    public void onClosed(Session session) {
        connections.onClosed(session);
    }

    /// Closes a session other than the one being served; see [Sessions#closeAsap].
    ///
    /// @param now true to discard pending output
    public void close(Session session, boolean now) {
        connections.close(session, now);
    }

    /// Ends an event loop turn: runs the work that is due and sends all pending output.
    public void flush() {
        currentRequest.end(); // retains no reference to a disconnected client
        if (conditions.isSet(Condition.BUSY) || conditions.isSet(Condition.LOADING)) {
            turnCompletion.endTurn();
            return;
        }
        long startNanos = observer.startTimer();
        activeExpiry.runFastCycle();
        observer.stopTimer("expire-cycle", startNanos);
        eviction.onTurn();
        statistics.cycles++;
        blockedClients.processTimeouts(clock.nowMillis());
        blockedClients.serveReady(runner());
        resumeUnblocked();
        turnCompletion.endTurn();
        clientEviction.evict(client -> close(client, true));
    }

    /// Suspends output while changes are being written to disk. Commands keep running, but nothing
    /// is sent to clients or replicas until the write completes; the next [#flush] then sends it.
    public void setOutputSuspended(boolean enabled) {
        turnCompletion.setOutputSuspended(enabled);
    }

    /// Serves the clients that have been unblocked. Part of [#flush].
    public void resumeUnblocked() {
        blockedClients.resumeUnblocked(runner());
    }

    /// Passes a large reply buffer to the link between two requests, so that the next replies go to
    /// a buffer that fits in the CPU cache. The data is still sent at the end of the turn. Sessions
    /// with an output limit keep their replies in one buffer, so that it can be measured.
    public void flushEarly(Session session) {
        turnCompletion.flushEarly(session);
    }

    /// Runs the periodic tasks. Called every 100 ms.
    public void cron() {
        long nowMillis = now();
        if (cronPaused) return;
        if (conditions.isSet(Condition.BUSY)) {
            long startNanos = observer.startTimer();
            for (var component : components) component.tickWhileBusy();
            observer.stopTimer("while-blocked-cron", startNanos);
            return;
        }
        statistics.sample(nowMillis);
        if (conditions.isSet(Condition.LOADING)) {
            long startNanos = observer.startTimer();
            for (var component : components) component.tickWhileLoading(nowMillis);
            observer.stopTimer("while-blocked-cron", startNanos);
            return;
        }
        if (pause.isActive() && pause.update(nowMillis)) blockedClients.releasePaused();
        updateExpiryMode();
        blockedClients.processTimeouts(nowMillis);
        limits.cron(nowMillis);
        memory.cron();
        replyPeaks.cron(nowMillis);
        keyspaces.rehash(REHASH_BUCKETS_PER_TICK);
        long startNanos = observer.startTimer();
        activeExpiry.runSlowCycle();
        if (conditions.isSet(Condition.REPLICA) && !pause.isActive())
            activeExpiry.expireReplicaKeys();
        observer.stopTimer("expire-cycle", startNanos);
        eviction.tick();
        for (var component : components) component.tick(nowMillis);
    }

    /// Returns whether the node is idle, so that calling [#cron] once a second is enough until
    /// something happens: there are no clients, no keys that can expire, and no active components.
    public boolean isIdle() {
        if (pause.isActive() || cronPaused || conditions.isSet(Condition.BUSY)) return false;
        for (var session : sessions.all()) {
            if (!session.isReplica() && !session.isMaster()) return false;
        }
        for (var db : keyspaces.all()) {
            if (db.expiringKeyCount() > 0 || db.expiringHashCount() > 0 || db.isRehashing())
                return false;
        }
        for (int i = 0; i < components.size(); i++) if (!components.get(i).isIdle()) return false;
        return true;
    }

    /// Accounts for ticks that were skipped while the node was idle, the last of which is now.
    public void recordIdleTicks(int ticks) {
        statistics.recordIdleTicks(ticks, clock.nowMillis());
    }

    /// Updates the expiry mode. During a pause and on a replica, expired keys are hidden instead of
    /// deleted.
    public void updateExpiryMode() {
        boolean hideExpired = pause.isActive() || conditions.isSet(Condition.REPLICA);
        var mode = hideExpired ? ExpiryMode.HIDE : ExpiryMode.REMOVE;
        if (keyspaces.expiry() != ExpiryMode.IGNORE) keyspaces.expiry(mode);
    }
}
