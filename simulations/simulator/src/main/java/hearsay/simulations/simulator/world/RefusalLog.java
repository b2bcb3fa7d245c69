package hearsay.simulations.simulator.world;

import hearsay.node.parts.NodeComponents;
import hearsay.node.server.Conditions.Condition;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The times in which the modelled processes of a host would not have executed a write. It only
/// reads their state, so it does not change the run.
public final class RefusalLog {

    /// The conditions that stop a write, in the order in which a node checks them.
    private static final Condition[] OBSTACLES = {
        Condition.DISK_ERROR,
        Condition.TOO_FEW_REPLICAS,
        Condition.READ_ONLY,
        Condition.LOADING,
        Condition.BUSY,
        Condition.ALL_PAUSED,
        Condition.WRITES_PAUSED
    };

    /// @param condition [Condition#MEMORY_LIMITED] stands for a node that is above its limit
    /// @param untilNanos `Long.MAX_VALUE` while it lasts
    public record Refusal(Condition condition, long fromNanos, long untilNanos) {}

    /// A time in which the event loop was blocked.
    public record Stall(long fromNanos, long untilNanos) {}

    /// Shorter stalls are only slow replies.
    private static final long MIN_STALL_NANOS = 50_000_000;

    private final EventQueue clock;
    private final List<Stall> stalls = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();
    private @Nullable Condition current;

    RefusalLog(EventQueue clock) {
        this.clock = clock;
    }

    public List<Refusal> all() {
        return List.copyOf(refusals);
    }

    public List<Stall> stalls() {
        return List.copyOf(stalls);
    }

    void onTurn(NodeComponents node) {
        change(findObstacle(node));
    }

    /// Records a stall when its end is known, which may be in advance.
    void onStall(long fromNanos, long untilNanos) {
        if (untilNanos - fromNanos < MIN_STALL_NANOS) return;
        // The node serves between two stalls, so they must not touch.
        boolean touches = !stalls.isEmpty() && stalls.getLast().untilNanos == fromNanos;
        stalls.add(new Stall(touches ? fromNanos + 1 : fromNanos, untilNanos));
    }

    void onExit() {
        change(null);
        stalls.replaceAll(
                each -> new Stall(each.fromNanos, Math.min(each.untilNanos, clock.nanos())));
    }

    private static @Nullable Condition findObstacle(NodeComponents node) {
        var conditions = node.server().conditions();
        for (Condition obstacle : OBSTACLES) if (conditions.isSet(obstacle)) return obstacle;
        if (!conditions.isSet(Condition.MEMORY_LIMITED)) return null;
        var eviction = node.server().eviction();
        boolean isFull = eviction.isFullWithoutEviction() || eviction.currentOverLimitMillis() > 0;
        return isFull ? Condition.MEMORY_LIMITED : null;
    }

    private void change(@Nullable Condition next) {
        if (next == current) return;
        if (current != null)
            refusals.add(new Refusal(current, refusals.removeLast().fromNanos, clock.nanos()));
        if (next != null) refusals.add(new Refusal(next, clock.nanos(), Long.MAX_VALUE));
        current = next;
    }
}
