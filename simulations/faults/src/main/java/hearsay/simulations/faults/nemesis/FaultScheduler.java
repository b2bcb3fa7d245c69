package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.ScenarioTestbed.Trigger;
import hearsay.simulations.faults.testbed.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// Lets the [Nemesis] inject the faults of a scenario at their times, and ends them when they
/// expire.
///
/// Each fault has its own random generator, derived from the seed, its kind and its place among the
/// faults of that kind. It therefore comes at the same times in every world of a sweep, and whether
/// or not faults of other kinds are removed.
public final class FaultScheduler {

    /// One injection of a scheduled fault.
    ///
    /// @param nanos the testbed's timer
    /// @param elapsed the time since the start of the scenario
    public record Attempt(
            ScheduledFault scheduled, Injection injection, long nanos, Duration elapsed) {}

    private final ScenarioTestbed testbed;
    private final long seed;
    private final Nemesis nemesis;
    private final Triggers triggers;
    private final Steps steps = new ScheduledSteps();
    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<String, Integer> occurrences = new LinkedHashMap<>();
    private final Map<ScheduledFault, List<Injection>> injections = new LinkedHashMap<>();
    private final List<ScheduledFault> injected = new ArrayList<>();
    private final Map<Injection, Long> endTimes = new LinkedHashMap<>();
    private final long originNanos;
    private List<Integer> lastTargets = List.of();
    private Optional<Integer> lastWorker = Optional.empty();
    private long lastChangeNanos;
    private boolean isAbandoned;
    private long stopNanos = Long.MAX_VALUE;
    private long healedNanos = Long.MAX_VALUE;
    private boolean hasHealingChanged;
    private @Nullable Map<Attempt, OperationState> operationsAtStop;

    /// Fault times are relative to this call.
    public FaultScheduler(ScenarioTestbed testbed, RandomGenerator rng) {
        this.testbed = testbed;
        seed = rng.nextLong();
        nemesis = new Nemesis(testbed, () -> lastChangeNanos = testbed.nanos());
        originNanos = testbed.nanos();
        triggers = new Triggers(testbed);
        testbed.roles().refresh();
    }

    /// Schedules faults whose random choices come from this scheduler's own generator.
    public void begin(List<ScheduledFault> faults) {
        begin(faults, seed);
    }

    /// Schedules the faults of a run.
    ///
    /// @throws InvalidFaultException if the runtime cannot apply one of them
    public void begin(List<ScheduledFault> faults, long runSeed) {
        for (var scheduled : faults) testbed.runtime().check(scheduled.fault());
        for (var scheduled : faults) {
            var rng = randomFor(scheduled, runSeed);
            triggers.add(scheduled.when(), cause -> inject(scheduled, cause, rng), rng);
        }
    }

    /// Injects a fault at once, whatever its time. The result is empty if it has no target.
    ///
    /// @param cause its source is the node that the target `it` selects
    public Optional<Injection> injectNow(ScheduledFault scheduled, Optional<Trigger> cause) {
        int count = attempts.size();
        inject(scheduled, cause, randomFor(scheduled, seed));
        return attempts.stream().skip(count).map(Attempt::injection).findFirst();
    }

    /// Sends a command like a [Fault.Order], but in a session, and passes on its reply if there is
    /// one.
    public void call(
            Operator.Session session, int port, String command, Consumer<Optional<Reply>> onReply) {
        nemesis.operator().call(session, port, command, steps, onReply);
    }

    private RandomGenerator randomFor(ScheduledFault scheduled, long runSeed) {
        String kind = scheduled.fault().getClass().getSimpleName();
        int key = (kind + occurrences.merge(kind, 1, Integer::sum)).hashCode();
        return RandomGeneratorFactory.of("L64X128MixRandom")
                .create(new SplittableRandom(runSeed).nextLong() + key);
    }

    /// Lets no further scheduled fault begin, although the scenario's time goes on.
    public void cancelTriggers() {
        triggers.cancel();
    }

    /// Ends the scenario's time, after which no fault begins. Active faults stay until they expire,
    /// and procedures go on.
    public void stopInjecting() {
        stopNanos = endNanos();
        operationsAtStop = operations();
        triggers.cancel();
    }

    /// Stops injecting and undoes all faults: starts nodes that are down, resumes paused ones, and
    /// heals the network. Lost data stays lost.
    public void heal() {
        stop();
        testbed.restore();
        nemesis.ensureRunning(testbed.ports());
        hasHealingChanged = lastChangeNanos >= healedNanos;
    }

    /// Stops injecting, and undoes only the active faults that this scheduler has injected.
    public void stop() {
        stopInjecting();
        healedNanos = healedNanos();
        nemesis.heal(_ -> true);
    }

    /// Returns the time of the final healing, or else the current time.
    public long healedNanos() {
        return Math.min(healedNanos, testbed.nanos());
    }

