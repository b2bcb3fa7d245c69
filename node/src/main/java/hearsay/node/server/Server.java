package hearsay.node.server;

import hearsay.node.blocking.AwaitedKeys;
import hearsay.node.config.Settings;
import hearsay.node.info.InfoSections;
import hearsay.node.keyspace.ActiveExpiry;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Keyspaces.Expiry;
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

/// The kernel of one Redis: databases, sessions, limits, and one turn of the event loop.
///
/// It belongs to one thread, like Redis, and its guarantees come from that. It knows no command,
/// and nothing of replication, subscriptions or the cluster: they are [parts][Part], which know it.
///
/// ```
///   bytes  →  requests are run, one session after the other        [RequestRunner]
///          →  keys expire and are evicted, waits end               [#flush]
///          →  the parts write what must be on disk first           [TurnPart#endTurn]
///          →  all replies are sent, and what the parts have to say [TurnPart.Sending]
/// ```
public final class Server {

    /// Buckets that the cron moves when a keyspace's table grows or shrinks: about 1 ms of work.
    private static final int REHASHED_BUCKETS = 5_000;

    private final Environment environment;
    private final Settings settings;
    private final Optional<String> configFile;
    private final String runId;
    private final List<Part> parts = new ArrayList<>();
    private final TurnClock clock;
    private final Sessions sessions = new Sessions();
    private final Serving serving = new Serving(sessions, parts);
    private final Statistics statistics = new Statistics();
    private final CommandStatistics commandStatistics = new CommandStatistics();
    private final Propagation propagation = new Propagation();
    private final Watches<Session> watches = new Watches<>();
    private final AwaitedKeys<Session> awaitedKeys = new AwaitedKeys<>();
    private final Conditions conditions = new Conditions();
    private final Pause pause = new Pause(conditions);
    private final InfoSections info = new InfoSections();
    private final DebugHooks debugHooks = new DebugHooks();
    private final LazyFreeing lazyFreeing;
    private final Changes changes;
    private final Keyspaces keyspaces;
    private final ActiveExpiry activeExpiry;
    private final Observation observation;
    private final LargeCommands largeCommands;
    private final Waiting waiting;
    private final MemoryUse memory;
    private final SessionText sessionText;
    private final Logins logins;
    private final Limits limits;
    private final ReplyPeaks replyPeaks = new ReplyPeaks(sessions);
    private final LongPipelines longPipelines = new LongPipelines();
    private final Connections connections;
    private final Delivery delivery;
    private final Eviction eviction;
    private final ClientEviction clientEviction;
    private final long startedMillis;
    private boolean cronPaused;
    private @Nullable RequestRunner runner;

    /// @param configFile the absolute path of the file that the settings come from, if they do
    public Server(Environment environment, Settings settings, Optional<String> configFile) {
        this.environment = environment;
        this.settings = settings;
        this.configFile = configFile;
        var random = environment.random();
        boolean cluster = settings.cluster().enabled();
        conditions.set(Condition.CLUSTER, cluster);
        lazyFreeing = new LazyFreeing(settings);
        clock = new TurnClock(environment);
        observation = new Observation(settings, clock, environment.nanoTime(), serving);
        largeCommands = new LargeCommands(settings, clock);
        changes =
                new Changes(settings, watches, awaitedKeys, lazyFreeing, propagation, observation);
        int databases = cluster ? 1 : settings.server().databases();
        keyspaces = new Keyspaces(databases, cluster, random, changes);
        var id = new byte[20];
        random.nextBytes(id);
        runId = HexFormat.of().formatHex(id);
        startedMillis = clock.nowMillis();
        keyspaces.now(startedMillis);
        waiting =
                new Waiting(
                        awaitedKeys,
                        keyspaces,
                        sessions,
                        statistics,
                        commandStatistics,
                        observation);
        memory = new MemoryUse(keyspaces, sessions, watches, propagation);
        sessionText =
                new SessionText(
                        settings.server().version(), clock, serving, memory, replyPeaks, watches);
        logins =
                new Logins(
                        settings,
                        sessions,
                        clock,
                        sessionText,
                        info,
                        environment.log(),
                        environment.disk());
        eviction =
                new Eviction(
                        environment, settings, keyspaces, memory, conditions, pause, observation);
        limits =
                new Limits(
                        settings,
                        sessions,
                        statistics,
                        clock,
                        sessionText,
                        logins,
                        environment.log(),
                        eviction.clientsMax(),
                        environment.machine().openFiles());
        connections =
                new Connections(
                        settings,
                        clock,
                        sessions,
                        statistics,
                        watches,
                        observation,
                        waiting,
                        memory,
                        limits,
                        logins,
                        parts);
        var output =
                new Output(
                        sessions,
                        connections,
                        limits,
                        memory,
                        statistics,
                        sessionText,
                        environment.log());
        delivery = new Delivery(output);
        clientEviction = new ClientEviction(settings, sessions, memory, sessionText, environment);
        activeExpiry = new ActiveExpiry(keyspaces, environment.nanoTime());
        settings.follow(
                List.of("active-expire-effort"),
                all -> activeExpiry.effort(all.server().activeExpireEffort()));
        sessions.limitBuffers(eviction::hasRoomFor);
        commandStatistics.follow(settings);
        memory.started();
    }

