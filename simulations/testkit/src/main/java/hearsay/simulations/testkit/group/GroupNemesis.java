package hearsay.simulations.testkit.group;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.text.CommandRedactor;
import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Passes the requests of a test to the [Nemesis], logs them, and ends faults when they expire.
/// Thread-safe.
public final class GroupNemesis implements AutoCloseable {

    private static final String LOG_SOURCE = "fault";

    /// A fault that has been injected, whether or not it is still active.
    ///
    /// @param text the fault on one line, without passwords
    public record Injected(
            FaultRequest request,
            String text,
            Injection injection,
            Nemesis nemesis,
            FaultWatch watch)
            implements CountedFaults.TextFault, FaultWatch.Watched {

        @Override
        public List<Integer> ports() {
            return injection.target().all();
        }

        @Override
        public long hits() {
            return injection.hits();
        }

        @Override
        public String whyNoHits() {
            return injection.whyNoHits();
        }

        @Override
        public void end() {
            nemesis.end(injection);
        }
    }

    private final LiveTestbed testbed;
    private final Backend backend;
    private final NodeFaultWatches watches;
    private final EventSink eventLog;
    private final Nemesis nemesis;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("hearsay-nemesis").daemon().factory());

    GroupNemesis(LiveTestbed testbed, Backend backend, NodeFaultWatches watches) {
        this.watches = watches;
        this.testbed = testbed;
        this.backend = backend;
        eventLog = backend.eventLog();
        nemesis = new Nemesis(testbed);
    }

    public LiveTestbed testbed() {
        return testbed;
    }

    NodeControl control() {
        return nemesis.control();
    }

    /// See [Nemesis#inject].
    public Injected inject(FaultRequest request) throws InterruptedException {
        Fault fault = request.fault();
        testbed.runtime().check(fault);
        var rng = backend.random();
        Target target = nemesis.resolve(fault, request.selector(testbed.ports().size()), rng);
        String text =
                request.format(
                        request.keyword().equals("send")
                                ? CommandRedactor::ofLine
                                : UnaryOperator.identity());
        // The group logs client faults itself.
        if (!ClientFaultSyntax.isKeyword(request.keyword()))
            eventLog.append(LOG_SOURCE, text + " " + target.all());
        var nodeWatch = watches.start(text, scopeOf(fault), watchedPorts(fault, target));
        if (fault instanceof Fault.Client || fault instanceof Fault.Heal)
            watches.discard(nodeWatch);
        Injection injection;
        try {
            injection = nemesis.inject(fault, target, rng);
        } catch (RuntimeException e) {
            watches.discard(nodeWatch);
            // An error reply may quote the command.
            boolean hasPassword = !text.equals(request.format(UnaryOperator.identity()));
            eventLog.append(
                    LOG_SOURCE,
                    request.keyword() + " failed" + (hasPassword ? "" : ": " + e.getMessage()));
            throw e;
        }
        injection.beforeEnd(() -> eventLog.append(LOG_SOURCE, "over: " + text));
        if (injection.isActive()) injection.afterEnd(nodeWatch::end);
        else nodeWatch.end();
        FaultWatch watch = fault instanceof Fault.Client(var rule) ? watchOf(rule) : nodeWatch;
        var injected = new Injected(request, text, injection, nemesis, watch);
        if (request.duration().isPresent()) {
            var _ =
                    timer.schedule(
                            () -> expire(injected),
                            request.duration().get().toNanos(),
                            TimeUnit.NANOSECONDS);
        }
        return injected;
    }

    private static FaultWatch.Scope scopeOf(Fault fault) {
        return switch (fault) {
            case Fault.LoseWrites _ -> FaultWatch.Scope.WRITES;
            case Fault.Client _ -> FaultWatch.Scope.NODES;
            case Fault.Pause _ -> FaultWatch.Scope.PAUSE;
            case Fault.OnProcesses _ -> FaultWatch.Scope.OUTAGE;
            case Fault.Restart _ -> FaultWatch.Scope.DISCONNECTION;
            case Fault.RollingRestart _ -> FaultWatch.Scope.DISCONNECTION;
            case Fault.ManagedFailover _ -> FaultWatch.Scope.DISCONNECTION;
            case Fault.Partition partition
                    when partition.clients() != Fault.Partition.Clients.EVERYWHERE ->
                    FaultWatch.Scope.BETWEEN_NODES_AND_CLIENTS;
            case Fault.OnNetwork _ -> FaultWatch.Scope.BETWEEN_NODES;
            case Fault.ResetLinks _ -> FaultWatch.Scope.BETWEEN_NODES;
            default -> FaultWatch.Scope.NODES;
        };
    }

    /// A failover or a migration also affects the master that loses its slots.
    private List<Integer> watchedPorts(Fault fault, Target target) {
        Optional<LiveTargetResolver.Node<Integer>> source =
                switch (fault) {
                    case Fault.ManualFailover _ ->
                            testbed.roles().masterFor(target.ports().getFirst());
                    case Fault.Reshard move -> testbed.roles().ownerOf(move.first());
                    default -> Optional.empty();
                };
        return Stream.concat(
                        target.all().stream(), source.map(LiveTargetResolver.Node::port).stream())
                .toList();
    }

    private FaultWatch watchOf(ClientFaultRule rule) {
        var faults = backend.clientFaults();
        long id =
                faults.list().stream()
                        .filter(status -> status.rule().equals(rule))
                        .mapToLong(ClientFaults.Status::id)
                        .max()
                        .orElse(0);
        return new ClientFaultWatch(faults.log().traffic().hitsOf(id));
    }

    /// See [Nemesis#orderFailover].
    void orderFailover(int replica, Fault.ManualFailover.Kind kind) {
        try {
            nemesis.orderFailover(new Fault.ManualFailover(kind), replica);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during a failover", e);
        }
    }

    private void expire(Injected fault) {
        try {
            fault.end();
        } catch (RuntimeException e) {
            eventLog.append(LOG_SOURCE, "cannot end " + fault.text() + ": " + e.getMessage());
        }
    }

    /// Heals the active faults, except those that have left a node down.
    void healAllButCrashes() {
        nemesis.heal(each ->
                !isHealedBy(each, Fault.Heal.What.PROCESSES)
                        || each.target().ports().stream().allMatch(testbed.processes()::isUp));
    }

    private static boolean isHealedBy(Injection injection, Fault.Heal.What what) {
        return injection.fault().healCategory().equals(Optional.of(what));
    }

    /// Cancels the timers and heals all but the processes, so that nodes which wait for a slow disk
    /// can stop.
    @Override
    public void close() {
        timer.shutdownNow();
        timer.close();
        nemesis.heal(each -> !isHealedBy(each, Fault.Heal.What.PROCESSES));
    }
}
