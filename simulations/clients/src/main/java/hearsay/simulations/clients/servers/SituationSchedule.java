package hearsay.simulations.clients.servers;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.TimedFault;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.testbed.Target;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Passes the faults of one situation to the [Nemesis] when they are due, aimed at the audience,
/// and finds out when the servers are ready again.
///
/// A fault is in force, and a failover or a reshard complete, when [#advance] returns. Only a
/// rolling restart continues on another thread, because clients must keep calling during it.
public final class SituationSchedule {

    private static final long READY_TIMEOUT_MILLIS = 90_000;
    private static final long NEVER = Long.MAX_VALUE;

    /// A node's port in an address, or in the placeholder for its ID.
    private static final Pattern NODE_PORT =
            Pattern.compile("(?<=127\\.0\\.0\\.1:|id-of:)[0-9]{4}\\b");

    /// @param byClient the injections for each client of the audience, or one list for all
    private record Applied(TimedFault fault, long endsAt, List<List<Injection>> byClient) {
        List<Injection> injections() {
            return byClient.stream().flatMap(List::stream).toList();
        }
    }

    private final Situation situation;
    private final SituationGroup group;
    private final Readiness readiness;
    private final Nemesis nemesis;
    private final Audience audience;
    private final RandomGenerator rng = new SplittableRandom();
    private final ArrayDeque<TimedFault> pending;
    private final List<Applied> applied = new ArrayList<>();
    private final List<Applied> active = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final int firstMaster;
    private final long startedAt = System.currentTimeMillis();

    /// The time from which `at` counts. A slow injection moves it, so that the gaps are kept.
    private long origin = startedAt;

    private long lastChangeAt = startedAt;
    private long readyAt = NEVER;
    private int master;
    private @Nullable FutureTask<Injection> rollingRestart;

    /// Starts the situation's clock.
    ///
    /// @param firstMaster the master of the audience's slot before the faults
    public SituationSchedule(
            Situation situation, SituationGroup group, Audience audience, int firstMaster) {
        this.situation = situation;
        this.group = group;
        this.audience = audience;
        this.firstMaster = firstMaster;
        readiness = new Readiness(group);
        nemesis = new Nemesis(group.testbed());
        pending = new ArrayDeque<>(situation.faults());
        master = firstMaster;
    }

    /// Injects and ends the faults that are due. After the last, checks whether the servers are
    /// ready.
    public void advance() throws IOException, InterruptedException {
        if (isReady() || isRestarting()) return;
        for (Applied each : List.copyOf(active))
            if (each.endsAt() <= System.currentTimeMillis()) end(each);
        while (!pending.isEmpty()
                && origin + pending.getFirst().at().toMillis() <= System.currentTimeMillis()) {
            TimedFault fault = pending.removeFirst();
            inject(fault);
            origin = lastChangeAt - fault.at().toMillis();
            if (rollingRestart != null) return;
        }
        boolean isOver =
                pending.isEmpty() && active.stream().allMatch(each -> each.endsAt() == NEVER);
        if (!isOver && !situation.usesDns()) return;
        OptionalInt serving = readiness.servingMaster(audience.slot());
        if (serving.isPresent()) moveName(group.clientPort(serving.getAsInt()));
        if (!isOver) return;
        if (serving.isPresent() && acceptsClients(serving.getAsInt())) {
            master = serving.getAsInt();
            if (refusals().findAny().isPresent())
                mark(refusedConnections() + " connections were refused");
            mark("the servers are ready; the master is " + group.clientPort(master));
            readyAt = lastChangeAt;
        } else if (System.currentTimeMillis() - lastChangeAt > READY_TIMEOUT_MILLIS) {
            throw new IOException(
                    "the servers had no master %s s after the last fault"
                            .formatted(READY_TIMEOUT_MILLIS / 1000));
        }
    }

    private void moveName(int node) throws IOException {
        PrimaryName name = group.primaryName().orElse(null);
        if (name != null && name.pointTo(node))
            mark(
                    "%s now resolves to %s, which is node %s"
                            .formatted(name.host(), name.addressOf(node), node));
    }

