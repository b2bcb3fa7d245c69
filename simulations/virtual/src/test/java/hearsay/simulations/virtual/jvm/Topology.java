package hearsay.simulations.virtual.jvm;

import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.List;

/// The deployments that client libraries are tested with.
public enum Topology {
    SINGLE(WorldPlan.of(1, 0, Duration.ofSeconds(2))),
    SENTINEL(WorldPlan.ofSentinels(2, SentinelPlan.of(3, Duration.ofSeconds(1)))),
    CLUSTER(WorldPlan.of(3, 1, Duration.ofSeconds(1)));

    private final WorldPlan plan;

    Topology(WorldPlan plan) {
        // Otherwise replicas sync only after five seconds, and cannot be promoted until then.
        this.plan = plan.withDirective("repl-diskless-sync-delay", "0");
    }

    /// Returns a world that is ready to serve.
    World start(long seed) {
        var world = new World(plan, seed);
        world.runFor(Duration.ofSeconds(3).toNanos());
        return world;
    }

    /// Returns the `host:port` of each process that a client is configured with.
    List<String> addresses(World world) {
        var hosts = this == SENTINEL ? world.sentinels() : world.hosts();
        return hosts.stream().map(host -> host.ip() + ":" + host.port()).toList();
    }
}
