package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.state.NodeStates;
import hearsay.simulations.faults.fault.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// Finds the incidents on a timeline.
public final class IncidentFinder {

    /// Findings with a longer time between them belong to different incidents.
    private static final long MAX_GAP_MILLIS = 120_000;

    /// The causes that explain others come first. A full disk may end a master, and TILT may keep
    /// the Sentinels from replacing it. The failure of a master follows, then its side effects, and
    /// last the failure of a replica or a Sentinel.
    private static final List<Cause> PRECEDENCE =
            List.of(
                    Cause.FULL_DISK,
                    Cause.DISK_ERROR,
                    Cause.OUT_OF_MEMORY,
                    Cause.RETURNED_EMPTY,
                    Cause.WRONG_PASSWORD,
                    Cause.UNRESOLVED_NAME,
                    Cause.TILT,
                    Cause.SYNC_LOOP,
                    Cause.NO_ELIGIBLE_REPLICA,
                    Cause.ELECTION_FAILED,
                    Cause.NO_QUORUM);

    private IncidentFinder() {}

    /// Returns the incidents in the order of time.
    ///
    /// @param isUnderstood false if so many lines are unknown that an absent one shows nothing
    public static List<Incident> find(
            Timeline timeline, NodeStates states, Timeouts timeouts, boolean isUnderstood) {
        List<Finding> ofSyncs = SyncCauses.find(timeline);
        var findings = new ArrayList<>(ofSyncs);
        Demotions.find(timeline, states).forEach(findings::add);
        var crossCheck = new CrossCheck(timeline);
        List<Finding> emptyMasters =
                ofSyncs.stream()
                        .filter(finding -> finding.cause() == Cause.RETURNED_EMPTY)
                        .toList();
        Map<Finding, Failover> failovers = new HashMap<>(); // never iterated
        List<Failure> failures = FailureFinder.find(timeline, states);
        List<ClusterOutage> outages = ClusterOutage.allOf(timeline, states);
        findings.addAll(assignClusterOutages(outages, failures, timeline));
        var silentMasters = new SilentMasters(failures, timeline, states);
        for (ClusterOutage outage : outages) findings.addAll(silentMasters.during(outage));
        for (Failure failure : failures) {
            Finding finding = crossCheck.check(FailureCauses.diagnose(failure, timeline));
            findings.add(finding);
            if (!failure.isMaster) continue;
            MissedFailovers.diagnose(failure, timeline)
                    .map(crossCheck::check)
                    .ifPresent(findings::add);
            boolean hasReturnedEmpty =
                    emptyMasters.stream()
                            .anyMatch(empty -> hasEmptiedShard(empty, failure, timeline));
            failovers.put(
                    finding,
                    FailoverNarrator.narrate(
                            failure, finding, hasReturnedEmpty, timeline, states, timeouts));
        }
        LongPredicate isInIncident = periodsOf(group(findings, failovers));
        // An error goes before a failure of the same rank and time, which it may explain.
        findings.addAll(
                0,
                timeline.logs().stream()
                        .flatMap(log -> LoggedErrors.find(log, timeline, isInIncident))
                        .toList());
        LongPredicate isExplained = periodsOf(group(findings, failovers));
        Set<Event> signs = new HashSet<>(); // never iterated
        for (Failure failure : failures) if (failure.recovery == null) signs.addAll(failure.signs);
        for (NodeLog log : timeline.logs()) {
            StrayWarnings.find(log, timeline, isExplained).forEach(findings::add);
            new BrokenLinks(log, timeline)
                    .find(isExplained, signs::contains)
                    .forEach(findings::add);
        }
        Topology.Kind topology =
                timeline.logs().stream().anyMatch(states::isInCluster)
                        ? Topology.Kind.CLUSTER
                        : timeline.logs().stream().anyMatch(NodeLog::isSentinel)
                                        || failures.stream().anyMatch(Failure::isUnderSentinels)
                                ? Topology.Kind.SENTINEL
                                : Topology.Kind.STANDALONE;
        return group(findings, failovers).stream()
                .map(incident ->
                        incident.complete(
                                topology,
                                statement -> isUnderstood ? statement : statement.withoutGuess()))
                .toList();
    }

