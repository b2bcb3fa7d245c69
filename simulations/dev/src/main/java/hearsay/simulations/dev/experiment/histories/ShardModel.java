package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import java.util.LinkedHashMap;
import java.util.Map;

/// The generator's guess at each node's role, so that most of its steps are accepted. A wrong guess
/// only yields a step that the servers reject, which is compared as well.
final class ShardModel {

    private final Map<TargetProcess, TargetProcess> masterByReplica = new LinkedHashMap<>();

    ShardModel() {
        int masterCount = TargetProcess.COUNT / 2;
        for (int i = 0; i < masterCount; i++)
            masterByReplica.put(TargetProcess.node(masterCount + i), TargetProcess.node(i));
    }

    boolean isReplica(TargetProcess node) {
        return masterByReplica.containsKey(node);
    }

    /// Returns the master of a node's shard, which may be the node itself.
    TargetProcess masterOf(TargetProcess node) {
        return masterByReplica.getOrDefault(node, node);
    }

    void apply(Step step) {
        switch (step) {
            case Step.Inject(Fault.ManualFailover _, var node) -> promote(node);
            case Step.RepeatFailover(var node, int count) when count % 2 == 1 -> promote(node);
            case Step.Inject(var fault, var node) when !fault.equals(Step.CUT) ->
                    masterByReplica.keySet().stream()
                            .filter(replica -> masterOf(replica).equals(node))
                            .findFirst()
                            .ifPresent(this::promote);
            case Step.Replicate(var node, var master)
                    when !isReplica(master) && !node.equals(master) ->
                    masterByReplica.put(node, master);
            case Step.Wipe(var node) -> masterByReplica.remove(node);
            case Step.ResetNode(var node, boolean _) -> masterByReplica.remove(node);
            default -> {}
        }
    }

    private void promote(TargetProcess replica) {
        TargetProcess oldMaster = masterByReplica.remove(replica);
        if (oldMaster == null) return;
        masterByReplica.replaceAll((_, master) -> master.equals(oldMaster) ? replica : master);
        masterByReplica.put(oldMaster, replica);
    }
}
