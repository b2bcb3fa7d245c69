package hearsay.simulations.simulator.world;

import hearsay.node.parts.NodeComponents;
import hearsay.node.script.ScriptRunner;
import hearsay.node.server.CommandCosts;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.Shutdown;
import hearsay.node.server.TurnComponent;
import hearsay.simulations.simulator.world.network.TimedLoop;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;

/// Charges the work of one process to its [TimedLoop], at the prices of a [CapacityPlan].
///
/// The requests of Sentinels, replicas and operators wait like any other, but are free unless their
/// command has a duration. The capacity is that for the application's requests, which may cost far
/// more than these.
///
/// Declared writes are an even flow that takes its share of the time first. All other work is
/// slower by that share.
final class SimulatedCpu implements CommandCosts, TimedLoop.Owner, TurnComponent.Batching {

    static final String ACCEPTS_DIRECTIVE = "max-new-connections-per-cycle";

    /// Redis 7.2's `MAX_ACCEPTS_PER_CALL`, which later versions have made a directive.
    private static final int MAX_ACCEPTS = 1000;

    /// Linux's default `somaxconn`, which caps `tcp-backlog`.
    private static final int MAX_TCP_BACKLOG = 4096;

    /// The commands that a replication stream has even without an application.
    private static final Set<String> STREAM_UPKEEP =
            Set.of("ping", "select", "replconf", "publish");

    /// The commands that libraries send on a new connection.
    private static final Set<String> HANDSHAKE =
            Set.of("hello", "auth", "client|setinfo", "info", "cluster|slots");

    private static final long CRON_NANOS = 100_000_000;

    /// The order of magnitude of a `write` to a socket.
    private static final long WRITE_NANOS = 10_000;

    /// The share that declared writes always leave, so that the run of a swamped node ends.
    private static final double MIN_SPARE_SHARE = 0.01;

    private final String name;
    private final DoubleSupplier declaredWriteRate;
    private final CapacityPlan plan;
    private final Server server;
    private final Shutdown shutdown;
    private final ScriptRunner scripts;
    private final EventQueue eventQueue;
    private final CostLedger ledger;
    private final RefusalLog refusals;
    private final Executor turn;
    private final TimedLoop loop;
    private final long requestNanos;

    /// The duration of the next command from an address; never iterated.
    private final Map<String, Duration> singleDurations = new HashMap<>();

    /// For each unfinished request of an application, the value of `spentNanos` at its end.
    private final ArrayDeque<Long> requestEnds = new ArrayDeque<>();

    private long spentNanos;
    private long servedCount;
    private long chargedCount;

    /// The sum of the durations that apply to the current request.
    private long durationNanos;

    /// The real requests that the current one stands for.
    private double requestWeight = 1;

    private boolean hasDuration;
    private boolean hasSingleDuration;

    /// Whether the current request has run a command.
    private boolean hasCalled;

    /// @param turn runs a task in a turn of the node
    SimulatedCpu(
            String name,
            CapacityPlan plan,
            DoubleSupplier declaredWriteRate,
            NodeComponents components,
            EventQueue eventQueue,
            CostLedger ledger,
            RefusalLog refusals,
            Executor turn) {
        this.name = name;
        this.plan = plan;
        this.declaredWriteRate = declaredWriteRate;
        server = components.server();
        shutdown = components.shutdown();
        scripts = components.scriptRunner();
        this.eventQueue = eventQueue;
        this.ledger = ledger;
        this.refusals = refusals;
        this.turn = turn;
        loop = new TimedLoop(eventQueue, this);
        requestNanos = Math.round(1e9 / plan.commands().orElse(Double.POSITIVE_INFINITY));
        ledger.declare(plan);
    }

    TimedLoop loop() {
        return loop;
    }

    NodeLoad load() {
        countServed();
        return new NodeLoad(
                servedCount,
                chargedCount,
                loop.unreadRequests() + requestEnds.size(),
                eventQueue.nanos() - loop.oldestArrivalNanos(),
                spentNanos - loop.remainingNanos(),
                loop.isAcceptQueueFull());
    }

