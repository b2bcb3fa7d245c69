package hearsay.simulations.answer;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.SentinelLine;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.text.Durations;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Explains why no replica took over while a master was down.
///
/// @param reason the reason, in one or two sentences
/// @param remedy a remedy, as a sentence fragment; empty if only persistence would help
record MissedFailover(String reason, String remedy) {

    /// A master that restarted before a majority noticed its failure.
    private record Restart(String node, long downtimeNanos, long restartNanos) {}

    private static final class Analyzer {

        private final RunResult result;
        private final Optional<ShardHistory.Vacancy> missed;

        private final Map<String, Long> downSince = new LinkedHashMap<>();
        private final Set<String> stoppedNodes = new LinkedHashSet<>();
        private int maxMastersDown;
        private boolean isDetected;

        private @Nullable EventLogEntry deniedVote;
        private @Nullable Restart firstRestart;
        private long servingNanos;
        private String firstDown = "";
        private String obstacle = "";
        private boolean hasElection;

        Analyzer(RunResult result) {
            this.result = result;
            missed = result.shards().findMissedFailover();
            long untilNanos =
                    missed.map(lost -> Math.min(lost.untilNanos(), result.shards().endNanos()))
                            .orElse(ShardHistory.OPEN);
            long failoverNanos = result.shards().failoverNanos();
            for (EventLogEntry entry : result.eventLog().entries()) {
                if (entry.nanos() >= untilNanos) break;
                onEntry(entry);
                if (missed.isEmpty()) continue;
                // Only what lasted until the end has kept the outage going.
                if (entry.nanos() < untilNanos - failoverNanos) maxMastersDown = downSince.size();
                if (entry.nanos() < missed.get().fromNanos()) forgetEarlierFailures();
            }
            missed.ifPresent(lost -> firstDown = lost.master());
        }

        private void forgetEarlierFailures() {
            isDetected = false;
            hasElection = false;
            deniedVote = null;
            firstRestart = null;
            obstacle = "";
        }

        private void onEntry(EventLogEntry entry) {
            // A fork or a save is routine, and no reason to expect a failover.
            if (PlatformEvents.detail(entry, PlatformEvents.NANOS, Long.class).isPresent()) return;
            String node = entry.source();
            if (!downSince.isEmpty()) findObstacle(entry).ifPresent(found -> obstacle = found);
            switch (entry.type()) {
                case EventNames.ELECTED, EventNames.TAKEOVER -> {
                    for (var failover : result.shards().failovers())
                        if (failover.electedNanos() == entry.nanos())
                            downSince.remove(failover.master());
                }
                case EventNames.ASKS_FOR_VOTES -> hasElection = true;

                case WorldEvent.CRASH,
                        WorldEvent.POWER_CUT,
                        WorldEvent.EXITED,
                        WorldEvent.PAUSE -> {
                    stoppedNodes.add(node);
                    if (!result.shards().isMasterAt(node, entry.nanos())) return;
                    downSince.putIfAbsent(node, entry.nanos());
                    if (firstDown.isEmpty()) firstDown = node;
                    maxMastersDown = Math.max(maxMastersDown, downSince.size());
                }
                case WorldEvent.START, WorldEvent.RESTART, WorldEvent.RESUME -> {
                    if (downSince.isEmpty()) stoppedNodes.remove(node);
                    Long since = downSince.remove(node);
                    if (since != null && firstRestart == null && !isDetected)
                        firstRestart = new Restart(node, entry.nanos() - since, entry.nanos());
                }
                case "born" -> stoppedNodes.add(node);
                case EventNames.FAILED -> isDetected = true;
                case EventNames.REFUSES_VOTE -> {
                    if (deniedVote == null && !downSince.isEmpty()) deniedVote = entry;
                }
                case EventNames.STATE_OK -> {
                    if (firstRestart != null && servingNanos == 0 && firstRestart.node.equals(node))
                        servingNanos = entry.nanos();
                }
                default -> {}
            }
        }