    /// From now on this part is told what happens, after those that were added before it.
    public void add(Part part) {
        parts.add(part);
        if (part instanceof TurnPart turns) delivery.add(turns);
    }

    /// What runs requests. Said once, when all parts are there: the dispatcher knows the commands,
    /// the commands know the parts, and the parts know this server.
    public void runWith(RequestRunner newRunner) {
        runner = newRunner;
    }

    /// Runs requests; there are none before [#runWith].
    public RequestRunner runner() {
        if (runner == null) throw new IllegalStateException("there is no runner of requests yet");
        return runner;
    }

    /// Whether a part has something under way that must not end with the process.
    public boolean isBusy() {
        for (var part : parts) if (part.isBusy()) return true;
        return false;
    }

    /// The process ends as soon as no part is busy.
    void hurry() {
        for (var part : parts) part.hurry();
    }

    public ActiveExpiry activeExpiry() {
        return activeExpiry;
    }

    /// What follows from a change of a key, and which parts hear of it.
    public Changes changes() {
        return changes;
    }

    public Settings settings() {
        return settings;
    }

    /// What CONFIG REWRITE writes.
    public Optional<String> configFile() {
        return configFile;
    }

    /// 40 hexadecimal digits that no other run of a server has.
    public String runId() {
        return runId;
    }

    public boolean isClusterEnabled() {
        return conditions.hold(Condition.CLUSTER);
    }

    /// What keeps this node from serving everything, at the moment.
    public Conditions conditions() {
        return conditions;
    }

    public Limits limits() {
        return limits;
    }

    /// Which user each client is, and all users.
    public Logins logins() {
        return logins;
    }

    /// The most that was waiting to be sent to each client lately.
    public ReplyPeaks replyPeaks() {
        return replyPeaks;
    }

    /// What this node uses memory for.
    public MemoryUse memory() {
        return memory;
    }

    /// What is freed later.
    public LazyFreeing lazyFreeing() {
        return lazyFreeing;
    }

    /// Ends sessions when clients hold too much.
    public ClientEviction clientEviction() {
        return clientEviction;
    }

    /// Keeps memory below its limits.
    public Eviction eviction() {
        return eviction;
    }

    /// What is seen of this node from outside: slow commands, latency, every command.
    public Observation observation() {
        return observation;
    }

    public LargeCommands largeCommands() {
        return largeCommands;
    }

    /// Sessions that wait for something.
    public Waiting waiting() {
        return waiting;
    }

    /// Clients of which the rest is served in the next turn.
    public LongPipelines longPipelines() {
        return longPipelines;
    }

    /// Which keys they wait for. A value that has got more for clients that wait, without being
    /// new, is told here with [AwaitedKeys#added].
    public AwaitedKeys<Session> awaitedKeys() {
        return awaitedKeys;
    }

    public Pause pause() {
        return pause;
    }

    /// Makes clients wait until `endMillis`, see [Pause].
    public void pause(Pause.Purpose purpose, Pause.Scope scope, long endMillis) {
        if (pause.begin(purpose, scope, endMillis, clock.nowMillis())) waiting.releasePaused();
        adjustExpiry();
    }

    public void unpause(Pause.Purpose purpose) {
        if (pause.end(purpose, clock.nowMillis())) waiting.releasePaused();
        adjustExpiry();
    }

    /// The session's transaction is over, in whatever way, and so is its watching.
    public void forgetTransaction(Session session) {
        session.transaction(null);
        session.touchedWatch(false);
        watches.removeAll(session);
    }

    /// RESET: a session as it was when it came, but for the names of its library. Its transaction
    /// is another matter.
    public void resetSession(Session session) {
        connections.reset(session);
    }

    /// Whose request is being served, and what clients are told meanwhile.
    public Serving serving() {
        return serving;
    }

    /// Where something goes that a session has not asked for: see [Serving#pushes].
    public Replies pushes(Session session) {
        return serving.pushes(session);
    }

