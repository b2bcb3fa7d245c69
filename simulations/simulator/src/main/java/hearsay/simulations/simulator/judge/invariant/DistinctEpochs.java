package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import java.util.TreeMap;

/// Checks that no two masters have the same config epoch once the cluster is quiescent.
///
/// Source: Redis Cluster specification, "configEpoch conflicts resolution algorithm".
final class DistinctEpochs extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "epochs-differ",
                    "Once the cluster has settled, no two masters have the same config epoch.");

    private final InvariantContext context;

    DistinctEpochs(InvariantContext context) {
        super(INVARIANT);
        this.context = context;
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        var byEpoch = new TreeMap<Long, InspectedNode>();
        for (var node : context.nodes()) {
            if (!node.isRunning() || !node.isMaster()) continue;
            var previous = byEpoch.put(node.configEpoch(), node);
            if (previous == null) continue;
            reportViolation(
                    context.nanos(),
                    node.name(),
                    "%s and %s both have config epoch %s"
                            .formatted(previous.name(), node.name(), node.configEpoch()));
        }
        if (byEpoch.size() > 1) examined(byEpoch.size());
    }
}
