package hearsay.simulations.answer;

import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;

/// Names the known failure mechanisms that occurred in a run.
public final class Mechanisms {

    private Mechanisms() {}

    public static List<Mechanism> of(RunResult result) {
        var world = result.scenario().world();
        var nodes = new NodeStatuses(result);
        List<MechanismDetector> detectors = new ArrayList<>();
        if (world.platform().kubernetes().isPresent()) {
            detectors.add(new ProbeKillDetector(world.platform(), nodes));
            detectors.add(new DisruptionDetector(result, nodes));
            detectors.add(new ReplacedPodDetector(result, nodes));
        }
        if (world.hasNames()) detectors.add(new StaleNameDetector(world, result.service(), nodes));
        else detectors.add(new StrandedClientsDetector(result));
        detectors.add(new SyncLoopDetector(result));
        detectors.add(new StallFailoverDetector(world, result.shards()));

        for (var entry : result.eventLog().entries()) {
            for (var detector : detectors) detector.onEntry(entry);
            nodes.apply(entry);
        }
        List<Mechanism> found =
                new ArrayList<>(OutOfMemory.find(result.memory()).stream().toList());
        for (var detector : detectors) found.addAll(detector.mechanisms());
        return List.copyOf(found);
    }
}
