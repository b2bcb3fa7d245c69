package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.kubernetes.PreStop;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/// The postStart and preStop hooks of the nodes' containers. A hook ends with its container.
final class LifecycleHooks {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long POLL_NANOS = 100_000_000;
    private static final long RETRY_NANOS = 1_000_000_000;

    private final WorldPlan plan;
    private final List<Host> nodes;
    private final List<Host> sentinels;
    private final KubeletClient client;
    private final EventQueue eventQueue;

    LifecycleHooks(
            WorldPlan plan,
            List<Host> nodes,
            List<Host> sentinels,
            KubeletClient client,
            EventQueue eventQueue) {
        this.plan = plan;
        this.nodes = nodes;
        this.sentinels = sentinels;
        this.client = client;
        this.eventQueue = eventQueue;
    }

    /// Introduces a node to all that are running, as soon as it has loaded its data.
    void meet(Host host) {
        after(
                host,
                RETRY_NANOS,
                () -> {
                    var status = host.status();
                    if (status == null || status.isLoading()) {
                        meet(host);
                        return;
                    }
                    for (var peer : nodes)
                        if (peer != host && peer.isUp())
                            send(host, "CLUSTER MEET " + peer.address().ip() + " " + peer.port());
                });
    }

    void preStop(Host host, PreStop hook, Runnable onFinished) {
        switch (hook) {
            case PreStop.None() -> after(host, 0, onFinished);
            case PreStop.Sleep(Duration time) -> after(host, time.toNanos(), onFinished);
            case PreStop.Failover() -> await(host, requestFailover(host), onFinished);
        }
    }

    /// @return whether the hook is done
    private BooleanSupplier requestFailover(Host host) {
        var replica = nodes.stream().filter(node -> follows(node, host)).findFirst();
        if (!host.isMaster() || replica.isEmpty()) return () -> true;
        if (plan.isCluster()) {
            send(replica.get(), "CLUSTER FAILOVER");
            return () -> !host.isMaster();
        }
        var sentinel = sentinels.stream().filter(Host::isUp).findFirst();
        if (sentinel.isEmpty()) return () -> true;
        String name = SentinelPlan.masterName(plan.shardIndexOf(host.port()));
        send(sentinel.get(), "SENTINEL FAILOVER " + name);
        return () -> {
            var status = sentinel.get().status();
            return status != null && status.advertisedPort(name).orElse(host.port()) != host.port();
        };
    }

    private static boolean follows(Host replica, Host master) {
        var status = replica.status();
        return status != null
                && status.isLinkUp()
                && status.masterPort().equals(OptionalInt.of(master.port()));
    }

    private void await(Host host, BooleanSupplier isDone, Runnable onFinished) {
        if (isDone.getAsBoolean()) after(host, 0, onFinished);
        else after(host, POLL_NANOS, () -> await(host, isDone, onFinished));
    }

    private void after(Host host, long delayNanos, Runnable task) {
        int startCount = host.startCount();
        var _ =
                eventQueue.after(
                        delayNanos,
                        () -> {
                            if (host.isUp() && host.startCount() == startCount) task.run();
                        });
    }

    private void send(Host host, String command) {
        client.send(
                host,
                command,
                TIMEOUT,
                (_, text) -> {
                    if (!text.startsWith("+"))
                        host.log().warning("A hook's " + command + " failed: " + text.strip());
                });
    }
}