    /// A session as CLIENT LIST shows it: one line of fields.
    public String describe(Session session) {
        return sessionText.of(session);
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

    /// What INFO answers. Parts that come later add sections and numbers.
    public InfoSections info() {
        return info;
    }

    /// What DEBUG can do with the help of others.
    public DebugHooks debugHooks() {
        return debugHooks;
    }

    public Log log() {
        return environment.log();
    }

    public long startedMillis() {
        return startedMillis;
    }

    /// Looks at the clock. What is served until the next look happens at one moment.
    public long now() {
        long now = clock.look();
        keyspaces.now(now);
        return now;
    }

    /// The moment of the last look at the clock, Unix time in milliseconds.
    public long nowMillis() {
        return clock.nowMillis();
    }

    public TurnClock clock() {
        return clock;
    }

    /// DEBUG PAUSE-CRON: time passes, and nothing is done about it.
    public void pauseCron(boolean yes) {
        cronPaused = yes;
    }

    /// A client has come. It may be turned away at once.
    public void accepted(Link link) {
        connections.accepted(link);
    }

    /// The link of a session has ended.
    public void closed(Session session) {
        connections.closed(session);
    }

    /// Ends a session that is not the one being served: see [Sessions#cutOff].
    ///
    /// @param now do not even send what is already written
    public void close(Session session, boolean now) {
        connections.close(session, now);
    }

    /// Ends a turn of the loop: does what has come due, and sends everything that was written.
    public void flush() {
        serving.end(); // of a client that is gone nothing is kept
        if (conditions.hold(Condition.BUSY) || conditions.hold(Condition.LOADING)) {
            delivery.endTurn();
            return;
        }
        long began = observation.began();
        activeExpiry.fast();
        observation.ended("expire-cycle", began);
        eviction.turn();
        statistics.cycles++;
        waiting.expire(clock.nowMillis());
        waiting.serveReady(runner());
        resumeReleased();
        delivery.endTurn();
        clientEviction.evict(client -> close(client, true));
    }

    /// What was done is on its way to the disk: commands go on being run, but no client or replica
    /// hears of anything before it is there. Then the next [#flush] goes on.
    public void holdBack(boolean yes) {
        delivery.holdBack(yes);
    }

    /// Serves the clients whose waiting has ended. Part of [#flush].
    public void resumeReleased() {
        waiting.resumeReleased(runner());
    }

    /// Hands replies on that have become many, between two requests: what is to be said next finds
    /// a buffer that is not too large for the processor's cache. They are sent with all others. Of
    /// whom is limited in what may wait for it, all is kept together to be measured.
    public void handOn(Session session) {
        delivery.handOn(session);
    }

    /// Every 100 ms.
    public void cron() {
        long nowMillis = now();
        if (cronPaused) return;
        if (conditions.hold(Condition.BUSY)) {
            long began = observation.began();
            for (var part : parts) part.tickWhileBusy();
            observation.ended("while-blocked-cron", began);
            return;
        }
        statistics.sample(nowMillis);
        if (conditions.hold(Condition.LOADING)) {
            long began = observation.began();
            for (var part : parts) part.tickWhileLoading(nowMillis);
            observation.ended("while-blocked-cron", began);
            return;
        }
        if (pause.isActive() && pause.update(nowMillis)) waiting.releasePaused();
        adjustExpiry();
        waiting.expire(nowMillis);
        limits.cron(nowMillis);
        memory.cron();
        replyPeaks.cron(nowMillis);
        keyspaces.rehash(REHASHED_BUCKETS);
        long began = observation.began();
        activeExpiry.slow();
        if (conditions.hold(Condition.REPLICA) && !pause.isActive()) activeExpiry.onReplica();
        observation.ended("expire-cycle", began);
        eviction.tick();
        for (var part : parts) part.tick(nowMillis);
    }

    /// Whether nothing would be missed if [#cron] were called only once a second until something
    /// happens: there is no client, no key whose time can be over, and no part that is busy.
    public boolean isAtRest() {
        if (pause.isActive() || cronPaused || conditions.hold(Condition.BUSY)) return false;
        for (var session : sessions.all()) {
            if (!session.isReplica() && !session.isMaster()) return false;
        }
        for (var db : keyspaces.all()) {
            if (db.expiringKeys() > 0 || db.expiringHashes() > 0 || db.isRehashing()) return false;
        }
        for (int i = 0; i < parts.size(); i++) if (!parts.get(i).isAtRest()) return false;
        return true;
    }

    /// Ticks came at which nothing was done, since the node was at rest; the last of them now.
    public void rested(int ticks) {
        statistics.rested(ticks, clock.nowMillis());
    }

    /// While clients are paused nothing may change by itself either, and on a replica nothing ever
    /// does.
    public void adjustExpiry() {
        boolean hides = pause.isActive() || conditions.hold(Condition.REPLICA);
        var wanted = hides ? Expiry.HIDE : Expiry.REMOVE;
        if (keyspaces.expiry() != Expiry.IGNORE) keyspaces.expiry(wanted);
    }
}
