package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.kubernetes.DisruptionBudget;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.kubernetes.NodeDrain;
import hearsay.simulations.simulator.world.kubernetes.StatefulSetController;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// The Kubernetes of a world: connects its StatefulSets, disruption budget and drains to the pods.
public final class ControlPlane {

    private final WorldPlan world;
    private final KubernetesPlan plan;
    private final EventQueue eventQueue;
    private final EventLog eventLog;
    private final SortedMap<Integer, Location> locations;
    private final StatefulSet nodes;
    private final StatefulSet sentinels;

    /// The drains that are going on, with the times of their starts.
    private final Map<NodeDrain, Long> drains = new LinkedHashMap<>();

    private Runnable replacementListener = () -> {};

    /// Takes over processes that are running and ready.
    ControlPlane(
            WorldPlan world,
            List<Host> nodeHosts,
            List<Host> sentinelHosts,
            Network network,
            Dns dns,
            Simulation simulation,
            EventLog eventLog) {
        this.world = world;
        this.eventLog = eventLog;
        plan = world.platform().kubernetes().orElseThrow();
        eventQueue = simulation.eventQueue();
        locations = world.locations();
        var client = new KubeletClient(network, eventQueue, Login.ofClients(world));
        var services =
                new Pod.Services(
                        eventQueue,
                        client,
                        new LifecycleHooks(world, nodeHosts, sentinelHosts, client, eventQueue),
                        new PodAddresses(network, dns, nodeHosts, sentinelHosts));
        var rng = simulation.nextRandom();
        nodes = new StatefulSet(plan, nodeHosts, services, rng);
        sentinels = new StatefulSet(plan.forSentinels(), sentinelHosts, services, rng);
    }

    /// Sets the action to run whenever a deleted pod is gone, and when a drain is complete.
    public void onPodReplaced(Runnable listener) {
        replacementListener = listener;
    }

    /// Returns a test of whether the request is still being carried out. A deletion is not awaited.
    public BooleanSupplier apply(Fault.OnPods request, List<Host> targets) {
        return switch (request) {
            case Fault.DeletePod deletion -> {
                for (var host : targets) delete(host.port(), deletion, Cause.DELETION);
                yield () -> false;
            }
            case Fault.RollingUpdate() -> {
                nodes.update(targets);
                sentinels.update(targets);
                yield () -> nodes.isUpdating || sentinels.isUpdating;
            }
            case Fault.Drain(int parallel) -> {
                var drain = drain(targets, parallel);
                yield () -> drains.containsKey(drain);
            }
        };
    }

    private void delete(int port, Fault.DeletePod request, Cause cause) {
        var set = setOf(port);
        int ordinal = set.ordinalOf(port);
        if (set.controller.isMissing(ordinal)) return;
        set.pods.get(ordinal).delete(request, cause);
        set.handle(new StatefulSetController.Event.PodDeleted(ordinal));
    }

    private StatefulSet setOf(int port) {
        return nodes.ordinalOf(port) >= 0 ? nodes : sentinels;
    }

    // ---- Drains, which identify pods by port. ----

    private NodeDrain drain(List<Host> targets, int parallel) {
        Map<String, List<Integer>> machines = new LinkedHashMap<>();
        for (var host : targets) {
            String machine = Objects.requireNonNull(locations.get(host.port())).machine();
            machines.computeIfAbsent(machine, _ -> new ArrayList<>()).add(host.port());
        }
        var drain = new NodeDrain(List.copyOf(machines.values()), parallel);
        drains.put(drain, eventQueue.nanos());
        logRollout(Cause.DRAIN, false, eventQueue.nanos());
        handle(drain, new NodeDrain.Event.Started());
        return drain;
    }

    private void tellDrains(NodeDrain.Event event) {
        for (var drain : List.copyOf(drains.keySet())) handle(drain, event);
    }

    private void handle(NodeDrain drain, NodeDrain.Event event) {
        for (var effect : drain.on(event)) {
            switch (effect) {
                case NodeDrain.Effect.Evict(int port, Duration delay) -> {
                    var _ = eventQueue.after(delay.toNanos(), () -> evict(drain, port));
                }
                case NodeDrain.Effect.ReportComplete() -> {
                    logRollout(Cause.DRAIN, true, Objects.requireNonNull(drains.remove(drain)));
                    replacementListener.run();
                }
            }
        }
    }

