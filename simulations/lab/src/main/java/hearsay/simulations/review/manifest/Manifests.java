package hearsay.simulations.review.manifest;

import hearsay.simulations.deployment.Notice;
import java.util.List;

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

    public List<StatefulSet> serverSets() {
        return statefulSets.stream().filter(set -> set.server().isPresent()).toList();
    }
}
