package hearsay.simulations.nemesis;

import hearsay.gossip.model.NodeId;
import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.eventlog.EntryContent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.Fault.Partition;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.fault.TargetSelector;
import hearsay.simulations.fault.TargetSelectorText;
import hearsay.simulations.fault.When;
import hearsay.simulations.world.ClientProcess;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// The fault injector (the name is Jepsen's). Injects the faults of a scenario into their targets
/// at the scheduled times, undoes them when they expire, and records both in the event log.
///
/// Each fault has its own random generator, derived from the seed and the fault's definition, so
/// removing one fault does not change the timing or targets of the others.
public final class Nemesis {

    private static final long FNV_PRIME = 0x100000001B3L;

    private final World world;
    private final long seed;
    private final CurrentRoles roles;
    private final HostFaults hostFaults;
    private final DiskFaults diskFaults;
    private final NetworkFaults networkFaults;
    private final WorkerFaults workerFaults;
    private final ClientConnectionFaults clientFaults;
    private final Operator operator;
    private final FaultScheduler scheduler;
    private final Map<ScheduledFault, Integer> occurrences = new LinkedHashMap<>();
    private final List<ActiveFault> activeFaults = new ArrayList<>();
    private final List<Host> lastTargets = new ArrayList<>();
    private final List<ScheduledFault> injected = new ArrayList<>();
    private final Set<ScheduledFault> triggered = new HashSet<>(); // never iterated
    private final long startNanos;
    private @Nullable Host lastElected;
    private long lastChangeNanos;
    private int injectedCount;

    /// Creates a nemesis. Fault times are relative to this call.
    public Nemesis(World world, RandomGenerator rng) {
        this.world = world;
        startNanos = world.nanos();
        seed = rng.nextLong();
        roles = new CurrentRoles(world);
        hostFaults = new HostFaults(world);
        diskFaults = new DiskFaults(world);
        networkFaults = new NetworkFaults(world);
        workerFaults = new WorkerFaults(world);
        clientFaults = new ClientConnectionFaults(world);
        operator = new Operator(world, roles);
        scheduler = new FaultScheduler(world.eventQueue(), world.eventLog());
        for (String promotion : List.of(EventNames.ELECTED, WorldEvent.PROMOTED))
            world.eventLog().subscribe(promotion, entry -> lastElected = findHost(entry.source()));
        roles.refresh();
    }

    /// Schedules the given faults.
    public void begin(List<ScheduledFault> faults) {
        for (var scheduled : faults) {
            var rng = randomFor(scheduled);
            scheduler.add(scheduled.when(), cause -> inject(scheduled, cause, rng), rng);
        }
    }

    private RandomGenerator randomFor(ScheduledFault scheduled) {
        int number = occurrences.merge(scheduled, 1, Integer::sum);
        long hash = seed + number;
        String text = scheduled.toString();
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        return RandomGeneratorFactory.of("L64X128MixRandom").create(hash);
    }

    /// Stops injecting and undoes all active faults: starts nodes that are down, resumes paused
    /// ones, and heals the network. Lost data stays lost.
    public void heal() {
        stop();
        world.network().heal();
        for (var host : world.processes()) {
            host.disk().heal();
            ensureRunning(host);
        }
    }

    /// Stops injecting, and undoes only the active faults that this nemesis has injected.
    public void stop() {
        scheduler.cancel();
        for (var active : List.copyOf(activeFaults)) revert(active);
    }

    /// Returns the time of the last injection or recovery, in nanoseconds since the world began.
    public long lastChangeNanos() {
        return lastChangeNanos;
    }

    /// Returns the number of faults injected so far.
    public int injectedCount() {
        return injectedCount;
    }

    /// Returns the injected faults with fixed times and explicit ports as targets, so that they can
    /// be replayed without randomness.
    public List<ScheduledFault> injected() {
        return List.copyOf(injected);
    }

    /// Returns the scenario's faults that took effect at least once.
    public Set<ScheduledFault> triggered() {
        return triggered;
    }

    /// Returns how many commands each injected client fault has hit, in order of first injection.
    public Map<ClientFaultRule, Long> clientFaultHits() {
        return Collections.unmodifiableMap(clientFaults.hitsByRule());
    }

