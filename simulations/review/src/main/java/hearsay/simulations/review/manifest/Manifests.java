package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notice;
import java.util.List;
import java.util.stream.Collectors;

/// The parts of a set of manifests that concern Redis.
///
/// @param statefulSets empty if the manifests cannot be reviewed; a notice then says why
/// @param unmodelled a clause for each script or controller whose effects are not known
public record Manifests(
        List<StatefulSet> statefulSets,
        List<DisruptionBudget> budgets,
        List<String> unmodelled,
        boolean trustsScripts,
        List<Notice> notices) {

    public Repetitions repetitions() {
        return new Repetitions(
                statefulSets.stream().map(StatefulSet::name).collect(Collectors.toSet()));
    }

    /// Returns true if no script, init container or operator can make a pod differ from what the
    /// manifests show, or the user says that none does.
    public boolean showsAllOf(StatefulSet set) {
        boolean isExact = set.server().flatMap(server -> server.config().inexactReason()).isEmpty();
        return trustsScripts || (isExact && !set.isOperated() && !set.hasInitContainers());
    }

    public List<StatefulSet> serverSets() {
        return statefulSets.stream().filter(set -> set.server().isPresent()).toList();
    }
}
