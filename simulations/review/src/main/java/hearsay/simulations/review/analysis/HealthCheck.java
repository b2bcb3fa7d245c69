package hearsay.simulations.review.analysis;

import hearsay.gossip.model.Slot;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Reports a deployment's existing problems, and the facts that are missing from the review's
/// input.
public final class HealthCheck {

    /// Ten times the default replication backlog of Redis 7.2.
    private static final long LARGE_LAG_BYTES = 10L << 20;

    private final Deployment deployment;
    private final Notices notices;

    private HealthCheck(Deployment deployment, Notices notices) {
        this.deployment = deployment;
        this.notices = notices;
    }

    /// Adds outages, warnings and assumptions.
    ///
    /// @return whether some slots refuse writes now
    public static boolean run(Deployment deployment, Notices notices) {
        var check = new HealthCheck(deployment, notices);
        boolean isDown = check.checkUnassignedSlots();
        isDown |= check.checkFailedMasters();
        isDown |= check.checkRefusedWrites();
        check.checkMembers();
        check.checkOpenSlots();
        check.checkSettings();
        check.checkMissingInfo();
        return isDown;
    }

    /// Returns the members that have failed or do not replicate.
    public static List<Member> unhealthyMembers(Deployment deployment) {
        return deployment.members(
                member -> !member.isUp() || (member.isReplica() && !member.isReplicating()));
    }

    private boolean checkUnassignedSlots() {
        int unassignedCount = deployment.unassignedSlots().size();
        if (unassignedCount == 0) return false;
        notices.outage(
                "This cluster is down now: %s of %s slots have no master. Start the missing masters or assign the"
                        + " slots. If the input was cut off, provide all of it.",
                unassignedCount, Slot.COUNT);
        return true;
    }

    private boolean checkFailedMasters() {
        List<Member> failedMasters =
                deployment.masters().stream().filter(master -> !master.isUp()).toList();
        if (failedMasters.isEmpty()) return false;
        boolean isCertain =
                failedMasters.stream()
                        .allMatch(master -> master.health().state() == Health.State.FAILED);
        String state =
                isCertain
                        ? (failedMasters.size() == 1 ? "has failed" : "have failed")
                        : "cannot be reached";
        Set<String> ids =
                failedMasters.stream()
                        .map(Member::id)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        if (!deployment.isCluster()) {
            notices.outage(
                    "The master %s is down now: %s %s, and %s.",
                    deployment.monitor().orElseThrow().name(),
                    Member.names(failedMasters),
                    state,
                    Impact.of(deployment, ids)
                            .cause()
                            .map(FailureCause::text)
                            .orElse("no replica has taken over yet"));
            return true;
        }
        int slots = failedMasters.stream().mapToInt(master -> master.slots().size()).sum();
        notices.outage(
                "This cluster is down now: %s slots belong to %s, which %s.",
                slots == Slot.COUNT ? "all" : slots + " of " + Slot.COUNT,
                Member.names(failedMasters),
                state);
        notices.outage("%s", recoveryAdvice(failedMasters, ids));
        return true;
    }

    private String recoveryAdvice(List<Member> failedMasters, Set<String> ids) {
        if (failedMasters.stream()
                .anyMatch(master -> Impact.connectedReplicas(deployment, master, ids).isEmpty()))
            return "Some of these slots have no running copy. Start the master or one of its replicas with its data."
                    + " Only if the data may be lost, reassign the slots: redis-cli --cluster fix.";
        String redisCliCommand =
                Impact.connectedReplicas(deployment, failedMasters.getFirst(), ids)
                        .getFirst()
                        .address()
                        .redisCliPrefix();
        int voterCount = deployment.masters().size();
        int remainingVoterCount = voterCount - failedMasters.size();
        if (remainingVoterCount > voterCount / 2)
            return "No replica has taken over yet. If none does within seconds, promote one: %s CLUSTER FAILOVER FORCE"
                    .formatted(redisCliCommand);
        return ("No replica can be elected, because only masters with slots vote, and %s of %s are left. If the"
                        + " others are really gone, promote one: %s CLUSTER FAILOVER TAKEOVER")
                .formatted(remainingVoterCount, voterCount, redisCliCommand);
    }

    private boolean checkRefusedWrites() {
        List<Member> refusingMasters =
                deployment.masters().stream()
                        .filter(master ->
                                master.isUp()
                                        && Impact.connectedReplicas(deployment, master, Set.of())
                                                        .size()
                                                < master.minReplicas())
                        .toList();
        if (!refusingMasters.isEmpty())
            notices.outage(
                    "Writes are refused now by %s: fewer replicas are connected than min-replicas-to-write demands.",
                    Member.names(refusingMasters));
        return !refusingMasters.isEmpty();
    }