    /// Returns how many client faults were not injected because too many were active.
    public int rejectedClientFaultCount() {
        return clientFaults.rejectedCount();
    }

    /// Returns whether no reversible fault is currently active.
    public boolean hasNoActiveFaults() {
        return activeFaults.isEmpty();
    }

    // Injecting faults.

    private void inject(
            ScheduledFault scheduled, @Nullable EventLogEntry cause, RandomGenerator rng) {
        Runnable onEffect = () -> triggered.add(scheduled);
        if (!(scheduled.fault() instanceof Fault.Random random)) {
            inject(
                    scheduled.fault(),
                    scheduled.target(),
                    scheduled.lasting(),
                    cause,
                    rng,
                    onEffect);
            return;
        }
        var choice = choose(random, rng);
        long minNanos = choice.atLeast().toNanos();
        long maxNanos = choice.atMost().toNanos();
        long length = maxNanos == 0 ? 0 : rng.nextLong(minNanos, maxNanos + 1);
        var duration =
                length == 0 ? Optional.<Duration>empty() : Optional.of(Duration.ofNanos(length));
        inject(choice.fault(), choice.target(), duration, cause, rng, onEffect);
    }

    private static Fault.Random.Choice choose(Fault.Random random, RandomGenerator rng) {
        double totalWeight =
                random.choices().stream().mapToDouble(Fault.Random.Choice::weight).sum();
        double remaining = rng.nextDouble() * totalWeight;
        for (var choice : random.choices()) {
            remaining -= choice.weight();
            if (remaining < 0) return choice;
        }
        return random.choices().getLast();
    }

    /// @param onEffect runs when the fault takes effect, which may be later, or never
    private void inject(
            Fault fault,
            TargetSelector selector,
            Optional<Duration> duration,
            @Nullable EventLogEntry cause,
            RandomGenerator rng,
            Runnable onEffect) {
        if (fault instanceof Fault.PauseWorker pause) {
            workerFaults
                    .find(pause, cause, rng)
                    .ifPresentOrElse(
                            worker -> pause(worker, duration, onEffect),
                            () -> logNoTarget("no worker is " + pause.who()));
            return;
        }
        List<Host> others = List.of();
        // A power cut affects every process on the machine.
        TargetSelector effective =
                fault instanceof Fault.PowerCut
                        ? new TargetSelector.PlaceOf(TargetSelector.Area.MACHINE, selector)
                        : selector;
        boolean isLink = effective instanceof TargetSelector.Link;
        if (effective instanceof TargetSelector.Link(var firstSide, var secondSide)) {
            effective = firstSide;
            others = roles.resolve(secondSide, subjectOf(cause), resolveWinner(cause), rng);
        }
        var targets = roles.resolve(effective, subjectOf(cause), resolveWinner(cause), rng);
        if (targets.isEmpty() || isLink && others.isEmpty()) {
            logNoTarget("no node is " + TargetSelectorText.of(selector));
            return;
        }
        injectedCount++;
        lastChangeNanos = world.nanos();
        lastTargets.clear();
        lastTargets.addAll(targets);
        if (fault instanceof Partition(Partition.Shape shape, Partition.Clients clients)
                && shape == Partition.Shape.HALVES) {
            var minority = PartitionSides.smallerHalf(world.processes(), targets.getFirst(), rng);
            var isolation = new Partition(Partition.Shape.ISOLATE, clients);
            apply(isolation, new Target(false, minority, List.of()), duration, rng, onEffect);
        } else {
            boolean isEverywhere = selector.equals(TargetSelector.EVERYONE);
            apply(fault, new Target(isEverywhere, targets, others), duration, rng, onEffect);
        }
    }

    private void logNoTarget(String reason) {
        world.eventLog()
                .note(
                        EventLogEntry.WORLD,
                        WorldEvent.of(WorldEvent.FAULT, "has no target: " + reason)
                                .withDetail(WorldEvent.NODES, ""));
    }

    private void pause(ClientProcess worker, Optional<Duration> duration, Runnable onEffect) {
        injectedCount++;
        onEffect.run();
        var fault = new Fault.PauseWorker("" + worker.number());
        injected.add(new ScheduledFault(now(), fault, TargetSelector.EVERYONE, duration));
        track(new ActiveFault(fault, List.of(), workerFaults.pause(worker)), duration);
    }