    private void evict(NodeDrain drain, int port) {
        if (!drain.awaits(port)) return;
        var set = setOf(port);
        int ordinal = set.ordinalOf(port);
        var pod = set.pods.get(ordinal);
        if (set.controller.isMissing(ordinal)) {
            handle(drain, new NodeDrain.Event.PodRemoved(port));
        } else if (!set.controller.isPresent(ordinal)) {
            return; // It is terminating already.
        } else if (set == sentinels || pod.isPending() || isWithinBudget(ordinal)) {
            delete(port, Fault.DeletePod.DEFAULT, Cause.DRAIN);
        } else {
            String text = "pod " + pod.name() + " is not evicted, because of the disruption budget";
            pod.host().logEvent(WorldEvent.of(PlatformEvents.EVICTION_REFUSED, text));
            handle(drain, new NodeDrain.Event.EvictionRefused(port));
        }
    }

    private boolean isWithinBudget(int ordinal) {
        if (plan.budget().isEmpty()) return true;
        var budget = plan.budget().get();
        int shard = world.shardIndexOf(world.firstPort() + ordinal);
        int selected = 0;
        int healthy = 0;
        for (int other = 0; other < nodes.pods.size(); other++) {
            if (budget.scope() == DisruptionBudget.Scope.SHARD
                    && world.shardIndexOf(world.firstPort() + other) != shard) continue;
            selected++;
            if (nodes.controller.isHealthy(other)) healthy++;
        }
        return budget.allowsEviction(selected, healthy, nodes.controller.isHealthy(ordinal));
    }

    private void logRollout(Cause cause, boolean isComplete, long startNanos) {
        String text = "the " + cause + (isComplete ? " is complete" : " begins");
        eventLog.note(
                EventLogEntry.WORLD,
                WorldEvent.of(PlatformEvents.ROLLOUT, text)
                        .withDetail(PlatformEvents.CAUSE, cause)
                        .withDetail(PlatformEvents.IS_COMPLETE, isComplete)
                        .withDetail(PlatformEvents.NANOS, eventQueue.nanos() - startNanos));
    }

    private final class StatefulSet implements Pod.Listener {

        private final StatefulSetController controller;
        private final List<Pod> pods = new ArrayList<>();
        private boolean isUpdating;
        private long updateStartNanos;

        StatefulSet(
                KubernetesPlan setPlan,
                List<Host> hosts,
                Pod.Services services,
                RandomGenerator rng) {
            controller = new StatefulSetController(setPlan, hosts.size());
            for (var host : hosts) {
                var pod = new Pod(world.podName(host.port()), host, setPlan, services, this, rng);
                pods.add(pod);
                host.supervise(pod);
                // A node that the plan leaves down is like one whose machine is.
                if (!host.isUp()) pod.onPowerLost();
            }
        }

        /// Returns -1 if the port is not in this set.
        int ordinalOf(int port) {
            int ordinal = pods.isEmpty() ? -1 : port - pods.getFirst().host().port();
            return ordinal >= 0 && ordinal < pods.size() ? ordinal : -1;
        }

        void update(List<Host> targets) {
            var ordinals =
                    targets.stream()
                            .map(host -> ordinalOf(host.port()))
                            .filter(i -> i >= 0)
                            .toList();
            if (ordinals.isEmpty()) return;
            if (!isUpdating) {
                updateStartNanos = eventQueue.nanos();
                logRollout(Cause.ROLLING_UPDATE, false, updateStartNanos);
            }
            isUpdating = true;
            handle(new StatefulSetController.Event.UpdateRequested(ordinals));
        }

        @Override
        public void onReadinessChanged(Pod pod, boolean isReady) {
            handle(new StatefulSetController.Event.ReadinessChanged(pods.indexOf(pod), isReady));
            if (controller.isHealthy(pods.indexOf(pod)))
                tellDrains(new NodeDrain.Event.PodReady(pod.host().port()));
        }

        @Override
        public void onRemoved(Pod pod) {
            replacementListener.run();
            // The replacement can be ready within the controller's turn.
            tellDrains(new NodeDrain.Event.PodRemoved(pod.host().port()));
            handle(new StatefulSetController.Event.PodRemoved(pods.indexOf(pod)));
        }

        void handle(StatefulSetController.Event event) {
            controller.on(event, eventQueue.nanos()).forEach(this::apply);
        }

        private void apply(StatefulSetController.Effect effect) {
            switch (effect) {
                case StatefulSetController.Effect.CreatePod(int pod) -> pods.get(pod).create();
                case StatefulSetController.Effect.DeletePod(int pod) ->
                        pods.get(pod).delete(Fault.DeletePod.DEFAULT, Cause.ROLLING_UPDATE);
                case StatefulSetController.Effect.SetTimer(Duration delay) -> {
                    var _ =
                            eventQueue.after(
                                    delay.toNanos(),
                                    () -> handle(new StatefulSetController.Event.TimerFired()));
                }
                case StatefulSetController.Effect.ReportUpdateComplete() -> {
                    isUpdating = false;
                    logRollout(Cause.ROLLING_UPDATE, true, updateStartNanos);
                }
            }
        }
    }
}