    /// Returns whether the final healing can have caused something that happened at a time.
    public boolean isAfterHealing(long nanos) {
        return hasHealingChanged && nanos >= healedNanos;
    }

    private boolean isHealed() {
        return healedNanos != Long.MAX_VALUE;
    }

    /// Returns the time of the last injection or recovery.
    public long lastChangeNanos() {
        return lastChangeNanos;
    }

    /// Returns the injected faults with fixed times and explicit ports as targets, so that they can
    /// be replayed without randomness.
    public List<ScheduledFault> injected() {
        return List.copyOf(injected);
    }

    /// Returns the scenario's faults that took effect at least once. A client fault must have hit a
    /// command, and a failover must have been accepted; any other fault only needs a target.
    public Set<ScheduledFault> triggered() {
        var triggered = new LinkedHashSet<ScheduledFault>();
        injections.forEach((scheduled, own) -> {
            if (own.stream().anyMatch(FaultScheduler::tookEffect)) triggered.add(scheduled);
        });
        return triggered;
    }

    private static boolean tookEffect(Injection injection) {
        Fault fault = injection.fault();
        boolean isCounted =
                fault instanceof Fault.Client
                        || fault instanceof Fault.ManagedFailover
                        || fault instanceof Fault.ManualFailover;
        return !isCounted || injection.hits() > 0;
    }

    /// Explains why no injection of a fault has affected anything; empty if one has. This is
    /// stricter than [#triggered], because a test claims to survive its faults, whereas a scenario
    /// may show that one is harmless.
    public Optional<String> whyNoHits(ScheduledFault scheduled) {
        var own = injections.getOrDefault(scheduled, List.of());
        if (own.stream().anyMatch(injection -> injection.hits() > 0)) return Optional.empty();
        return Optional.of(
                own.isEmpty() ? "it was never due, or had no target" : own.getLast().whyNoHits());
    }

    public List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    /// Returns whether no fault is active or still to come, and every operation has ended. A
    /// command or a failover does not report its end, so it is never over.
    public boolean isOver() {
        return !triggers.hasPending()
                && !nemesis.hasActiveFaults()
                && attempts.stream().map(Attempt::injection).allMatch(FaultScheduler::hasEnded);
    }

    private static boolean hasEnded(Injection injection) {
        return injection
                .operation()
                .map(state -> state.status() != OperationState.Status.UNFINISHED)
                .orElseGet(() -> !isProcedure(injection.fault()));
    }

    /// Returns each operation with its state when the scenario ended. No client watches what it
    /// does later.
    public Map<Attempt, OperationState> operations() {
        if (operationsAtStop != null) return operationsAtStop;
        Map<Attempt, OperationState> states = new LinkedHashMap<>();
        for (Attempt attempt : attempts)
            attempt.injection().operation().ifPresent(state -> states.put(attempt, state));
        return states;
    }

    /// Ends each migration after its current slot, and returns whether one was going on.
    public boolean abandonMigrations() {
        isAbandoned = true;
        return attempts.stream()
                .map(Attempt::injection)
                .anyMatch(each -> each.fault() instanceof Fault.Reshard && !hasEnded(each));
    }

    /// Returns the reading of the testbed's timer at which the scenario began.
    public long startNanos() {
        return originNanos;
    }

    /// Returns when a revertible fault ended, or was to end by its duration. The result is
    /// `Long.MAX_VALUE` if only the final healing ends it.
    public long endNanosOf(Attempt attempt) {
        return endTimes.getOrDefault(attempt.injection(), Long.MAX_VALUE);
    }

    /// Returns whether a fault is active that will end by its duration.
    public boolean hasExpiringFault() {
        return endTimes.values().stream().anyMatch(nanos -> nanos > testbed.nanos());
    }

    /// Returns the time at which the scenario ended, or else the current time.
    public long endNanos() {
        return Math.min(stopNanos, testbed.nanos());
    }

    private static boolean isProcedure(Fault fault) {
        return !(fault.isRevertible()
                || fault instanceof Fault.Restart
                || fault instanceof Fault.ResetLinks
                || fault instanceof Fault.Heal);
    }

    public boolean hasNoActiveFaults() {
        return !nemesis.hasActiveFaults();
    }