    private When now() {
        return new When.At(Duration.ofNanos(world.nanos() - startNanos));
    }

    private void track(ActiveFault active, Optional<Duration> duration) {
        activeFaults.add(active);
        if (duration.isPresent())
            world.eventQueue().after(duration.get().toNanos(), () -> revert(active));
    }

    private void apply(
            Fault fault,
            Target target,
            Optional<Duration> duration,
            RandomGenerator rng,
            Runnable onEffect) {
        injected.add(new ScheduledFault(now(), fault, portsOf(target), duration));
        var active = new ActiveFault(fault, target.all(), apply(fault, target, rng, onEffect));
        if (!(fault instanceof Fault.Client || fault instanceof Fault.ManagedFailover))
            onEffect.run();
        if (!ScheduledFault.isRevertible(fault)) return;
        track(active, duration);
    }

    private static TargetSelector portsOf(Target target) {
        if (target.isEverywhere()) return TargetSelector.EVERYONE;
        var ports = portsOf(target.hosts());
        return target.isLink() ? new TargetSelector.Link(ports, portsOf(target.others())) : ports;
    }

    private static TargetSelector portsOf(List<Host> hosts) {
        List<TargetSelector> ports = new ArrayList<>();
        for (var host : hosts) ports.add(new TargetSelector.Port(host.port()));
        return ports.size() == 1 ? ports.getFirst() : new TargetSelector.Union(ports);
    }

    private Runnable apply(Fault fault, Target target, RandomGenerator rng, Runnable onEffect) {
        var targets = target.hosts();
        return switch (fault) {
            case Fault.Crash f -> applyToEach(targets, hostFaults::crash);
            case Fault.Stop f -> applyToEach(targets, hostFaults::stop);
            case Fault.PowerCut f -> applyToEach(targets, hostFaults::powerCut);
            case Fault.Restart restart -> applyToEach(targets, host -> restart(host, restart));
            case Fault.RollingRestart rolling -> runOnce(() -> rollingRestart(rolling, targets));
            case Fault.Pause f -> applyToEach(targets, hostFaults::pause);
            case Fault.Busy(var kind) -> applyToEach(targets, host -> hostFaults.busy(host, kind));
            case Fault.OnPods request ->
                    runOnce(() ->
                            Objects.requireNonNull(world.controlPlane()).apply(request, targets));
            case Fault.PauseWorker f -> throw new IllegalStateException("a worker is not a node");
            case Fault.ClockJump jump ->
                    applyToEach(targets, host -> hostFaults.jumpClock(host, jump));
            case Fault.ClockDrift drift ->
                    applyToEach(targets, host -> hostFaults.driftClock(host, drift));
            case Fault.Partition partition -> networkFaults.partition(partition, target, rng);
            case Fault.Delay delay -> networkFaults.delay(delay, target);
            case Fault.Loss loss -> networkFaults.loss(loss, target);
            case Fault.Duplication duplication -> networkFaults.duplication(duplication, target);
            case Fault.Reordering reordering -> networkFaults.reordering(reordering, target);
            case Fault.Bandwidth bandwidth -> networkFaults.bandwidth(bandwidth, target);
            case Fault.DropMessages drop -> networkFaults.drop(drop, target);
            case Fault.ResetLinks f -> runOnce(() -> networkFaults.reset(target));
            case Fault.Hold f -> networkFaults.hold(target);
            case Fault.Release f -> runOnce(() -> release(targets));
            case Fault.Client(var rule) -> clientFaults.inject(rule, target, onEffect);
            case Fault.SlowDisk slow ->
                    applyToEach(targets, host -> diskFaults.slowDown(host, slow.sync()));
            case Fault.FullDisk f -> applyToEach(targets, diskFaults::fill);
            case Fault.FailedSync f -> applyToEach(targets, diskFaults::failSync);
            case Fault.UnreadableFile(String name) ->
                    applyToEach(targets, host -> diskFaults.makeUnreadable(host, name));
            case Fault.LoseFile lost ->
                    applyToEach(targets, host -> diskFaults.deleteFile(host, lost.name()));
            case Fault.Heal heal -> runOnce(() -> heal(heal.what(), targets));
            case Fault.ManualFailover failover ->
                    applyToEach(targets, host -> failover(host, failover.kind()));
            case Fault.ManagedFailover failover ->
                    runOnce(() -> managedFailover(failover, targets, onEffect));
            case Fault.Reshard reshard ->
                    runOnce(() -> operator.reshard(reshard, targets.getFirst(), rng));
            case Fault.Order(String command) -> runOnce(() -> operator.sendToAll(targets, command));
            case Fault.Random f ->
                    throw new IllegalStateException(
                            "random cannot be nested; list all faults in one random");
        };
    }

