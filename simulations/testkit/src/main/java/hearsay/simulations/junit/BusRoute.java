package hearsay.simulations.junit;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Selects cluster bus messages to drop or delay:
///
/// ```
/// cluster.bus().drop(FAIL);
/// cluster.bus().from(replica).to(a, b).drop(VOTE_REQUEST);
/// cluster.bus().from(voter).delay(VOTE, Duration.ofMillis(300));
/// cluster.bus().times(1).drop(UPDATE);
/// ```
public final class BusRoute {

    private final ClusterGroup group;
    private final ExpectedFaults expectedFaults;
    private final @Nullable List<ClusterNode> from;
    private final @Nullable List<ClusterNode> to;
    private final int maxMatches;

    BusRoute(ClusterGroup group, ExpectedFaults expectedFaults) {
        this(group, expectedFaults, null, null, Integer.MAX_VALUE);
    }

    private BusRoute(
            ClusterGroup group,
            ExpectedFaults expectedFaults,
            @Nullable List<ClusterNode> from,
            @Nullable List<ClusterNode> to,
            int maxMatches) {
        this.group = group;
        this.expectedFaults = expectedFaults;
        this.from = from;
        this.to = to;
        this.maxMatches = maxMatches;
    }

    /// Selects only messages sent by one of these nodes.
    public BusRoute from(ClusterNode... senders) {
        return new BusRoute(group, expectedFaults, List.of(senders), to, maxMatches);
    }

    /// Selects only messages sent to one of these nodes.
    public BusRoute to(ClusterNode... receivers) {
        return new BusRoute(group, expectedFaults, from, List.of(receivers), maxMatches);
    }

    /// Selects only the next `count` matching messages.
    public BusRoute times(int count) {
        return new BusRoute(group, expectedFaults, from, to, count);
    }

    /// Drops the selected messages of a type. The links stay open.
    public BusFault drop(BusMessage.Type type) {
        return begin(type, -1);
    }

    /// Delays the selected messages of a type. Later messages on the same link queue behind them.
    public BusFault delay(BusMessage.Type type, Duration delay) {
        return begin(type, delay.toNanos());
    }

    /// Like [#drop(BusMessage.Type)], with the name that scenarios use.
    public BusFault drop(MessageType type) {
        return drop(toBusType(type));
    }

    /// Like [#delay(BusMessage.Type, Duration)], with the name that scenarios use.
    public BusFault delay(MessageType type, Duration delay) {
        return delay(toBusType(type), delay);
    }

    private static BusMessage.Type toBusType(MessageType type) {
        for (var each : BusMessage.Type.values())
            if (each.word().equals(type.keyword())) return each;
        throw new IllegalArgumentException(
                type + " is not sent on the cluster bus; hold it with protocol()");
    }

    private BusFault begin(BusMessage.Type type, long delayNanos) {
        var fault = group.begin(ports(from), ports(to), type.code(), delayNanos, maxMatches);
        String text = "bus().%s(%s)".formatted(delayNanos < 0 ? "drop" : "delay", type);
        return new BusFault(
                fault,
                expectedFaults.add(
                        text, fault::caught, () -> "no such message was sent on its route"));
    }

    private static int @Nullable [] ports(@Nullable List<ClusterNode> nodes) {
        return nodes == null ? null : ClusterNode.ports(nodes);
    }
}