    /// Returns a test of whether a time is in or near one of the incidents.
    private static LongPredicate periodsOf(List<Incident> incidents) {
        var periods = new TreeMap<Long, Long>();
        for (Incident incident : incidents)
            periods.put(
                    incident.fromMillis() - MAX_GAP_MILLIS, incident.toMillis() + MAX_GAP_MILLIS);
        return millis -> {
            Map.Entry<Long, Long> period = periods.floorEntry(millis);
            return period != null && millis <= period.getValue();
        };
    }

    /// Gives each outage of a cluster to the failure that accounts for it, and returns findings for
    /// the others.
    private static List<Finding> assignClusterOutages(
            List<ClusterOutage> outages, List<Failure> failures, Timeline timeline) {
        var byStart = new TreeMap<Long, Failure>();
        for (Failure failure : failures)
            if (failure.isMaster) byStart.put(failure.startMillis(), failure);
        List<Finding> findings = new ArrayList<>();
        for (ClusterOutage outage : outages) {
            Map.Entry<Long, Failure> latest = byStart.floorEntry(outage.end().millis());
            if (latest != null && outage.isWithin(latest.getValue()))
                latest.getValue().clusterOutages.add(outage);
            else
                findings.add(
                        Finding.of(
                                        Cause.CLUSTER_DOWN,
                                        timeline.writerOf(outage.start()),
                                        outage.describe(timeline))
                                .during(outage.start().millis(), outage.end().millis()));
        }
        return findings;
    }

    private static List<Incident> group(List<Finding> findings, Map<Finding, Failover> failovers) {
        findings.sort(Comparator.comparingLong(Finding::fromMillis));
        var incidents = new ArrayList<Incident>();
        int first = 0;
        long endMillis = Long.MIN_VALUE;
        for (int i = 0; i < findings.size(); i++) {
            endMillis = Math.max(endMillis, findings.get(i).toMillis());
            if (i + 1 < findings.size()
                    && findings.get(i + 1).fromMillis() <= endMillis + MAX_GAP_MILLIS) continue;
            List<Finding> group = findings.subList(first, i + 1);
            incidents.add(
                    new Incident(
                            group.getFirst().fromMillis(),
                            endMillis,
                            group.stream()
                                    .sorted(
                                            Comparator.comparingInt(each ->
                                                    rankOf(each, failovers.containsKey(each))))
                                    .toList(),
                            group.stream().map(failovers::get).filter(Objects::nonNull).toList()));
            first = i + 1;
        }
        return incidents;
    }

    private static int rankOf(Finding finding, boolean isKnownFailure) {
        boolean isOnlySuspected = finding.cause() == Cause.UNREACHABLE && !isKnownFailure;
        if (isOnlySuspected || !finding.isAboutMaster() || finding.cause() == Cause.UNEXPLAINED)
            return PRECEDENCE.size() + 3;
        if (finding.cause() == Cause.CLUSTER_DOWN) return PRECEDENCE.size() + 2;
        if (finding.cause() == Cause.BACKLOG_TOO_SMALL
                || finding.cause() == Cause.SLOW_DISK
                || finding.cause() == Cause.FAILED_START
                || finding.cause() == Cause.DEMOTED
                || finding.cause() == Cause.DATA_DELETED) return PRECEDENCE.size() + 1;
        int index = PRECEDENCE.indexOf(finding.cause());
        return index >= 0 ? index : PRECEDENCE.size();
    }

    /// Returns whether the master that the shard has after a failure is the one that returned
    /// empty, or has copied it.
    private static boolean hasEmptiedShard(Finding empty, Failure failure, Timeline timeline) {
        if (!empty.node().equals(failure.node)
                || Math.abs(empty.fromMillis() - failure.endMillis()) >= MAX_GAP_MILLIS)
            return false;
        Promotion promotion = failure.promotion;
        return promotion == null
                || empty.statement().evidence().stream()
                        .anyMatch(line ->
                                timeline.writerOf(line).equals(promotion.winner())
                                        && line.millis() <= promotion.event().millis());
    }
}
