package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.review.manifest.ServerState.Phase;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The behaviour of the servers' hooks and probes on a copy of the deployment.
///
/// @param hooks the effect of the preStop hook, by StatefulSet
/// @param failingPhases the phases in which a probe failed, by [#probeKey]
public record Observations(
        boolean wasRun,
        Map<String, PreStop> hooks,
        Map<String, Set<Phase>> failingPhases,
        List<Notice> notices) {

    public static final Observations NONE = new Observations(false, Map.of(), Map.of(), List.of());

    public static String probeKey(String statefulSet, String probe) {
        return statefulSet + "/" + probe;
    }
}
