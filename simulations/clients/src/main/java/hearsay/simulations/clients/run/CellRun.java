package hearsay.simulations.clients.run;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.driver.Session;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.judge.Evidence;
import hearsay.simulations.clients.judge.Judge;
import hearsay.simulations.clients.load.Load;
import hearsay.simulations.clients.load.Loads;
import hearsay.simulations.clients.load.Namespace;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.clients.servers.SituationSchedule;
import hearsay.simulations.clients.situation.TimedFault;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client's part in a [SituationRun]: its session, its load, and the decision that it is over.
final class CellRun implements AutoCloseable {

    private static final long WARM_UP_TICK_MILLIS = 50;
    private static final long RETRY_MILLIS = 250;

    /// The most that one tick counts towards the watch, so that a stall of the machine is not held
    /// against the client.
    private static final long MAX_TICK_MILLIS = 500;

    private static final int MAX_CONNECT_ATTEMPTS = 3;
    private static final int MAX_WARM_UP_ERRORS = 20;

    /// A library that shuffles six seeds avoids the bad one this often in fewer than 1 of 1000
    /// runs.
    private static final int SHUFFLED_STARTS = 40;

    /// A start that takes this long has waited for a seed, even on a busy machine.
    private static final long SLOW_START_MILLIS = 20_000;

    private static final long PING_INTERVAL_MILLIS = 2_000;

    /// Libraries time out after 2 s and more, so a driver that stalls this long has faults of its
    /// own.
    private static final long MAX_PING_MILLIS = 2_000;

    private final Cell cell;
    private final Namespace names;
    private final SituationGroup group;
    private final Limits limits;
    private @Nullable Session session;
    private @Nullable Load load;
    private String version = "";

    /// The history of the first session, if a client that starts late has replaced it.
    private List<Call> earlierCalls = List.of();

    /// The verdict, once something other than the judge has decided it.
    private @Nullable Judgement exclusion;

    private long hitAt = Long.MAX_VALUE;
    private long lastTickAt;
    private long lastPingAt;
    private long watchedMillis;
    private boolean isSettled;
    private boolean isDriverHung;

    /// Whether a fault on the servers had no effect, which another run would not change.
    private boolean isFaultIdle;

    CellRun(Cell cell, Namespace names, SituationGroup group, Limits limits) {
        this.cell = cell;
        this.names = names;
        this.group = group;
        this.limits = limits;
    }

    Namespace names() {
        return names;
    }

    boolean isExcluded() {
        return exclusion != null;
    }

    /// Starts the driver, and waits until its client works or is excluded.
    void start(int master) throws IOException, InterruptedException {
        Topology.Kind topology = cell.situation().topology().kind();
        Optional<String> breakage = cell.client().findBreakage(topology);
        if (breakage.isPresent()) {
            exclude("in earlier situations, " + breakage.get());
            return;
        }
        session = cell.client().openSession();
        connect();
        if (!isExcluded()) warmUp(master);
        if (exclusion == null) cell.client().onStarted();
        else if (exclusion.verdict() == CellVerdict.NOT_MEASURED)
            cell.client().onStartFailed(topology, exclusion.reason());
    }

