package hearsay.simulations.review.trial;

import hearsay.gossip.model.SlotSet;
import hearsay.node.server.Conditions.Condition;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Inspects a running world to check whether all slots accept writes. It sends nothing, so it does
/// not change the run.
final class Availability {

    static final long STEP_MILLIS = 100;

    /// A shorter stall, such as a fork, delays writes without failing them.
    private static final long MAX_STALL_MILLIS = 2000;

    private final Map<Host, Long> stallMillis = new HashMap<>();
    private final World world;
    private final List<Host> servers;
    private final List<Host> sentinels;

    Availability(World world) {
        this.world = world;
        servers = world.hosts();
        sentinels = world.sentinels();
    }

    void step() {
        world.runFor(TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
        for (Host server : servers) {
            if (server.isPaused()) stallMillis.merge(server, STEP_MILLIS, Long::sum);
            else stallMillis.remove(server);
        }
    }

    boolean isWritable() {
        if (!sentinels.isEmpty())
            return sentinels.stream().anyMatch(Host::isUp)
                    && servers.stream().anyMatch(this::acceptsWrites);
        var served = new SlotSet.Builder();
        for (Host server : servers) {
            var view = server.member();
            if (view != null && acceptsWrites(server)) served.addAll(view.mySlots());
        }
        return served.build().equals(SlotSet.ALL);
    }

    /// Returns true if a running master rejects requests for its own slots because the cluster as a
    /// whole is down.
    boolean survivorsRejectRequests() {
        for (Host server : servers) {
            var view = server.member();
            if (view != null && view.isMaster() && !view.mySlots().isEmpty() && !view.isOk())
                return true;
        }
        return false;
    }

    /// Returns true if a master of a cluster accepts writes for its slots without the declared
    /// data.
    boolean servesEmptyShard() {
        for (Host server : servers) {
            var view = server.member();
            var components = server.components();
            if (view == null || components == null || view.mySlots().isEmpty()) continue;
            long bytes = components.server().environment().machine().declaredData().bytes();
            if (bytes == 0 && acceptsWrites(server)) return true;
        }
        return false;
    }

    boolean allReplicasAreConnected() {
        for (Host server : servers) {
            var components = server.components();
            if (components == null) return false;
            var master = components.replication().master();
            if (master != null && !master.isUp()) return false;
        }
        return true;
    }

    static boolean isMaster(Host server) {
        var components = server.components();
        return components != null && components.replication().master() == null;
    }

    private boolean acceptsWrites(Host server) {
        var components = server.components();
        var view = server.member();
        return components != null
                && isMaster(server)
                && stallMillis.getOrDefault(server, 0L) <= MAX_STALL_MILLIS
                && !components.server().conditions().isSet(Condition.LOADING)
                && (view == null || view.isOk())
                && !components.server().conditions().isSet(Condition.TOO_FEW_REPLICAS);
    }
}
