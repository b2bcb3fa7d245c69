package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Matches the members of deployments with the pods of StatefulSets.
final class PodLayout {

    private PodLayout() {}

    /// Returns true if each running member is in a pod of its kind, and each server pod has a
    /// member. Otherwise adds a doubt.
    static boolean check(List<Deployment> deployments, Manifests manifests, Notices notices) {
        Set<String> serverPods = new HashSet<>();
        Set<String> sentinelPods = new HashSet<>();
        for (StatefulSet set : manifests.statefulSets()) {
            if (set.server().isPresent()) serverPods.addAll(set.pods());
            if (set.hasSentinel()) sentinelPods.addAll(set.pods());
        }
        List<Member> members =
                deployments.stream()
                        .flatMap(deployment -> deployment.members(Member::isUp).stream())
                        .toList();
        List<Member> unmatched =
                members.stream()
                        .filter(member ->
                                !(member.isSentinel() ? sentinelPods : serverPods)
                                        .contains(member.podName()))
                        .toList();
        if (!unmatched.isEmpty()) {
            notices.doubt(
                    "No pod of the StatefulSets %s is known to run %s. Provide the output of kubectl get pods -o wide with --places, and the StatefulSets of all members.",
                    Member.abbreviate(
                            manifests.statefulSets().stream().map(StatefulSet::name).toList()),
                    Member.names(unmatched));
            return false;
        }
        members.stream()
                .filter(member -> !member.isSentinel())
                .map(Member::podName)
                .forEach(serverPods::remove);
        if (!serverPods.isEmpty())
            notices.doubt(
                    "The manifests have pods without a running member: %s. Start them, or provide the manifests that are deployed.",
                    Member.abbreviate(serverPods.stream().sorted().toList()));
        return serverPods.isEmpty();
    }
}