    /// See [Host#isMissingTimers].
    boolean isMissingTimers() {
        return loop.roundNanos() > CRON_NANOS || scripts.isHeld();
    }

    /// See [Host#isSaturated].
    boolean isSaturated() {
        return loop.nanosSinceIdle() > CRON_NANOS || scripts.isHeld();
    }

    /// See [Host#declareDuration].
    void declareDuration(String clientAddress, Duration duration) {
        singleDurations.put(clientAddress, duration);
    }

    /// Adds to the duration of the current request.
    void addDuration(long nanos) {
        if (hasSingleDuration) return;
        hasDuration = true;
        durationNanos += nanos;
    }

    @Override
    public long onCall(Session session, String fullName) {
        if (session.isAof()) return 0;
        hasCalled = true;
        requestWeight = weightOf(session, fullName);
        if (!singleDurations.isEmpty()) {
            Duration single = singleDurations.remove(session.link().remoteAddress());
            if (single != null) {
                addDuration(single.toNanos());
                hasSingleDuration = true;
                return single.toNanos();
            }
        }
        int bar = fullName.indexOf('|');
        boolean usesContainer = bar >= 0 && !plan.durations().containsKey(fullName);
        return apply(plan.durations(), usesContainer ? fullName.substring(0, bar) : fullName);
    }

    @Override
    public long onScriptDone(String scriptName) {
        apply(plan.scripts(), scriptName.toLowerCase(Locale.ROOT));
        return durationNanos;
    }

    private double weightOf(Session session, String fullName) {
        LoadScale scale = ledger.scale();
        if (scale.factor() == 1) return 1;
        if (session.isReplicated()) return STREAM_UPKEEP.contains(fullName) ? 1 : scale.factor();
        return scale.weightsOf(session.link().remoteAddress()).of(fullName);
    }

    private long apply(Map<String, Duration> durations, String key) {
        Duration duration = durations.get(key);
        if (duration == null || ledger.isWaived()) return 0;
        ledger.recordUse(key);
        addDuration(Math.round(duration.toNanos() * requestWeight));
        return duration.toNanos();
    }

    @Override
    public void yieldAfter(long nanos, Runnable onEnd) {
        var _ =
                eventQueue.after(
                        loop.remainingNanos() + durationNanos,
                        () -> loop.runTimer(() -> turn.execute(onEnd)));
        durationNanos = nanos;
    }

    @Override
    public void onRequestDone(Session session) {
        // A postponed request is dispatched again, and counts then.
        boolean isDone = session.postponedRequest() == null;
        boolean isApplication = isDone && isApplication(session.link().remoteAddress());
        long spentBefore = spentNanos;
        boolean isLoad = isApplication || (isDone && endsReplicatedWrite(session));
        long nanos = Math.round(priceOf(session) * weightOf(session, session.lastCommand()));
        hasCalled = false;
        // A long command blocks the declared writes too, so it is not prolonged in proportion.

        long sharedNanos = hasDuration ? Math.min(durationNanos, CRON_NANOS) : nanos;
        if (hasDuration) spendDuration();
        else if (isLoad) spend(nanos);

        if (isLoad) spend(declaredNanosDuring(sharedNanos));
        if (!isApplication) return;
        if (spentNanos > spentBefore) chargedCount++;
        requestEnds.add(spentNanos);
        countServed();
    }

    /// The application's requests may be slow, but a handshake and a rejection are as fast as a
    /// GET. The time of a connection tells how fast that is.
    private long priceOf(Session session) {
        boolean isRejected = !hasCalled && session.transaction() == null;
        if (!isRejected && !HANDSHAKE.contains(session.lastCommand())) return requestNanos;
        return Math.min(requestNanos, plan.connectionNanos() / CapacityPlan.CONNECTION_REQUESTS);
    }

