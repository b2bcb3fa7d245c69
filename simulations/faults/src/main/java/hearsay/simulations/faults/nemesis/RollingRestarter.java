package hearsay.simulations.faults.nemesis;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.RollingRestart;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Performs a [RollingRestart]. The next node is chosen at each step, because a restart may have
/// changed the roles.
///
/// ```
/// hand over ──▶ stop ──▶ down ──▶ start ──▶ gap ──▶ all loaded and in sync ──▶ next step
/// (optional)                                        (optional, except at the end)
/// ```
///
/// If a wait times out, the restart stops. An upgrade then rolls back the nodes of its last step.
final class RollingRestarter {

    private static final long CHECK_INTERVAL_NANOS = 500_000_000;

    /// Longer than a small cluster needs to fail over and resynchronize.
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(10);

    /// Sentinels take up to 25 s to demote a returning master and sync it, and real processes have
    /// data of unknown size.
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);

    /// A manual failover gives up after 5 s, and is then ordered again.
    private static final int CHECKS_PER_ORDER = 20;

    private static final List<TargetSelector.Role> REPLICAS_FIRST =
            List.of(
                    TargetSelector.Role.SENTINEL,
                    TargetSelector.Role.REPLICA,
                    TargetSelector.Role.MASTER);

    private final Testbed testbed;
    private final ProcessFaults processes;
    private final RollingRestart spec;
    private final List<Integer> remaining;
    private final int nodeCount;
    private final Steps steps;
    private final Runnable onChange;

    /// The nodes that the last step has upgraded, with the action that rolls each back.
    private final Map<Integer, Runnable> upgraded = new LinkedHashMap<>();

    /// The nodes that the current step has stopped, with their numbers of starts before that.
    private final Map<Integer, Long> startCounts = new LinkedHashMap<>();

    private final OperatorActions operator;
    private final GroupHealth health;
    private final Set<String> remarks = new LinkedHashSet<>();
    private Optional<OperationState> result = Optional.empty();
    private final List<Integer> skipped = new ArrayList<>();
    private int finishedCount;
    private String startFailure = "";

    RollingRestarter(
            Testbed testbed,
            ProcessFaults processes,
            OperatorActions operator,
            RollingRestart spec,
            List<Integer> ports,
            Steps steps,
            Runnable onChange) {
        this.testbed = testbed;
        this.processes = processes;
        this.operator = operator;
        this.spec = spec;
        this.steps = steps;
        this.onChange = onChange;
        remaining = new ArrayList<>(ports);
        nodeCount = ports.size();
        health = new GroupHealth(testbed, steps);
    }

    Effect begin() {
        steps.validate(
                spec.step() != RollingRestart.Step.ZONE,
                "step",
                "expected node or machine; only scenarios have zones");
        beginStep();
        return Effect.done(() -> nodeCount, "")
                .asOperation(() ->
                        result.orElseGet(() -> OperationState.unfinished(describeProgress())));
    }

    private String describeProgress() {
        return "%s of %s nodes were done".formatted(finishedCount, nodeCount);
    }

    private void beginStep() {
        if (steps.isCancelled()) return;
        finishedCount = nodeCount - remaining.size();
        if (remaining.isEmpty() && !skipped.isEmpty())
            result =
                    Optional.of(
                            OperationState.stopped(
                                    "it had to skip the nodes that were down, "
                                            + Target.names(skipped)));
        else if (remaining.isEmpty())
            result =
                    Optional.of(
                            new OperationState(
                                    OperationState.Status.COMPLETED,
                                    String.join(", and ", remarks)));
        else if (spec.runbook().failsOver()) handOver(nextBatch(), 0);
        else restartNext(nextBatch());
    }

    /// Fails over the masters of a step, one at a time, and then restarts its nodes.
    private void handOver(List<Integer> batch, int index) {
        if (index == batch.size()) {
            restartNext(batch);
            return;
        }
        int port = batch.get(index);
        var nodes = testbed.roles().snapshot();
        boolean needsSuccessor =
                isMaster(port)
                        && (!isCluster()
                                || !testbed.roles().find(port).orElseThrow().slots().isEmpty());
        var successor =
                nodes.stream()
                        .filter(node ->
                                node.isUp()
                                        && node.master().equals(Optional.of(port))
                                        && !batch.contains(node.port()))
                        .max(Comparator.comparingLong(LiveTargetResolver.Node::offset));
        if (needsSuccessor && successor.isPresent()) {
            awaitHandover(
                    port,
                    successor.get().port(),
                    masterCount(),
                    0,
                    () -> handOver(batch, index + 1));
            return;
        }
        if (needsSuccessor) remarks.add(port + " had no replica to fail over to");
        handOver(batch, index + 1);
    }

    private void awaitHandover(
            int master, int replica, long masterCount, int checks, Runnable then) {
        if (steps.isCancelled()) return;
        if (!isMaster(master)) {
            // Clients get some time to follow their redirects.
            steps.after(CHECK_INTERVAL_NANOS, then);
        } else if (hasTimedOut(checks, LONG_TIMEOUT)) {
            stop(master + " did not hand over to a replica");
        } else {
            if (checks % CHECKS_PER_ORDER == 0 && masterCount() <= masterCount)
                operator.failOver(
                        List.of(isCluster() ? replica : master),
                        Fault.ManualFailover.Kind.NORMAL,
                        steps);
            steps.after(
                    CHECK_INTERVAL_NANOS,
                    () -> awaitHandover(master, replica, masterCount, checks + 1, then));
        }
    }

    private void restartNext(List<Integer> batch) {
        if (steps.isCancelled()) return;
        remaining.removeAll(batch);
        startCounts.clear();
        for (int port : batch)
            if (testbed.processes().isUp(port))
                startCounts.put(port, testbed.processes().startCount(port));
            else skipped.add(port);
        spec.version().ifPresent(version -> upgrade(batch, version));
        for (int port : startCounts.keySet()) processes.reconfigure(port, spec.directives());
        restart(batch);
        steps.after(spec.down().plus(gap()).toNanos(), () -> awaitStart(0));
    }

    /// Nobody wants to wait for a gap after the last node. Peers need a moment to notice a restart,
    /// though.
    private Duration gap() {
        long gapNanos = remaining.isEmpty() ? 0 : spec.gap().toNanos();
        return Duration.ofNanos(
                waitsForSync() ? Math.max(gapNanos, CHECK_INTERVAL_NANOS) : gapNanos);
    }

    /// A scenario needs to know whether the last nodes have come back.
    private boolean waitsForSync() {
        return spec.runbook().waits() || (remaining.isEmpty() && !steps.isAwaited());
    }

    /// A node that saves its data exits late, and its gap begins only with its start.
    private void awaitStart(int checks) {
        if (steps.isCancelled()) return;
        List<Integer> exiting = startCounts.keySet().stream().filter(this::isExiting).toList();
        if (exiting.isEmpty() && checks == 0) awaitSync(0);
        else if (exiting.isEmpty()) steps.after(gap().toNanos(), () -> awaitSync(0));
        else if (hasTimedOut(checks, LONG_TIMEOUT))
            stop(Target.names(exiting) + " did not exit after SIGTERM");
        else steps.after(CHECK_INTERVAL_NANOS, () -> awaitStart(checks + 1));
    }

    private boolean isExiting(int port) {
        return !steps.isAwaited()
                && testbed.processes().isUp(port)
                && Objects.equals(startCounts.get(port), testbed.processes().startCount(port));
    }

    private void awaitSync(int checks) {
        if (steps.isCancelled()) return;
        if (!waitsForSync()) {
            beginStep();
            return;
        }
        boolean isQuick = spec.version().isPresent() && isCluster();
        Duration timeout =
                (isQuick ? MIN_TIMEOUT : LONG_TIMEOUT)
                        .plus(remaining.isEmpty() ? spec.gap() : Duration.ZERO);
        health.findUnhealthy(
                List.copyOf(startCounts.keySet()),
                unhealthy -> {
                    if (unhealthy.isEmpty()) beginStep();
                    else if (startFailure.isEmpty() && !hasTimedOut(checks, timeout))
                        steps.after(CHECK_INTERVAL_NANOS, () -> awaitSync(checks + 1));
                    else if (upgraded.isEmpty())
                        stop(Target.names(unhealthy) + " did not become healthy in time");
                    else rollBack(unhealthy);
                });
    }

    private boolean hasTimedOut(int checks, Duration base) {
        Duration timeout =
                spec.runbook()
                        .timeout()
                        .orElseGet(() ->
                                base.plus(
                                        testbed.machines()
                                                .map(Machines::restartAllowance)
                                                .orElse(Duration.ZERO)));
        return (checks + 1L) * CHECK_INTERVAL_NANOS >= timeout.toNanos();
    }

    private void stop(String reason) {
        result = Optional.of(OperationState.stopped(reason + ", when " + describeProgress()));
        testbed.log(
                FaultEvent.ofWorld(
                        FaultEvent.Type.OPERATOR,
                        "the rolling restart stops: " + reason,
                        List.of()));
        steps.require(false, "The rolling restart has stopped: " + reason + ".");
    }

    private boolean isCluster() {
        return testbed.topology() == Topology.Kind.CLUSTER;
    }

    private boolean isMaster(int port) {
        return testbed.roles()
                .find(port)
                .filter(node -> node.isUp() && node.role() == TargetSelector.Role.MASTER)
                .isPresent();
    }

    private long masterCount() {
        return testbed.roles().snapshot().stream()
                .filter(node -> node.role() == TargetSelector.Role.MASTER)
                .count();
    }

    private void restart(List<Integer> batch) {
        onChange.run();
        var stopped =
                batch.stream()
                        .map(port ->
                                spec.bySigterm()
                                        ? processes.stop(port, steps)
                                        : processes.crash(port))
                        .toList();
        steps.after(
                spec.down().toNanos(),
                () -> {
                    onChange.run();
                    try {
                        stopped.forEach(effect -> effect.undo().run());
                        if (steps.isAwaited()) batch.forEach(processes::start);
                    } catch (IllegalStateException e) {
                        if (!steps.isAwaited() || upgraded.isEmpty()) throw e;
                        startFailure = String.valueOf(e.getMessage());
                    }
                });
    }

    private List<Integer> nextBatch() {
        var roles = new TreeMap<Integer, TargetSelector.Role>();
        for (var node : testbed.roles().snapshot()) roles.put(node.port(), node.role());
        Comparator<Integer> byRole =
                Comparator.comparingInt(port ->
                        REPLICAS_FIRST.indexOf(
                                roles.getOrDefault(port, TargetSelector.Role.REPLICA)));
        int first =
                Collections.min(
                        remaining,
                        switch (spec.order()) {
                            case REPLICAS_FIRST -> byRole;
                            case MASTERS_FIRST -> byRole.reversed();
                            case BY_PORT -> Comparator.<Integer>naturalOrder();
                        });
        if (spec.step() == RollingRestart.Step.NODE) return List.of(first);
        var area =
                spec.step() == RollingRestart.Step.ZONE
                        ? TargetSelector.Area.ZONE
                        : TargetSelector.Area.MACHINE;
        String place = testbed.roles().placeOf(first, area);
        return remaining.stream()
                .filter(port -> testbed.roles().placeOf(port, area).equals(place))
                .toList();
    }

    private void upgrade(List<Integer> batch, ServerVersion version) {
        upgraded.clear();
        var dataNodes = dataNodes();
        for (int port : batch) {
            if (!dataNodes.contains(port)) continue;
            upgraded.put(port, machines().install(port, version));
            testbed.log(
                    FaultEvent.of(
                                    port,
                                    FaultEvent.Type.UPGRADE,
                                    "will come back as " + version.id())
                            .withDetail("version", version.id()));
        }
    }

    private void rollBack(List<Integer> unhealthy) {
        var batch = List.copyOf(upgraded.keySet());
        var problems = new ArrayList<String>();
        for (int port : unhealthy) {
            String problem =
                    testbed.processes().isUp(port)
                            ? "does not follow its master"
                            : "does not start";
            problems.add(port + " " + problem);
            testbed.log(
                    FaultEvent.of(
                                    port,
                                    FaultEvent.Type.UPGRADE_STOPS,
                                    problem + ": the upgrade stops")
                            .withDetail(FaultEvent.NODES, Target.names(batch)));
        }
        result =
                Optional.of(
                        OperationState.stopped(
                                "%s, so %s went back when %s"
                                        .formatted(
                                                String.join(", ", problems),
                                                Target.names(batch),
                                                describeProgress())));
        upgraded.values().forEach(Runnable::run);
        upgraded.clear();
        var stopped = batch.stream().filter(port -> !testbed.processes().isUp(port)).toList();
        restart(batch.stream().filter(testbed.processes()::isUp).toList());
        stopped.forEach(processes::start);
        if (!steps.isAwaited()) return;
        String cause = startFailure.isEmpty() ? String.join(", ", problems) : startFailure;
        steps.after(
                spec.down().toNanos(),
                () ->
                        steps.require(
                                false,
                                "The upgrade of %s to %s was rolled back: %s"
                                        .formatted(
                                                Target.names(batch),
                                                spec.version().orElseThrow(),
                                                cause)));
    }

    private List<Integer> dataNodes() {
        return testbed.ports().stream().filter(port -> !testbed.roles().isSentinel(port)).toList();
    }

    private Machines machines() {
        return testbed.machines().orElseThrow();
    }
}