    private static Runnable applyToEach(List<Host> hosts, Function<Host, Runnable> action) {
        var undos = hosts.stream().map(action).toList();
        return () -> undos.forEach(Runnable::run);
    }

    private static Runnable runOnce(Runnable action) {
        action.run();
        return () -> {};
    }

    private Runnable restart(Host host, Fault.Restart spec) {
        if (spec.bySigterm() && host.isUp()) {
            hostFaults.stop(host).run();
            return () -> {};
        }
        hostFaults.crash(host);
        if (!spec.withDisk()) diskFaults.wipe(host);
        hostFaults.start(host);
        return () -> {};
    }

    private void rollingRestart(Fault.RollingRestart spec, List<Host> hosts) {
        new RollingRestarter(
                        world,
                        roles,
                        hostFaults,
                        spec,
                        hosts,
                        scheduler::isCancelled,
                        () -> lastChangeNanos = world.nanos())
                .step();
    }

    private Runnable failover(Host host, Fault.ManualFailover.Kind kind) {
        operator.send(
                host,
                kind == Fault.ManualFailover.Kind.NORMAL
                        ? "CLUSTER FAILOVER"
                        : "CLUSTER FAILOVER " + kind);
        return () -> {};
    }

    private void managedFailover(
            Fault.ManagedFailover failover, List<Host> targets, Runnable onCompleted) {
        var service = Objects.requireNonNull(world.managedService());
        if (targets.contains(world.host(service.masterPort())))
            service.failover(failover.oldConnections(), onCompleted);
        else
            logNoTarget(
                    "the master is %s, not %s"
                            .formatted(service.masterPort(), Target.names(targets)));
    }

    // Undoing faults.

    private void revert(ActiveFault active) {
        roles.refresh();
        activeFaults.remove(active);
        if (active.revert()) lastChangeNanos = world.nanos();
    }

    private void release(List<Host> targets) {
        for (var active : List.copyOf(activeFaults)) {
            if (active.fault() instanceof Fault.Hold && active.affectsAny(targets)) revert(active);
        }
    }

    private void heal(Fault.Heal.What action, List<Host> targets) {
        boolean everything = action == Fault.Heal.What.EVERYTHING;
        for (var active : List.copyOf(activeFaults)) {
            boolean matches =
                    ScheduledFault.healCategory(active.fault()).equals(Optional.of(action));
            if ((everything || matches) && active.affectsAny(targets)) revert(active);
        }
        if (everything || action == Fault.Heal.What.PROCESSES) targets.forEach(this::ensureRunning);
    }

    private void ensureRunning(Host host) {
        if (host.isUp() && !host.isSuspended()) return;
        lastChangeNanos = world.nanos();
        hostFaults.resume(host);
        hostFaults.start(host);
    }

    // Resolving targets.

    private List<Host> subjectOf(@Nullable EventLogEntry cause) {
        var host = cause == null ? null : findHost(cause.source());
        return host == null ? lastTargets : List.of(host);
    }

    private @Nullable Host resolveWinner(@Nullable EventLogEntry cause) {
        if (cause == null || !cause.is(EventNames.VOTES)) return lastElected;
        for (EntryContent.Detail detail : cause.details()) {
            if (detail.name().equals("candidate") && detail.value() instanceof NodeId id)
                return findHost(world.eventLog().names().of(id));
        }
        return lastElected;
    }

    private @Nullable Host findHost(String name) {
        for (var host : world.processes()) if (host.name().equals(name)) return host;
        return null;
    }
}
