package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.Replacement;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The fault injector (the name is Jepsen's), and the only place that knows what each [Fault] does.
///
/// Tests and commands call [#inject]; a [FaultScheduler] injects the faults of a scenario. It is
/// thread-safe if its testbed is.
public final class Nemesis {

    private final Testbed testbed;
    private final ProcessFaults processes;
    private final MachineFaults machines;
    private final NetworkFaults network;
    private final OperatorActions operator;
    private final List<Injection> active = new CopyOnWriteArrayList<>();
    private final Runnable onChange;

    public Nemesis(LiveTestbed testbed) {
        this(testbed, () -> {});
    }

    /// @param onChange runs when a fault ends, or a procedure stops or starts a node
    Nemesis(Testbed testbed, Runnable onChange) {
        this.testbed = testbed;
        this.onChange = onChange;
        processes = new ProcessFaults(testbed);
        machines = new MachineFaults(testbed);
        network = new NetworkFaults(testbed);
        operator = new OperatorActions(testbed, onChange);
    }

    /// Injects a fault. It is in force, and an operator's action complete, when this returns.
    ///
    /// @throws InvalidFaultException if this runtime or these nodes can never have the fault
    /// @throws IllegalStateException if the state of a node does not allow it
    public Injection inject(Fault fault, Target target, RandomGenerator rng)
            throws InterruptedException {
        testbed.runtime().check(fault);
        var steps = new AwaitedSteps((LiveTestbed) testbed);
        try {
            if (fault instanceof Fault.ManualFailover || fault instanceof Fault.ManagedFailover) {
                var master = operator.masterToReplace(target);
                apply(fault, target, rng, steps);
                steps.finish();
                int successor =
                        ((LiveTestbed) testbed)
                                .awaitFailover(master.slots().next(0), master.port());
                return new Injection(fault, Target.of(List.of(successor)), Effect.done());
            }
            var injection = apply(fault, target, rng, steps);
            steps.finish();
            return injection;
        } catch (AwaitedSteps.Interrupted _) {
            throw new InterruptedException();
        }
    }

    /// Orders a failover, for a caller that waits for its result itself. Unlike [#inject], this
    /// does not need to know the master.
    ///
    /// @param port the replica to promote in a cluster, and otherwise the master
    /// @throws IllegalStateException if the order is refused
    public void orderFailover(Fault failover, int port) throws InterruptedException {
        var steps = new AwaitedSteps((LiveTestbed) testbed);
        try {
            // A failover makes no random choice.
            apply(failover, Target.of(List.of(port)), () -> 0, steps);
            steps.finish();
        } catch (AwaitedSteps.Interrupted _) {
            throw new InterruptedException();
        }
    }

    public NodeControl control() {
        return new NodeControl(testbed, processes);
    }

    /// Returns the nodes that a fault would hit now.
    ///
    /// @throws InvalidFaultException if the target does not suit the fault, or selects no node
    public Target resolve(Fault fault, TargetSelector selector, RandomGenerator rng) {
        try {
            ScheduledFault.checkTarget(fault, selector);
            return find(fault, selector, List.of(), List.of(), rng)
                    .orElseThrow(() ->
                            new IllegalArgumentException(
                                    "no node is " + TargetSelectorText.of(selector)));
        } catch (IllegalArgumentException e) {
            throw new InvalidFaultException("target", String.valueOf(e.getMessage()));
        }
    }

    /// Ends a fault as its duration would: a crashed node starts, a partition heals, and so on.
    public void end(Injection injection) {
        end(injection, false);
    }

    /// Heals the active faults that pass a filter, oldest first, and returns their number.
    public int heal(Predicate<Injection> filter) {
        int count = 0;
        for (var injection : active) {
            if (!filter.test(injection)) continue;
            end(injection, true);
            count++;
        }
        return count;
    }

    private void end(Injection injection, boolean isHealed) {
        testbed.roles().refresh();
        if (injection.end(isHealed)) onChange.run();
        active.remove(injection);
    }

    boolean hasActiveFaults() {
        return !active.isEmpty();
    }

    /// See [Roles#resolve].
    Optional<Target> find(
            Fault fault,
            TargetSelector selector,
            List<Integer> it,
            List<Integer> winner,
            RandomGenerator rng) {
        var roles = testbed.roles();
        if (selector instanceof TargetSelector.Link(var firstSide, var secondSide)) {
            var others = roles.resolve(secondSide, it, winner, rng);
            var ports = roles.resolve(firstSide, it, winner, rng);
            return ports.isEmpty() || others.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Target(false, ports, others));
        }
        var ports = roles.resolve(selector, it, winner, rng);
        if (fault instanceof Fault.PowerCut) ports = onSameMachines(ports);
        if (fault instanceof Fault.ManualFailover && selectsMastersByRole(selector))
            ports = ports.stream().map(operator::successorOf).toList();
        return ports.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Target(selector.equals(TargetSelector.EVERYONE), ports, List.of()));
    }

    private static boolean selectsMastersByRole(TargetSelector selector) {
        return switch (selector) {
            case TargetSelector.MasterOf _ -> true;
            case TargetSelector.OnlyMaster _ -> true;
            case TargetSelector.Any any -> any.role() == TargetSelector.Role.MASTER;
            case TargetSelector.All all -> all.role() == TargetSelector.Role.MASTER;
            case TargetSelector.Union union ->
                    union.selectors().stream().allMatch(Nemesis::selectsMastersByRole);
            default -> false;
        };
    }

    private List<Integer> onSameMachines(List<Integer> ports) {
        Function<Integer, String> machineOf =
                port -> testbed.roles().placeOf(port, TargetSelector.Area.MACHINE);
        return ports.stream()
                .map(machineOf)
                .distinct()
                .flatMap(machine ->
                        testbed.ports().stream()
                                .filter(port -> machineOf.apply(port).equals(machine)))
                .toList();
    }

    /// Applies a fault, and leaves its later steps to `steps`.
    Injection apply(Fault fault, Target target, RandomGenerator rng, Steps steps) {
        var injection = new Injection(fault, target, effectOf(fault, target, rng, steps));
        if (injection.isActive()) active.add(injection);
        return injection;
    }

    private Effect effectOf(Fault fault, Target target, RandomGenerator rng, Steps steps) {
        var ports = target.ports();
        return switch (fault) {
            case Fault.Crash _ -> Effect.onEach(ports, processes::crash);
            case Fault.Stop _ -> Effect.onEach(ports, port -> processes.stop(port, steps));
            case Fault.PowerCut _ -> Effect.onEach(ports, processes::cutPower);
            case Fault.Restart restart ->
                    Effect.onEach(ports, port -> restart(port, restart, steps));
            case Fault.Restore _ ->
                    Effect.onEach(ports, port -> processes.restore(port, platform()));
            case Fault.RollingRestart rolling ->
                    new RollingRestarter(
                                    testbed, processes, operator, rolling, ports, steps, onChange)
                            .begin();
            case Fault.Pause _ -> processes.pause(ports, steps);
            case Fault.Busy(var kind) ->
                    Effect.onEach(
                            ports,
                            port ->
                                    platform()
                                            .runLongCommand(
                                                    port,
                                                    kind,
                                                    event -> processes.pause(port, event).undo()));
            case Fault.PauseWorker(var number) -> platform().pauseWorker(Integer.parseInt(number));
            case Fault.OnPods request -> platform().requestOfKubernetes(request, ports);
            case Fault.ClockJump(var step) -> machines.jumpClocks(ports, step);
            case Fault.ClockDrift(var partsPerMillion) ->
                    machines.driftClocks(ports, partsPerMillion);
            case Fault.SlowDisk(var sync) -> machines.slowDownDisks(ports, sync);
            case Fault.FullDisk _ -> machines.fillDisks(ports);
            case Fault.FailedSync _ -> machines.failNextSync(ports);
            case Fault.UnreadableFile(var name) -> machines.makeUnreadable(ports, name);
            case Fault.LoseFile(var name) -> machines.loseFile(ports, name);
            case Fault.Partition partition -> network.partition(partition, target, rng, steps);
            case Fault.Delay(var latency) ->
                    network.impair(target, new LinkCondition.Delay(latency), steps);
            case Fault.Loss(var probability) ->
                    network.impair(target, new LinkCondition.Loss(probability), steps);
            case Fault.Bandwidth(var limit) ->
                    network.impair(target, new LinkCondition.Bandwidth(limit), steps);
            case Fault.Duplication(var probability) ->
                    network.impairBus(target, new LinkCondition.Duplication(probability), steps);
            case Fault.Reordering(var probability, var late) ->
                    network.impairBus(
                            target, new LinkCondition.Reordering(probability, late), steps);
            case Fault.DropMessages(var type, var probability, var count, var isFrom) ->
                    network.impairBus(
                            target,
                            new LinkCondition.Drop(
                                    type,
                                    probability,
                                    count == 0 ? Integer.MAX_VALUE : count,
                                    isFrom),
                            steps);
            case Fault.Lookups lookups -> network.impairLookups(lookups, target, platform());
            case Fault.ResetLinks _ -> network.reset(target, steps);
            case Fault.Hold _ -> network.hold(target, steps);
            case Fault.HoldMessages hold -> network.holdMessages(target, hold, steps);
            case Fault.ReleaseMessages(var count) -> network.releaseMessages(target, count, steps);
            case Fault.Release _ -> {
                int count = heal(each -> isReleasedBy(each, target));
                yield Effect.done(
                        () -> count,
                        "no hold names its nodes (to deliver a part of what a wider hold has caught, give a count)");
            }
            case Fault.Client(var rule) -> testbed.addClientFault(rule, target);
            case Fault.Heal(var what) -> heal(what, target, steps);
            case Fault.ManualFailover(var kind) -> operator.failOver(ports, kind, steps);
            case Fault.ManagedFailover(var oldConnections) ->
                    operator.failOverManaged(ports, Optional.of(oldConnections), steps);
            case Fault.LoseWrites _ when !steps.isAwaited() ->
                    Effect.onEach(
                            ports,
                            port ->
                                    new ScheduledWriteLoss(testbed, port)
                                            .begin(network, processes, steps));
            case Fault.LoseWrites _ -> operator.loseWrites(target, steps);
            case Fault.Reshard reshard -> operator.reshard(reshard, target, rng, steps);
            case Fault.Order order -> operator.send(ports, order, steps);
            case Fault.Random _ ->
                    throw new InvalidFaultException(
                            "fault", "random needs a schedule; expected one of its choices");
        };
    }

    private ScenarioTestbed.Platform platform() {
        return ((ScenarioTestbed) testbed).platform().orElseThrow();
    }

    private Effect heal(Fault.Heal.What what, Target target, Steps steps) {
        List<Integer> ports = target.ports();
        boolean isEverything = what == Fault.Heal.What.EVERYTHING;
        Predicate<Injection> matches =
                each ->
                        (isEverything || each.fault().healCategory().equals(Optional.of(what)))
                                && affectsAny(each, ports);
        // A waiting caller would get an exception from a node that starts before its disk is back.
        if (steps.isAwaited())
            heal(matches.and(each -> !(each.fault() instanceof Fault.OnProcesses)));
        heal(matches);
        if (isEverything || what == Fault.Heal.What.PROCESSES) ensureRunning(ports);
        // This comes last, because a paused node would keep its client faults.
        if (target.isEverywhere() && (isEverything || what == Fault.Heal.What.NETWORK))
            steps.await(LiveTestbed::healInheritedFaults);
        return Effect.done();
    }

    private static boolean isReleasedBy(Injection injection, Target release) {
        return (injection.fault() instanceof Fault.Hold
                        || injection.fault() instanceof Fault.HoldMessages)
                && (release.isEverywhere() || affectsAny(injection, release.ports()))
                && (!release.isLink() || affectsAny(injection, release.others()));
    }

    OperatorActions operator() {
        return operator;
    }

    private static boolean affectsAny(Injection injection, List<Integer> ports) {
        return !Collections.disjoint(injection.target().all(), ports);
    }

    /// Starts the nodes that are down, and resumes those that are paused.
    void ensureRunning(List<Integer> ports) {
        for (int port : ports) if (processes.ensureRunning(port)) onChange.run();
    }

    private Effect restart(int port, Fault.Restart restart, Steps steps) {
        if (!restart.replacement().equals(Replacement.NONE)
                && !platform().replaceAtNextStart(port, restart.replacement()))
            return Effect.none("its nodes cannot come back at another address or as that server");
        return processes.restart(port, restart, steps);
    }
}