    /// A replicated transaction counts once, because it may stem from a single script.
    private boolean endsReplicatedWrite(Session session) {
        return session.isReplicated()
                && session.transaction() == null
                && !STREAM_UPKEEP.contains(session.lastCommand());
    }

    /// Returns the time of the declared writes that are served between so much other work.
    private long declaredNanosDuring(long nanos) {
        double spare = Math.max(MIN_SPARE_SHARE, 1 - plan.shareOf(declaredWriteRate.getAsDouble()));
        return Math.round(nanos / spare) - nanos;
    }

    private void spendDuration() {
        long fromNanos = eventQueue.nanos() + loop.remainingNanos();
        spend(durationNanos);
        refusals.onStall(fromNanos, eventQueue.nanos() + loop.remainingNanos());
        durationNanos = 0;
        hasDuration = false;
        hasSingleDuration = false;
    }

    private void spend(long nanos) {
        if (ledger.isWaived()) return;
        spentNanos += nanos;
        loop.spend(nanos);
        ledger.recordRound(loop.roundNanos());
    }

    private void countServed() {
        long passedNanos = spentNanos - loop.remainingNanos();
        for (; !requestEnds.isEmpty() && requestEnds.element() <= passedNanos; servedCount++)
            requestEnds.remove();
    }

    @Override
    public boolean isApplication(String address) {
        return ClientAddresses.isClientAddress(address);
    }

    @Override
    public int acceptsPerRound() {
        String value = server.settings().get(List.of(ACCEPTS_DIRECTIVE)).get(ACCEPTS_DIRECTIVE);
        return value == null ? MAX_ACCEPTS : Integer.parseInt(value);
    }

    @Override
    public int tcpBacklog() {
        return Math.min(MAX_TCP_BACKLOG, server.settings().network().tcpBacklog());
    }

    @Override
    public long writeNanos(String address) {
        return plan.hasCosts() ? Math.round(WRITE_NANOS * connectionWeight(address)) : 0;
    }

    @Override
    public double connectionWeight(String address) {
        return ledger.scale().weightsOf(address).connection();
    }

    /// The outbound stream of a node is that from its master.
    @Override
    public double byteWeight(String address, boolean isOutbound) {
        LoadScale scale = ledger.scale();
        if (isOutbound) return (double) scale.factor() * scale.readDivisor();
        if (!isApplication(address)) return 1;
        var weights = scale.weightsOf(address);
        return scale.readDivisor() * weights.request() / weights.connection();
    }

    @Override
    public void onAccepted(String address) {
        if (plan.connection().isEmpty() && !isApplication(address)) return;
        double weight = connectionWeight(address);
        long nanos = Math.round(weight * plan.connectionNanos());
        spend(nanos + declaredNanosDuring(nanos));
        if (weight > 1 && countRealClients() > server.settings().network().maxclients())
            ledger.recordHiddenRejection();
    }

    private double countRealClients() {
        return server.sessions().all().stream()
                .mapToDouble(session -> connectionWeight(session.link().remoteAddress()))
                .sum();
    }

    @Override
    public void onBacklogGrown(long requests) {
        // The default protects the simulator's memory, so it counts simulated requests.
        int factor = ledger.scale().factor();
        long limit = plan.queueLimit().orElse(CapacityPlan.DEFAULT_QUEUE_LIMIT * factor);
        if (requests * factor > limit)
            ledger.recordOverflow(new QueueOverflow(name, eventQueue.nanos(), limit));
    }

    /// Gives the node a turn, which ends with one write to the AOF for the whole round.
    @Override
    public void beforeSleep() {
        turn.execute(() -> {});
    }

    @Override
    public boolean shouldExtendTurn() {
        return loop.isInRound() && !shutdown.isInProgress();
    }

    /// Charges the commands that a busy script has called outside any request.
    @Override
    public void endTurn() {
        spendDuration();
    }
}