    private void inject(ScheduledFault scheduled, Optional<Trigger> cause, RandomGenerator rng) {
        long startNanos = testbed.nanos();
        Duration elapsed = triggers.elapsed();
        Fault fault = scheduled.fault();
        TargetSelector selector = scheduled.target();
        Optional<Duration> duration = scheduled.duration();
        if (fault instanceof Fault.Random random) {
            var choice = choose(random, rng);
            long maxNanos = choice.atMost().toNanos();
            long nanos = maxNanos == 0 ? 0 : rng.nextLong(choice.atLeast().toNanos(), maxNanos + 1);
            fault = choice.fault();
            selector = choice.target();
            duration = nanos == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
        }
        var injection =
                fault instanceof Fault.PauseWorker pause
                        ? pauseWorker(pause, cause, rng)
                        : injectIntoNodes(fault, selector, cause, rng);
        if (injection == null) return;
        attempts.add(new Attempt(scheduled, injection, startNanos, elapsed));
        injections.computeIfAbsent(scheduled, _ -> new ArrayList<>()).add(injection);
        injected.add(
                new ScheduledFault(
                        new When.At(triggers.elapsed()),
                        injection.fault(),
                        selectorOf(injection.target()),
                        duration));
        duration.ifPresent(time -> endTimes.put(injection, testbed.nanos() + time.toNanos()));
        injection.afterEnd(() -> {
            if (!isHealed()) endTimes.put(injection, testbed.nanos());
        });
        duration.ifPresent(time -> steps.after(time.toNanos(), () -> nemesis.end(injection)));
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

    private @Nullable Injection injectIntoNodes(
            Fault fault, TargetSelector selector, Optional<Trigger> cause, RandomGenerator rng) {
        var it = cause.flatMap(event -> portOf(event.source())).map(List::of).orElse(lastTargets);
        var candidate = cause.flatMap(Trigger::candidate);
        var winner = candidate.isPresent() ? portOf(candidate.get()) : testbed.lastWinner();
        var target = nemesis.find(fault, selector, it, winner.stream().toList(), rng).orElse(null);
        if (target == null) {
            logNoTarget("no node is " + TargetSelectorText.of(selector));
            return null;
        }
        lastChangeNanos = testbed.nanos();
        lastTargets = target.ports();
        if (!(fault instanceof Partition partition) || partition.shape() != Partition.Shape.HALVES)
            return nemesis.apply(fault, target, rng, steps);
        // A replay has no random generator, so it needs to know the halves.
        var half = NetworkFaults.smallerHalf(testbed.ports(), target.ports().getFirst(), rng);
        if (half.isEmpty()) {
            logNoTarget("a single node cannot be split into halves");
            return null;
        }
        return nemesis.apply(
                new Partition(Partition.Shape.ISOLATE, partition.clients()),
                Target.of(half),
                rng,
                steps);
    }

    private Optional<Integer> portOf(String name) {
        return testbed.ports().stream().filter(port -> name.equals(port.toString())).findFirst();
    }

    private @Nullable Injection pauseWorker(
            Fault.PauseWorker fault, Optional<Trigger> cause, RandomGenerator rng) {
        Map<String, Integer> workers = testbed.platform().orElseThrow().workers();
        var numbers = List.copyOf(workers.values());
        Optional<Integer> worker =
                switch (fault.who()) {
                    case Fault.PauseWorker.ANY ->
                            numbers.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(numbers.get(rng.nextInt(numbers.size())));
                    case Fault.PauseWorker.IT ->
                            cause.map(event -> workers.get(event.source())).or(() -> lastWorker);
                    case String number ->
                            numbers.stream()
                                    .filter(each -> number.equals(each.toString()))
                                    .findFirst();
                };
        if (worker.isEmpty()) {
            logNoTarget("no worker is " + fault.who());
            return null;
        }
        lastWorker = worker;
        return nemesis.apply(
                new Fault.PauseWorker(worker.get().toString()),
                new Target(true, List.of(), List.of()),
                rng,
                steps);
    }

    private void logNoTarget(String reason) {
        testbed.log(
                FaultEvent.ofWorld(FaultEvent.Type.FAULT, "has no target: " + reason, List.of()));
    }

    private static TargetSelector selectorOf(Target target) {
        if (target.isEverywhere()) return TargetSelector.EVERYONE;
        var ports = selectorOf(target.ports());
        return target.isLink()
                ? new TargetSelector.Link(ports, selectorOf(target.others()))
                : ports;
    }

    private static TargetSelector selectorOf(List<Integer> ports) {
        return TargetSelector.union(
                ports.stream().<TargetSelector>map(TargetSelector.Port::new).toList());
    }

    private final class ScheduledSteps implements Steps {

        @Override
        public boolean isAwaited() {
            return false;
        }

        @Override
        public boolean isCancelled() {
            return isHealed();
        }

        @Override
        public boolean isAbandoned() {
            return isAbandoned;
        }

        @Override
        public long nanos() {
            return testbed.nanos();
        }

        @Override
        public void after(long nanos, Runnable step) {
            testbed.at(testbed.nanos() + nanos, step);
        }

        /// A simulated reply is an event of its own. Real ones arrive within the call.
        @Override
        public void resume(Runnable step) {
            if (testbed.runtime().isSimulated()) step.run();
            else after(0, step);
        }

        @Override
        public void await(Wait wait) {}
    }
}
