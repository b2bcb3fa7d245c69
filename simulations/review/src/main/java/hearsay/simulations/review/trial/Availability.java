package hearsay.simulations.review.trial;

import hearsay.gossip.model.SlotSet;
import hearsay.node.server.Conditions.Condition;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ReportedStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Inspects a running world to check whether all slots accept writes. It sends nothing, so it does
/// not change the run.
final class Availability {

    static final long STEP_MILLIS = 100;

    /// A shorter stall, such as a fork, delays writes without failing them.
    private static final long MAX_STALL_MILLIS = 2000;

    private final Map<Host, Long> stallMillis = new HashMap<>();
    private final World world;
    private final ScenarioWriter writer;
    private final List<Host> servers;
    private final List<Host> sentinels;

    Availability(World world, ScenarioWriter writer) {
        this.writer = writer;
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
            var view = clusterOf(server);
            if (view != null && acceptsWrites(server)) served.addAll(view.slots());
        }
        return served.build().equals(SlotSet.ALL);
    }

    /// Returns true if a running master rejects requests for its own slots because the cluster as a
    /// whole is down.
    boolean survivorsRejectRequests() {
        for (Host server : servers) {
            var view = clusterOf(server);
            if (view != null && view.isMaster() && !view.slots().isEmpty() && !view.isOk())
                return true;
        }
        return false;
    }

    /// Returns true if a master of a cluster accepts writes for its slots without the declared
    /// data.
    boolean servesEmptyShard() {
        for (Host server : servers) {
            var view = clusterOf(server);
            var components = server.components();
            if (view == null || components == null || view.slots().isEmpty()) continue;
            long bytes = components.server().environment().machine().declaredData().bytes();
            if (bytes == 0 && acceptsWrites(server)) return true;
        }
        return false;
    }

    boolean allReplicasAreConnected() {
        return servers.stream()
                .map(Host::status)
                .allMatch(status -> status != null && status.isInSync());
    }

    static boolean isMaster(Host server) {
        var status = server.status();
        return status != null && status.masterPort().isEmpty();
    }

    private boolean acceptsWrites(Host server) {
        var view = clusterOf(server);
        return isMaster(server)
                && stallMillis.getOrDefault(server, 0L) <= MAX_STALL_MILLIS
                && (view == null || view.isOk())
                && !isLoadingOrLacksReplicas(server);
    }

    private boolean isLoadingOrLacksReplicas(Host server) {
        if (server.status() instanceof ReportedStatus real) {
            int needed = writer.serverAt(server.port()).settings().getInt(Setting.MIN_REPLICAS);
            return real.isLoading() || real.goodReplicas().orElse(needed) < needed;
        }
        var conditions = Objects.requireNonNull(server.components()).server().conditions();
        return conditions.isSet(Condition.LOADING) || conditions.isSet(Condition.TOO_FEW_REPLICAS);
    }

    private static @Nullable ClusterStatus clusterOf(Host server) {
        var status = server.status();
        return status == null ? null : status.cluster();
    }
}
