package hearsay.simulations.answer;

import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Names the known failure mechanisms that occurred in a run, from its event log.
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
        detectors.add(new SyncLoopDetector(world, result.history(), result.service().replicas()));
        detectors.add(new StallFailoverDetector(world, result.shards()));

        for (var entry : result.eventLog().entries()) {
            for (var detector : detectors) detector.onEntry(entry);
            nodes.apply(entry);
        }
        return Stream.concat(
                        OutOfMemory.find(result.memory()).stream(),
                        detectors.stream().flatMap(detector -> detector.mechanisms().stream()))
                .toList();
    }
}
