package hearsay.simulations.simulator.world;

import hearsay.gossip.model.Address;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.simulator.world.disk.DiskSpeed;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.network.PathConditions;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/// Applies the network and disk settings of a [WorldPlan].
final class InfrastructureSetup {

    private static final Duration REORDERING_DELAY = Duration.ofMillis(50);
    private static final Latency INTRA_MACHINE_LATENCY = Latency.fixed(Duration.ofNanos(10_000));
    private static final int INTERNAL_PREFIX_LENGTH = 2;

    private final WorldPlan plan;

    InfrastructureSetup(WorldPlan plan) {
        this.plan = plan;
    }

    void configureNetwork(Network network) {
        network.conditions(
                PathConditions.of(plan.hardware().latency())
                        .withLoss(plan.hardware().loss())
                        .withDuplication(plan.hardware().duplication())
                        .withReordering(plan.hardware().reordering(), REORDERING_DELAY));
        network.setMachineBandwidth(plan.hardware().bandwidth());
    }

    /// Sets the latencies that follow from placement: low within a machine, and the configured one
    /// between zones.
    ///
    /// @param locations the location of each IP
    void applyPlacement(Network network, Map<String, Location> locations) {
        if (plan.layout().equals(Layout.NONE)) return;
        network.changePermanently(
                (from, to) -> isShared(locations, Location::machine, from, to),
                conditions -> conditions.withLatency(INTRA_MACHINE_LATENCY));
        plan.layout()
                .betweenZones()
                .ifPresent(zoneLatency ->
                        network.changePermanently(
                                (from, to) ->
                                        locations.containsKey(from)
                                                && locations.containsKey(to)
                                                && !isShared(locations, Location::zone, from, to),
                                conditions -> conditions.withLatency(zoneLatency)));
    }

    private static boolean isShared(
            Map<String, Location> locations,
            Function<Location, String> area,
            String from,
            String to) {
        var source = locations.get(from);
        var destination = locations.get(to);
        return source != null
                && destination != null
                && area.apply(source).equals(area.apply(destination));
    }

    DiskSpeed diskSpeed() {
        var sync = new LatencySampler(plan.hardware().sync());
        return new DiskSpeed(sync::sample, DiskSpeed.SSD.nanosPerByte());
    }

    /// Returns the external address of the node that listens on the given address.
    Address announcedAddress(Address internal) {
        if (isOnLoopback()) return internal.withIp(LoopbackPlan.IP);
        if (!plan.hardware().nat()) return internal;
        return internal.withIp("100" + internal.ip().substring(INTERNAL_PREFIX_LENGTH));
    }

    /// Returns the host by which other processes are configured to reach a node or Sentinel.
    String configuredHost(Address address) {
        if (isOnLoopback()) return LoopbackPlan.IP;
        return announcesHostnames() ? plan.podName(address.port()) : address.ip();
    }

    private boolean isOnLoopback() {
        return plan.platform().loopback().isPresent();
    }

    private boolean hasNat() {
        return plan.hardware().nat() || isOnLoopback();
    }

    private boolean announcesHostnames() {
        return plan.platform().kubernetes().map(KubernetesPlan::announcesHostnames).orElse(false);
    }

    /// Returns the sentinel.conf directives that make a Sentinel use names, if it does.
    String sentinelAnnounceDirectives(Address address) {
        if (isOnLoopback()) return "sentinel announce-ip " + LoopbackPlan.IP + "\n";
        if (!announcesHostnames()) return "";
        return "sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\n"
                + ("sentinel announce-ip " + configuredHost(address) + "\n");
    }

    private String podAnnounceDirectives(Address address) {
        String host = configuredHost(address);
        if (!plan.isCluster())
            return announcesHostnames() ? "replica-announce-ip " + host + "\n" : "";
        String directives = "cluster-announce-ip " + address.ip() + "\n";
        if (!announcesHostnames()) return directives;
        return directives
                + ("cluster-announce-hostname " + host + "\n")
                + "cluster-preferred-endpoint-type hostname\n";
    }

    /// Returns the redis.conf directives that make a node announce its external address or name.
    String announceDirectives(Address internal) {
        if (plan.platform().kubernetes().isPresent()) return podAnnounceDirectives(internal);
        return hasNat() ? "cluster-announce-ip " + announcedAddress(internal).ip() + "\n" : "";
    }

    /// Sets up NAT so that the node is reachable at its external address.
    void configureNat(Network network, Address internal) {
        if (!hasNat()) return;
        String externalIp = announcedAddress(internal).ip();
        network.nat().forward(externalIp, internal.port(), internal.ip(), internal.port());
        network.nat().forward(externalIp, internal.busPort(), internal.ip(), internal.busPort());
        network.nat().masquerade(internal.ip(), externalIp);
    }
}