    private void connect() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Call call = session().call(connectOrder(group.seeds()), limits.start());
            if (checkDriver()) return;
            if (call.succeeded()) {
                version = call.answerText();
                load = Loads.create(cell.workload(), session(), names, group);
                return;
            }
            if (!call.isAnswered() || attempt == MAX_CONNECT_ATTEMPTS) {
                exclude(
                        call.isAnswered()
                                ? "connect failed before the fault: " + call.answerText()
                                : "the driver did not answer connect within "
                                        + Quantities.of(limits.start()));
                return;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private Order connectOrder(List<Integer> seeds) {
        Topology.Kind topology = cell.situation().topology().kind();
        var fields =
                new JsonObject()
                        .put("topology", Keywords.of(topology))
                        .put("nodes", addresses(seeds))
                        .put("master", SituationGroup.MASTER_NAME)
                        .put("username", names.user())
                        .put("password", names.password())
                        .put("database", cell.workload().database())
                        .put("tuned", cell.client().settings() == Settings.TUNED)
                        .put("queue", names.name("jobs"));
        cell.variant().ifPresent(variant -> fields.put("variant", variant));
        if (topology == Topology.Kind.MANAGED)
            fields.put(
                    "members",
                    addresses(group.dataNodes().stream().map(group::clientPort).toList()));
        group.primaryName()
                .ifPresent(name ->
                        fields.put("nodes", List.of(address(name.host(), name.port())))
                                .put("addressFile", name.addressFile().toString()));
        return Order.of(Order.Op.CONNECT, fields);
    }

    private static List<JsonObject> addresses(List<Integer> ports) {
        return ports.stream().map(port -> address(SituationGroup.HOST, port)).toList();
    }

    private static JsonObject address(String host, int port) {
        return new JsonObject().put("host", host).put("port", port);
    }

    /// The gate: a client that does not work now would later look as if it had not recovered.
    private void warmUp(int master) throws IOException, InterruptedException {
        long since = System.currentTimeMillis();
        while (!checkDriver() && !load().worksSince(since)) {
            List<Call> failed =
                    session().calls().stream()
                            .filter(call -> call.isAnswered() && !call.succeeded())
                            .toList();
            boolean hasEnded =
                    failed.stream()
                            .anyMatch(
                                    call -> call.is(Order.Op.SUBSCRIBE) || call.is(Order.Op.WORK));
            if (hasEnded
                    || failed.size() >= MAX_WARM_UP_ERRORS
                    || System.currentTimeMillis() - since > limits.start().toMillis()) {
                exclude(
                        "the client did not work before the fault: "
                                + (failed.isEmpty()
                                        ? "no result in " + Quantities.of(limits.start())
                                        : failed.getLast().answerText()));
                return;
            }
            load().tick(Load.Phase.WARM_UP, master);
            Thread.sleep(failed.isEmpty() ? WARM_UP_TICK_MILLIS : RETRY_MILLIS);
        }
    }

    /// Checks again that the client works, after the wait for the others, and drains its load.
    void prepareForFaults(int master) throws IOException, InterruptedException {
        if (isExcluded()) return;
        if (cell.workload().startsLate()) {
            replaceSession();
            return;
        }
        warmUp(master);
        long deadline = System.currentTimeMillis() + limits.start().toMillis();
        while (!checkDriver() && !load().isDrained()) {
            if (System.currentTimeMillis() > deadline)
                exclude("the client did not finish its work before the fault");
            load().tick(Load.Phase.DRAIN, master);
            Thread.sleep(RETRY_MILLIS);
        }
    }

    /// The ping waits for the new process, so that its start does not count as time to recover.
    private void replaceSession() throws IOException, InterruptedException {
        earlierCalls = session().calls();
        session().close();
        session = cell.client().openSession();
        load = null;
        boolean isAnswered =
                session.call(Order.of(Order.Op.PING, new JsonObject()), limits.start())
                        .isAnswered();
        if (!checkDriver() && !isAnswered) exclude("the driver did not answer ping");
    }

    /// Advances the load, and returns whether the cell is over.
    ///
    /// @param miss the reason why the faults have not hit this client yet
    boolean tick(SituationSchedule schedule, Optional<String> miss) throws IOException {
        boolean isHit = miss.isEmpty();
        if (checkDriver()) return true;
        ping();
        if (!schedule.isReady()) {
            if (load != null) load.tick(Load.Phase.FAULT, schedule.master());
            return false;
        }
        long now = System.currentTimeMillis();
        if (isHit) hitAt = Math.min(hitAt, now);
        if (load == null) connectLate();
        boolean hasLasted = now - schedule.startedAt() >= cell.situation().lasts().toMillis();
        if (load != null && hasLasted) {
            isSettled = isHit && load.worksSince(Math.max(hitAt, schedule.readyAt()));
            if (isSettled || load.hasGivenUp()) return true;
        }
        watchedMillis += Math.min(MAX_TICK_MILLIS, now - Math.max(lastTickAt, schedule.readyAt()));
        lastTickAt = now;
        if (watchedMillis >= limits.watch().toMillis() && hasLasted) {
            isDriverHung =
                    pingsSince(schedule.startedAt()).stream()
                            .anyMatch(ping ->
                                    !ping.isAnswered()
                                            && now - ping.sentAt() > limits.watch().toMillis() / 4);
            isFaultIdle =
                    !isHit && cell.situation().faults().stream().noneMatch(TimedFault::isPerClient);
            if (!isHit) exclude(miss.orElseThrow());
            else if (isDriverHung)
                exclude(
                        "the driver hangs: it does not answer ping. If it cannot while a call runs, set blocking = true in its manifest");
            return true;
        }
        if (load != null) load.tick(Load.Phase.RECOVERY, schedule.master());
        return false;
    }

    /// Creates the client as an application would that is restarted until it comes up. Luck is
    /// taken out for a library that shuffles its seeds: it is restarted many times, and is spared
    /// the bad seed after a failure.
    private void connectLate() {
        List<Call> connects = session().calls(Order.Op.CONNECT);
        if (!connects.stream().allMatch(Call::isAnswered)) return;
        boolean shuffles = shufflesSeeds();
        if (connects.isEmpty()) {
            session().send(connectOrder(group.seeds()));
        } else if (!connects.getLast().succeeded()) {
            session().send(connectOrder(shuffles ? group.responsiveSeeds() : group.seeds()));
        } else if (shuffles
                && connects.size() < SHUFFLED_STARTS
                && connects.stream().allMatch(CellRun::wasSmooth)) {
            watchedMillis = 0;
            session().send(connectOrder(group.seeds()));
        } else {
            load = Loads.create(cell.workload(), session(), names, group);
        }
    }

    private static boolean wasSmooth(Call connect) {
        return connect.succeeded() && connect.answeredAt() - connect.sentAt() < SLOW_START_MILLIS;
    }

    /// Returns the time from which recovery counts. Of several starts, only the slowest counts.
    private long readyAt(SituationSchedule schedule) {
        List<Call> starts =
                session().calls(Order.Op.CONNECT).stream()
                        .filter(call -> call.sentAt() >= schedule.readyAt())
                        .toList();
        if (!shufflesSeeds() || starts.size() < 2) return schedule.readyAt();
        List<Call> smooth = starts.stream().takeWhile(CellRun::wasSmooth).toList();
        if (smooth.size() < starts.size()) return starts.get(smooth.size()).sentAt();
        return starts.getLast().answeredAt()
                - starts.stream()
                        .mapToLong(call -> call.answeredAt() - call.sentAt())
                        .max()
                        .orElse(0);
    }

    private boolean shufflesSeeds() {
        return cell.client().manifest().shufflesSeeds()
                && cell.situation().topology().kind() == Topology.Kind.CLUSTER;
    }

    /// Pings show a driver that hangs, or that the machine or another session stalls.
    private void ping() {
        long now = System.currentTimeMillis();
        if (cell.client().manifest().isBlocking() || now - lastPingAt < PING_INTERVAL_MILLIS)
            return;
        lastPingAt = now;
        session().send(Order.of(Order.Op.PING, new JsonObject()));
    }

    private void excludeIfStalled(long since, long now) {
        for (Call ping : pingsSince(since)) {
            long millis = Math.min(now, ping.answeredAt()) - ping.sentAt();
            if (millis > MAX_PING_MILLIS)
                exclude(
                        "the driver took %s ms to answer ping; the machine may be overloaded. If it cannot answer while a call runs, set blocking = true in its manifest"
                                .formatted(millis));
        }
    }

    private List<Call> pingsSince(long time) {
        return session().calls(Order.Op.PING).stream()
                .filter(call -> call.sentAt() >= time)
                .toList();
    }

    /// Excludes the cell if the driver has failed or declined an order, and returns whether it is
    /// excluded.
    private boolean checkDriver() {
        if (isExcluded()) return true;
        session().failure().ifPresent(this::exclude);
        for (Call call : session().calls())
            if (call.isUnsupported() && !call.is(Order.Op.PING))
                exclusion =
                        Judgement.notSupported(
                                Keywords.of(call.order().op()) + ": " + call.answerText());
        return isExcluded();
    }

    /// Returns whether the driver has worked before and has not failed, so that a cell without a
    /// verdict may get one in another run. A shared driver may have failed in another session.
    boolean mayRunAgain() {
        return session != null
                && (session.failure().isEmpty() || cell.client().manifest().isShared())
                && !isDriverHung
                && !isFaultIdle
                && cell.client().hasStarted();
    }

    void exclude(String reason) {
        if (exclusion == null) exclusion = Judgement.notMeasured(reason);
    }

    /// Returns the calls so far. They must be read before the log, which then has all that they
    /// caused.
    List<Call> calls() {
        return session == null
                ? List.of()
                : Stream.concat(earlierCalls.stream(), session.calls().stream()).toList();
    }

    /// @param schedule null if no fault has been injected
    /// @param log this client's commands
    CellResult finish(
            @Nullable SituationSchedule schedule, List<Call> calls, List<LoggedCommand> log) {
        String output = session == null ? "" : session.errorOutput();
        long now = System.currentTimeMillis();
        if (schedule == null)
            return new CellResult(
                    cell,
                    Objects.requireNonNull(exclusion),
                    version,
                    now,
                    List.of(),
                    calls,
                    log,
                    output);
        if (session != null) excludeIfStalled(schedule.startedAt(), now);
        Judgement judgement = exclusion;
        if (judgement == null) {
            var evidence =
                    new Evidence(
                            cell.situation(),
                            cell.workload(),
                            names.user(),
                            calls,
                            load == null ? List.of() : load.items(),
                            log,
                            schedule.startedAt(),
                            readyAt(schedule),
                            now,
                            isSettled,
                            schedule.formerMaster(),
                            schedule.outages(),
                            schedule.refusedConnections());
            judgement = Judge.judge(evidence, cell.client().manifest(), cell.client().settings());
        }
        return new CellResult(
                cell,
                judgement,
                version,
                schedule.startedAt(),
                schedule.marks(),
                calls,
                log,
                output);
    }

    private Session session() {
        return Objects.requireNonNull(session);
    }

    private Load load() {
        return Objects.requireNonNull(load);
    }

    @Override
    public void close() {
        if (session != null) session.close();
    }
}
