package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.review.manifest.DisruptionBudget;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// The limits on the number of pods that a rolling update or a drain stops at the same time.
///
/// @param subject a phrase for the limits, which takes a verb in the singular
/// @param isCertain false if an operator may stop fewer pods at once than the limits allow
record ConcurrencyLimits(
        Topic topic, List<Limit> limits, String subject, String remedy, boolean isCertain) {

    record Limit(Set<String> pods, int allowed) {}

    /// Each StatefulSet is updated independently, and `helm upgrade` starts all at once.
    static ConcurrencyLimits ofRollingUpdate(Manifests manifests) {
        List<StatefulSet> sets = manifests.serverSets();
        boolean isOperated = sets.size() > 1 && sets.stream().anyMatch(StatefulSet::isOperated);
        return new ConcurrencyLimits(
                Topic.ROLLING_UPDATE,
                manifests.statefulSets().stream()
                        .map(set -> new Limit(Set.copyOf(set.pods()), set.updatesAtOnce()))
                        .toList(),
                (isOperated
                                ? "unless their operator takes them in turn, an update of "
                                : "an update of ")
                        + (sets.size() == 2
                                ? sets.getFirst().name() + " and " + sets.getLast().name()
                                : Member.abbreviate(sets.stream().map(StatefulSet::name).toList())),
                sets.size() > 1
                        ? "Update one StatefulSet at a time, one pod at a time."
                        : "Update one pod at a time, and give each master a replica.",
                !isOperated);
    }

    /// A drain waits for nothing but the budgets: without one, the next node is drained as soon as
    /// the pods of the last have stopped.
    static ConcurrencyLimits ofDrain(Manifests manifests) {
        List<DisruptionBudget> budgets =
                manifests.budgets().stream()
                        .filter(budget ->
                                manifests.statefulSets().stream()
                                        .anyMatch(set ->
                                                set.pods().stream()
                                                        .anyMatch(budget.pods()::contains)))
                        .toList();
        return new ConcurrencyLimits(
                Topic.DRAIN,
                budgets.stream()
                        .map(budget -> new Limit(budget.pods(), budget.allowedDisruptions()))
                        .toList(),
                budgets.isEmpty()
                        ? "no PodDisruptionBudget in the input selects these pods, so draining one node after another"
                        : "within the PodDisruptionBudget %s, draining one node after another"
                                .formatted(
                                        Member.abbreviate(
                                                budgets.stream()
                                                        .map(DisruptionBudget::name)
                                                        .toList())),
                "Use one budget with maxUnavailable: 1 for all server pods, and give each master a replica.",
                true);
    }

    /// Returns how many of these pods can be stopped at once.
    long maxStopped(Collection<String> pods) {
        long count = pods.stream().filter(pod -> limitCount(pod) == 0).count();
        for (Limit limit : limits)
            count +=
                    Math.min(limit.allowed(), pods.stream().filter(limit.pods()::contains).count());
        return Math.min(count, pods.size());
    }

    /// The eviction API refuses a pod that more than one budget selects.
    boolean isBlocked(String pod) {
        return limitCount(pod) > 1
                || limits.stream()
                        .anyMatch(limit -> limit.allowed() == 0 && limit.pods().contains(pod));
    }

    private long limitCount(String pod) {
        return limits.stream().filter(limit -> limit.pods().contains(pod)).count();
    }
}