    /// A managed primary or the proxy turns clients away until it has seen a restarted master.
    private boolean acceptsClients(int port) {
        try {
            if (!situation.hitsEveryClientForGood()) group.probeMillis(port);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Ends the faults that are still in force.
    public void heal() {
        cancel();
        List.copyOf(active).forEach(this::end);
    }

    /// Interrupts a rolling restart, if one is under way.
    public void cancel() {
        if (rollingRestart != null) rollingRestart.cancel(true);
    }

    public long startedAt() {
        return startedAt;
    }

    public boolean isReady() {
        return readyAt != NEVER;
    }

    /// Returns the time from which a client could work again, or [Long#MAX_VALUE].
    public long readyAt() {
        return readyAt;
    }

    /// Returns the master as of [#readyAt].
    public int master() {
        return master;
    }

    /// Returns the command log's port of the master that has been replaced, if there is one.
    public OptionalInt formerMaster() {
        return master == firstMaster
                ? OptionalInt.empty()
                : OptionalInt.of(group.clientPort(firstMaster));
    }

    /// Explains why the faults so far prove nothing about the client with this index in the
    /// audience; empty if they do. A client may rightly avoid a client fault that all share.
    public Optional<String> findMiss(int client) {
        for (Applied each : applied) {
            boolean isPerClient = each.fault().isPerClient();
            if (each.fault().isClientFault() && !isPerClient) continue;
            List<Injection> own = each.byClient().get(isPerClient ? client : 0);
            if (own.stream().anyMatch(injection -> injection.hits() > 0)) continue;
            return Optional.of(
                    isPerClient
                            ? "the fault matched none of the client's commands"
                            : "%s had no effect, because %s"
                                    .formatted(each.fault().keyword(), own.getFirst().whyNoHits()));
        }
        return Optional.empty();
    }

    public long refusedConnections() {
        return refusals().mapToLong(Injection::hits).sum();
    }

    private Stream<Injection> refusals() {
        return applied.stream()
                .filter(each -> each.fault().refusesConnections() && !each.fault().isPerClient())
                .flatMap(each -> each.injections().stream());
    }

    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    public List<Outage> outages() {
        return List.copyOf(outages);
    }

    private void inject(TimedFault timed) throws IOException, InterruptedException {
        Map<String, String> options = actualOptions(timed);
        Fault fault = timed.faultWith(options);
        Target target = resolve(timed, fault);
        mark(timed.text() + " " + target.all().stream().map(group::clientPort).toList());
        if (fault instanceof Fault.RollingRestart) {
            rollingRestart = new FutureTask<>(() -> nemesis.inject(fault, target, rng));
            Thread.ofPlatform().name("hearsay-rolling-restart").daemon().start(rollingRestart);
            return;
        }
        if (timed.stopsNodes())
            for (int port : target.ports())
                outages.add(new Outage(group.clientPort(port), System.currentTimeMillis(), NEVER));
        var byClient = new ArrayList<List<Injection>>();
        if (timed.isPerClient())
            for (var own : audience.narrow(options)) byClient.add(injectFor(timed, own, target));
        else
            byClient.add(
                    List.of(
                            timed.isFailover()
                                    ? failOver(fault, target)
                                    : nemesis.inject(fault, target, rng)));
        lastChangeAt = System.currentTimeMillis();
        long endsAt =
                timed.request()
                        .duration()
                        .map(time -> lastChangeAt + time.toMillis())
                        .orElse(NEVER);
        var entry = new Applied(timed, endsAt, byClient);
        applied.add(entry);
        if (fault.isRevertible()) active.add(entry);
        recordEnds();
    }

    /// Returns a fault's options with this group's ports and the audience's slot.
    private Map<String, String> actualOptions(TimedFault timed) {
        var options = new TreeMap<>(timed.request().options());
        options.replace("slots", "0", "" + audience.slot());
        options.computeIfPresent(
                "error",
                (_, error) -> replacePorts(error, port -> group.clientPort(group.portOf(port))));
        if (!timed.isClientFault())
            options.computeIfPresent("command", (_, line) -> replacePorts(line, group::portOf));
        return options;
    }

    private static String replacePorts(String text, IntUnaryOperator actual) {
        return NODE_PORT
                .matcher(text)
                .replaceAll(match -> "" + actual.applyAsInt(Integer.parseInt(match.group())));
    }

    private Target resolve(TimedFault timed, Fault fault) throws IOException {
        // Only a cluster lets the operator choose the replica.
        if (timed.isFailover() && group.topology().kind() != Topology.Kind.CLUSTER)
            return nemesis.resolve(fault, new TargetSelector.MasterOf(0), rng);
        if (timed.targetsSubscriber()) return Target.of(List.of(subscriberNode()));
        String text =
                replacePorts(timed.target(), group::portOf)
                        .replaceAll("\\bslot 0\\b", "slot " + audience.slot());
        Target target =
                nemesis.resolve(
                        fault,
                        LiveTargetResolver.parseWithLinks(text).mapPorts(group::portOf),
                        rng);
        return fault instanceof Fault.Order
                ? Target.of(target.ports().stream().filter(group::isResponsive).toList())
                : target;
    }

    /// The pattern leaves out the channel on which Sentinels greet each other.
    private int subscriberNode() throws IOException {
        for (int port : group.responsiveDataNodes())
            if (!group.callForList(port, "PUBSUB", "CHANNELS", "[^_]*").isEmpty()
                    || !group.callForList(port, "PUBSUB", "SHARDCHANNELS").isEmpty()) return port;
        throw new IOException("no node has a subscriber");
    }

    /// Arms a client fault for one client: once, or for each connection to the targets so far.
    private List<Injection> injectFor(TimedFault timed, Map<String, String> options, Target target)
            throws InterruptedException {
        if (!timed.sparesNewConnections())
            return List.of(nemesis.inject(timed.faultWith(options), target, rng));
        List<Integer> nodes = target.ports().stream().map(group::clientPort).toList();
        var injections = new ArrayList<Injection>();
        var addresses = new HashSet<String>();
        var own = new TreeMap<>(options);
        for (LoggedCommand entry : group.log()) {
            if (!nodes.contains(entry.node()) || !addresses.add(entry.address())) continue;
            own.put("address", entry.address());
            injections.add(nemesis.inject(timed.faultWith(own), target, rng));
        }
        return injections;
    }

    /// A managed service refuses until it has seen that a replica is in sync.
    private Injection failOver(Fault fault, Target target)
            throws IOException, InterruptedException {
        var result = new ArrayList<Injection>();
        Readiness.await(
                "the service fails over",
                () -> {
                    try {
                        return result.add(nemesis.inject(fault, target, rng));
                    } catch (IllegalStateException | CompletionException e) {
                        if (group.topology().kind() != Topology.Kind.MANAGED) throw e;
                        throw new IOException(e.getMessage(), e);
                    }
                });
        return result.getFirst();
    }

    private boolean isRestarting() throws IOException, InterruptedException {
        if (rollingRestart == null) return false;
        if (!rollingRestart.isDone()) return true;
        try {
            rollingRestart.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        }
        rollingRestart = null;
        origin += System.currentTimeMillis() - lastChangeAt;
        mark("the rolling restart is complete");
        recordEnds();
        return false;
    }

    private void end(Applied fault) {
        fault.injections().forEach(nemesis::end);
        recordEnds();
    }

    /// Records the faults and outages that are over, which `heal` or `restart` may have ended.
    private void recordEnds() {
        for (Applied each : List.copyOf(active)) {
            if (each.injections().stream().anyMatch(Injection::isActive)) continue;
            active.remove(each);
            mark("over: " + each.fault().text());
        }
        List<Integer> running =
                group.testbed().ports().stream()
                        .filter(group::isResponsive)
                        .map(group::clientPort)
                        .toList();
        outages.replaceAll(outage ->
                outage.until() == NEVER && running.contains(outage.node())
                        ? new Outage(outage.node(), outage.from(), System.currentTimeMillis())
                        : outage);
    }

    private void mark(String text) {
        lastChangeAt = System.currentTimeMillis();
        marks.add(new Mark(lastChangeAt, text));
    }
}