    private void checkMembers() {
        Predicate<Member> hasNoSlots = member -> !member.hasSlots();
        warn(
                hasNoSlots.and(member -> member.health().state() == Health.State.FAILED),
                "Failed already: %s.");
        warn(
                hasNoSlots.and(member -> member.health().state() == Health.State.SUSPECTED),
                "Not reachable, and counted as failed: %s.");
        warn(
                member -> member.isReplica() && member.isUp() && !member.isReplicating(),
                "The replication link is down on %s. Check masterauth and the replica's log.");
        warn(
                member -> member.isReplicating() && deployment.masterOf(member).isEmpty(),
                "Not following a master with slots, and so protecting none: %s.");
        warn(
                member -> member.isReplica() && member.isUp() && !member.isPromotable(),
                deployment.isCluster()
                        ? "Never promoted, because of cluster-replica-no-failover: %s."
                        : "Never promoted, because of replica-priority 0: %s.");
        warn(
                this::lagsFarBehind,
                "More than 10 MB behind the master, which a failover would lose: %s.");
        deployment
                .monitor()
                .ifPresent(monitor -> {
                    if (monitor.quorum() > deployment.sentinels().size())
                        notices.warning(
                                "The quorum of %s is %s, but the number of Sentinels is %s.",
                                monitor.name(), monitor.quorum(), deployment.sentinels().size());
                });
    }

    private boolean lagsFarBehind(Member member) {
        long masterOffset =
                deployment
                        .masterOf(member)
                        .map(master -> master.health().offset().orElse(0))
                        .orElse(0L);
        return member.isReplicating()
                && masterOffset - member.health().offset().orElse(masterOffset) > LARGE_LAG_BYTES;
    }

    private void warn(Predicate<Member> condition, String format) {
        List<Member> matches = deployment.members(condition);
        if (!matches.isEmpty()) notices.warning(format, Member.names(matches));
    }

    private void checkOpenSlots() {
        List<String> slots =
                deployment.openSlots().stream().map(open -> Integer.toString(open.slot())).toList();
        if (!slots.isEmpty())
            notices.warning(
                    "A migration is unfinished: %s %s %s open. redis-cli --cluster fix completes it.",
                    slots.size() == 1 ? "slot" : "slots",
                    Member.abbreviate(slots),
                    slots.size() == 1 ? "is" : "are");
    }

    private void checkSettings() {
        List<String> assumedSettings = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            if (!setting.isUsuallyShared() || !setting.appliesTo(deployment.isCluster())) continue;
            String commonValue = deployment.settings().get(setting);
            List<String> deviations =
                    deployment
                            .members(member -> !member.settings().get(setting).equals(commonValue))
                            .stream()
                            .map(member -> member.settings().get(setting) + " on " + member.name())
                            .toList();
            if (!deviations.isEmpty())
                notices.warning(
                        "%s is %s, but %s.",
                        setting.directive(), commonValue, Member.abbreviate(deviations));
            if (!deployment.settings().isKnown(setting) && setting != Setting.MIN_REPLICAS_MAX_LAG)
                assumedSettings.add(setting.directive() + " " + commonValue);
        }
        if (!assumedSettings.isEmpty())
            notices.assumption(
                    "Default settings are assumed: %s.", String.join(", ", assumedSettings));
        if (deployment.version().isEmpty())
            notices.assumption("The input has no INFO server. Redis 7.2 is assumed.");
    }

    private void checkMissingInfo() {
        List<Member> unknownLinks =
                deployment.members(member ->
                        member.isReplicating() && member.health().link() == Health.Link.UNKNOWN);
        if (!unknownLinks.isEmpty())
            notices.assumption(
                    "Without INFO replication, the input cannot show a broken link on %s. The links are assumed"
                            + " to be up; a review of the running servers (--port) checks them.",
                    Member.names(unknownLinks));
        List<Member> unknownPriorities =
                deployment.members(member ->
                        member.isReplicating() && !member.settings().isKnown(Setting.PRIORITY));
        if (!deployment.isCluster() && !unknownPriorities.isEmpty())
            notices.assumption(
                    "The input does not show the replica-priority of %s. The default is assumed.",
                    Member.names(unknownPriorities));
    }
}