        private Optional<String> findObstacle(EventLogEntry entry) {
            if (entry.content() instanceof MemberEvent(ClusterLogEvent.ElectionStalled(var reason))
                    && reason == ClusterLogEvent.CantFailoverReason.DATA_AGE)
                return Optional.of(
                        "the data of %s is too old for cluster-replica-validity-factor"
                                .formatted(entry.source()));
            if (!(entry.content() instanceof LogLine(String text))) return Optional.empty();
            String type = SentinelLine.read(text, SentinelLine::type).orElse("");
            isDetected |= type.equals("+odown");
            hasElection |= type.equals("+try-failover");
            return switch (type) {
                case "-failover-abort-no-good-slave" ->
                        Optional.of("the Sentinels found no replica that they may promote");
                case "-failover-abort-not-elected" ->
                        obstacle.isEmpty()
                                ? Optional.of("no Sentinel got the votes of a majority")
                                : Optional.empty();
                case "-failover-abort-slave-timeout" ->
                        Optional.of("the chosen replica did not confirm its promotion");
                default -> Optional.empty();
            };
        }

        private Optional<MissedFailover> conclude() {
            boolean isReplaced =
                    result.shards().tenures().stream()
                            .anyMatch(each ->
                                    each.master().equals(firstDown) && each.endedBy().isPresent());
            if ((isReplaced && missed.isEmpty()) || firstDown.isEmpty()) return Optional.empty();
            if (replicaPorts().isEmpty())
                return explanation(
                        "No failover is possible, because %s has no replica.".formatted(firstDown),
                        "a replica for each master");
            Optional<MissedFailover> ofCluster =
                    result.scenario().world().isCluster() ? explainInCluster() : Optional.empty();
            return ofCluster.or(() ->
                    explanation("No replica takes over: %s.".formatted(describeObstacle()), ""));
        }

        private List<Integer> replicaPorts() {
            var world = result.scenario().world();
            int master = Integer.parseInt(firstDown);
            return IntStream.rangeClosed(world.firstPort(), world.lastPort())
                    .filter(port ->
                            port != master
                                    && world.shardIndexOf(port) == world.shardIndexOf(master))
                    .boxed()
                    .toList();
        }

        private String describeObstacle() {
            var world = result.scenario().world();
            if (!obstacle.isEmpty()) return obstacle;
            if (world.platform().isStandalone()) return "nothing replaces a standalone master";
            if (world.managed().isPresent())
                return "the managed service did not replace " + firstDown;
            if (!isDetected)
                return (world.isCluster() ? "no majority of masters" : "no quorum of Sentinels")
                        + " agreed that %s was down".formatted(firstDown);
            if (hasElection) return "no election led to a promotion in time";
            boolean isForbidden =
                    replicaPorts().stream()
                            .map(port ->
                                    world.directivesOf(port).get("cluster-replica-no-failover"))
                            .allMatch("yes"::equalsIgnoreCase);
            if (isForbidden)
                return "the replicas of %s have cluster-replica-no-failover yes"
                        .formatted(firstDown);
            return replicaPorts().stream().map(String::valueOf).allMatch(stoppedNodes::contains)
                    ? "the replicas of %s were down too, or had lost their nodes.conf"
                            .formatted(firstDown)
                    : "no election began, and the event log does not show why";
        }

        private Optional<MissedFailover> explainInCluster() {
            int masterCount = result.scenario().world().masters();
            if (maxMastersDown > 0 && masterCount - maxMastersDown <= masterCount / 2)
                return explanation(
                        "No replica can take over: %s of %s masters are down, and only a majority of them can elect one."
                                .formatted(maxMastersDown, masterCount),
                        "spreading the masters so that no single failure affects half of them");
            if (deniedVote != null)
                return explanation(
                        "No replica takes over: %s %s."
                                .formatted(
                                        deniedVote.source(),
                                        result.eventLog().names().replaceIds(deniedVote.text())),
                        "an operator's CLUSTER FAILOVER TAKEOVER");
            if (missed.isEmpty()
                    && firstRestart != null
                    && servingNanos > firstRestart.restartNanos)
                return explanation(
                        "%s is back after %s, before a majority has detected the failure, and serves %s later: a restarted master waits, because it may have been replaced."
                                .formatted(
                                        firstRestart.node,
                                        Durations.formatNanos(firstRestart.downtimeNanos),
                                        Durations.formatNanos(
                                                servingNanos - firstRestart.restartNanos)),
                        "");
            return Optional.empty();
        }

        private static Optional<MissedFailover> explanation(String reason, String remedy) {
            return Optional.of(new MissedFailover(reason, remedy));
        }
    }

    /// Analyzes a run in which no replica took over. Empty if no master was down.
    static Optional<MissedFailover> of(RunResult result) {
        return new Analyzer(result).conclude();
    }
}
