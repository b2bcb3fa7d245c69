package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.List;

/// Finds a server to which two groups under the same Sentinels give different roles.
public final class GroupOverlap {
    private GroupOverlap() {}

    public static void check(List<Deployment> deployments, Notices notices) {
        List<Deployment> groups =
                deployments.stream().filter(each -> each.monitor().isPresent()).toList();
        for (Deployment group : groups)
            for (Member replica : group.members(Member::isReplica))
                for (Deployment other : groups)
                    if (!nameOf(other).equals(nameOf(group))
                            && other.masters().stream()
                                    .anyMatch(master -> isSameServer(master, replica)))
                        notices.flaw(
                                Flaw.certain(
                                        "%s is a replica of %s and the master of %s, so the Sentinels change its role back and forth, and a sync discards its data. Correct one group's address."
                                                .formatted(
                                                        replica.addressName(),
                                                        nameOf(group),
                                                        nameOf(other))));
    }

    private static boolean isSameServer(Member first, Member second) {
        return !first.address().host().isEmpty()
                && first.addressName().equals(second.addressName());
    }

    private static String nameOf(Deployment group) {
        return group.monitor().orElseThrow().name();
    }
}
