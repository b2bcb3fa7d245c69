package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.simulator.world.ManagedPlan;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.network.DnsPlan;
import java.time.Duration;

/// The time that a healthy world may need to recover after its faults have healed.
public final class SettleTime {

    /// Sentinels demote a returning master whatever the timeouts are: up to two INFO periods of 10
    /// s pass, and its full sync then waits 5 s for `repl-diskless-sync-delay`.
    private static final Duration SENTINEL_SETTLE_TIME = Duration.ofSeconds(30);

    /// Slow lookups put Sentinels into TILT mode, which lasts this long after the last one.
    public static final Duration TILT_PERIOD = Duration.ofSeconds(30);

    private SettleTime() {}

    /// Adds every timeout for which a recovery may have to wait, because one can follow another.
    public static Duration defaultOf(WorldPlan world) {
        return usualOf(world)
                .plus(world.detectionTimeout().multipliedBy(2))
                .plus(world.longestSeconds("repl-timeout", 60))
                .plus(world.longestSeconds("repl-diskless-sync-delay", 5))
                .plus(ofSentinels(world.sentinelPlan()))
                .plus(world.platform().kubernetes().map(SettleTime::ofPod).orElse(Duration.ZERO));
    }

    /// Returns the time of a recovery that meets no stale connection and no failed attempt.
    public static Duration usualOf(WorldPlan world) {
        return ofProtocol(world).plus(ofNames(world));
    }

    /// Sentinels repoint a replica that missed a failover after one `failover-timeout`, and repeat
    /// a failover after two.
    private static Duration ofSentinels(SentinelPlan plan) {
        return plan.isNone() ? Duration.ZERO : plan.failoverTimeout().multipliedBy(2);
    }

    private static Duration ofPod(KubernetesPlan plan) {
        return plan.probes().values().stream()
                .map(probe ->
                        probe.initialDelay().plus(probe.period().multipliedBy(probe.successes())))
                .reduce(plan.gracePeriod().plus(plan.startDelay()), Duration::plus);
    }

    private static Duration ofProtocol(WorldPlan world) {
        Duration time = Duration.ofSeconds(10).plus(world.nodeTimeout().multipliedBy(5));
        boolean isTooShort =
                !world.sentinelPlan().isNone() && time.compareTo(SENTINEL_SETTLE_TIME) < 0;
        return isTooShort ? SENTINEL_SETTLE_TIME : time;
    }

    /// Nodes and clients that use names can begin to recover only when their caches have expired.
    private static Duration ofNames(WorldPlan world) {
        if (world.platform().kubernetes().filter(KubernetesPlan::announcesHostnames).isEmpty()
                && world.managed().filter(ManagedPlan::usesDns).isEmpty()) return Duration.ZERO;
        DnsPlan dns = world.platform().dns();
        return dns.propagation()
                .plus(dns.ttl())
                .plus(world.sentinelPlan().isNone() ? Duration.ZERO : TILT_PERIOD);
    }
}
