package hearsay.simulations.answer;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.SentinelLine;
import hearsay.simulations.shard.LossCause;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.shard.ShardHistory.Vacancy;
import hearsay.simulations.text.Durations;
import hearsay.simulations.timeline.State;
import hearsay.simulations.world.WorldPlan;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reports that no replica took over from a lost master, with the reason if the run shows one.
///
/// @param reason a sentence
/// @param remedy a sentence fragment; empty if none is known
/// @param neededOperator whether a forced failover replaced the master in the end
record MissedFailover(String reason, String remedy, boolean neededOperator) {

    /// Returns empty if every lost master was replaced, or if its absence explains no outage.
    static Optional<MissedFailover> of(RunResult result, List<Outage> outages) {
        ShardHistory shards = result.shards();
        if (outages.isEmpty() && !result.service().requests().isEmpty()) return Optional.empty();
        Optional<Vacancy> brief =
                shards.longestWithoutFailover()
                        .filter(_ -> shards.failovers().isEmpty())
                        .filter(lost ->
                                outages.stream()
                                        .anyMatch(outage -> explains(lost, outage, shards)));
        return shards.findMissedFailover()
                .or(() -> brief)
                .or(() -> findForced(result))
                .map(lost -> new Analyzer(result, lost).conclude());
    }

    /// Returns a loss of a master that outlasted a normal failover, until an operator forced one.
    private static Optional<Vacancy> findForced(RunResult result) {
        ShardHistory shards = result.shards();
        return shards.vacancies().stream()
                .filter(lost -> lost.isReplaced() && lost.cause().callsForFailover())
                .filter(lost -> shards.nanosOf(lost) > shards.failoverNanos())
                .filter(lost ->
                        result.eventLog().entries().stream()
                                .anyMatch(entry ->
                                        entry.is(EventNames.TAKEOVER)
                                                && entry.nanos() == lost.untilNanos()))
                .findFirst();
    }

    /// An outage that goes on long after the master's return has another cause.
    private static boolean explains(Vacancy lost, Outage outage, ShardHistory shards) {
        return outage.causes().contains(lost.cause())
                && (!outage.isOngoing()
                        || outage.nanos() <= shards.nanosOf(lost) + shards.failoverNanos());
    }

    /// Collects what the nodes and Sentinels did about one vacancy.
    private static final class Analyzer {
        /// Sentinels ask each other once a second, so they agree within this time if they can.
        private static final long AGREEMENT_NANOS = 3_000_000_000L;

        private final RunResult result;
        private final WorldPlan world;
        private final ShardHistory shards;
        private final Vacancy lost;
        private final long untilNanos;
        private final NodeStatuses nodes;
        private final NodeStatuses.Status master;

        /// The first refusal of each voter.
        private final Map<String, EventLogEntry> deniedVotes = new LinkedHashMap<>();

        private final Set<String> outdatedReplicas = new HashSet<>(); // never iterated
        private final Set<String> sentinelEvents = new HashSet<>(); // never iterated
        private final Set<String> suspectingSentinels = new HashSet<>(); // never iterated
        private final Set<String> tiltedSentinels = new HashSet<>(); // never iterated
        private boolean hasSlowLookup;
        private boolean isDetected;
        private boolean hasElection;
        private boolean hasCandidate;

        Analyzer(RunResult result, Vacancy lost) {
            this.result = result;
            this.lost = lost;
            world = result.scenario().world();
            shards = result.shards();
            untilNanos = Math.min(lost.untilNanos(), shards.healedNanos());
            nodes = new NodeStatuses(result);
            master = Objects.requireNonNull(nodes.get(lost.master()));
            long sinceNanos = absentSinceNanos();
            isDetected =
                    result.service().timeline().all(State.Convicts.class).stream().anyMatch(change -> change.state().peer().equals(lost.master())
                                            && change.isActiveAt(sinceNanos));
            for (EventLogEntry entry : result.eventLog().entries()) {
                if (entry.nanos() >= untilNanos) break;
                nodes.apply(entry);
                if (entry.nanos() >= sinceNanos) onEntry(entry);
            }
        }

        /// A failure may have been detected in an earlier vacancy, such as the exit before a load.
        private long absentSinceNanos() {
            long since = lost.fromNanos();
            for (Vacancy earlier : shards.vacancies().reversed())
                if (earlier.master().equals(master.name)
                        && earlier.untilNanos() >= since - Outage.MIN_OUTAGE_NANOS)
                    since = Math.min(since, earlier.fromNanos());
            return since;
        }

        private void onEntry(EventLogEntry entry) {
            if (entry.content() instanceof LogLine(String text))
                SentinelLine.read(text, this::typeOf)
                        .ifPresent(type -> onSentinelEvent(type, entry));
            hasSlowLookup |=
                    entry.is(WorldEvent.PAUSE) && NodeStatuses.causeOf(entry) == Cause.LOOKUP;
            if (entry.content() instanceof MemberEvent(ClusterLogEvent event))
                onClusterEvent(event, entry);
            hasElection |= sentinelEvents.contains("+try-failover");
            isDetected |= hasElection || sentinelEvents.contains("+odown");
            if (isDetected && !hasCandidate)
                hasCandidate =
                        nodes.peersOf(master).stream()
                                .anyMatch(peer -> peer.isUp && !peer.isPaused);
        }

        /// Returns null for an event that does not concern the lost master.
        private @Nullable String typeOf(SentinelLine line) {
            if (line.type().endsWith("tilt")) return line.type();
            if (line.type().endsWith("sdown") && !line.isAboutMaster()) return null;
            return isAboutShard(line) ? line.type() : null;
        }

        private void onSentinelEvent(String type, EventLogEntry entry) {
            sentinelEvents.add(type);
            switch (type) {
                case "+tilt" -> tiltedSentinels.add(entry.source());
                case "-tilt" -> tiltedSentinels.remove(entry.source());
                case "-sdown" -> suspectingSentinels.remove(entry.source());
                case "+sdown" -> {
                    if (entry.nanos() + AGREEMENT_NANOS < untilNanos)
                        suspectingSentinels.add(entry.source());
                }
                default -> {}
            }
        }

        private boolean isAboutShard(SentinelLine line) {
            return world.masters() == 1 || line.masterName().equals(world.masterName(master.shard));
        }

        private void onClusterEvent(ClusterLogEvent event, EventLogEntry entry) {
            var names = result.eventLog().names();
            hasElection |= entry.is(EventNames.ASKS_FOR_VOTES) && isInShard(entry.source());
            switch (event) {
                case ClusterLogEvent.MarkedFailed(var node) ->
                        isDetected |= names.of(node.id()).equals(master.name);
                case ClusterLogEvent.VoteDenied denied
                        when isInShard(names.of(denied.candidate().id())) ->
                        deniedVotes.putIfAbsent(entry.source(), entry);
                case ClusterLogEvent.ElectionStalled(var reason)
                        when reason == ClusterLogEvent.CantFailoverReason.DATA_AGE ->
                        outdatedReplicas.add(entry.source());
                default -> {}
            }
        }

        private boolean isInShard(String name) {
            var node = nodes.get(name);
            return node != null && node.shard == master.shard;
        }

        private MissedFailover conclude() {
            if (nodes.peersOf(master).isEmpty())
                return missed(
                        "No failover is possible, because %s has no replica."
                                .formatted(master.name),
                        world.isStandalone()
                                ? "a replica and Sentinels"
                                : "a replica for each master");
            return findMissingMajority()
                    .or(this::findMissingQuorum)
                    .or(this::findMissingLeader)
                    .or(() -> findObstacle().map(obstacle -> blockedBy(obstacle, "")))
                    .orElseGet(() ->
                            missed("No replica takes over from %s.".formatted(master.name), ""));
        }

        private Optional<MissedFailover> findMissingMajority() {
            if (!world.isCluster()) return Optional.empty();
            long masterCount =
                    shards.ranges().stream()
                            .mapToInt(ShardHistory.Range::owner)
                            .filter(owner -> owner >= 0)
                            .distinct()
                            .count();
            long downCount = countStoppedMasters();
            if (masterCount - downCount <= masterCount / 2)
                return Optional.of(
                        missed(
                                "No replica can take over: %s of %s masters are down, and only a majority of them can elect one."
                                        .formatted(downCount, masterCount),
                                masterCount < 3
                                        ? "at least three masters"
                                        : "spreading the masters so that no single failure affects half of them"));
            if (masterCount - Math.max(1, downCount) - deniedVotes.size() > masterCount / 2)
                return Optional.empty();
            return deniedVotes.values().stream()
                    .findFirst()
                    .map(vote ->
                            blockedBy(
                                    vote.source()
                                            + " "
                                            + result.eventLog().names().replaceIds(vote.text()),
                                    "an operator's CLUSTER FAILOVER TAKEOVER"));
        }

        private Optional<MissedFailover> findMissingQuorum() {
            if (isDetected) return Optional.empty();
            if (!tiltedSentinels.isEmpty())
                return Optional.of(
                        hasSlowLookup
                                ? blockedBy(
                                        "slow DNS lookups put Sentinels into TILT mode, in which they find no master down",
                                        "addresses instead of hostnames")
                                : blockedBy(
                                        "Sentinels were in TILT mode, in which they find no master down",
                                        ""));
            if (suspectingSentinels.size() < Math.max(2, world.sentinelPlan().quorum()))
                return Optional.empty();
            return Optional.of(
                    blockedBy(
                            "%s Sentinels found %s down, but none got a quorum to confirm it"
                                    .formatted(suspectingSentinels.size(), master.name),
                            "links, passwords and ACLs that let the Sentinels ask each other"));
        }

        private Optional<MissedFailover> findMissingLeader() {
            if (!sentinelEvents.contains("+try-failover")
                    || sentinelEvents.contains("+elected-leader")
                    || !hasCandidate) return Optional.empty();
            return Optional.of(
                    blockedBy(
                            "no Sentinel got the votes of a majority of those that it knows, even if they are down or were replaced. Each tries again after %s, which is twice the failover-timeout"
                                    .formatted(
                                            Durations.format(
                                                    world.sentinelPlan()
                                                            .failoverTimeout()
                                                            .multipliedBy(2))),
                            "a majority of Sentinels that survives this fault, and SENTINEL RESET after one is replaced"));
        }

        /// Counts them shortly before the end, because only what lasted has kept the outage going.
        private long countStoppedMasters() {
            long nanos = untilNanos - Math.min(shards.nanosOf(lost), shards.failoverNanos()) / 2;
            return shards.vacancies().stream()
                    .filter(each ->
                            each.cause() == LossCause.DOWN || each.cause() == LossCause.PAUSED)
                    .filter(each -> each.fromNanos() <= nanos && nanos < each.untilNanos())
                    .map(Vacancy::shard)
                    .distinct()
                    .count();
        }

        private Optional<String> findObstacle() {
            if (world.isStandalone()) return Optional.of("nothing replaces a standalone master");
            if (world.managed().isPresent()) return Optional.empty();
            if (!isDetected) return Optional.of(describeUndetected());
            if (!hasCandidate)
                return Optional.of("the replicas of %s were down too".formatted(master.name));
            return world.isCluster() ? findObstacleInCluster() : findObstacleOfSentinels();
        }

        private String describeUndetected() {
            String voters = world.isCluster() ? "majority of masters" : "quorum of Sentinels";
            return shards.findMissedFailover().isPresent()
                    ? "no %s agreed that %s was down".formatted(voters, master.name)
                    : "%s is back before a %s has found it down".formatted(master.name, voters);
        }

        private Optional<String> findObstacleInCluster() {
            List<String> replicas =
                    nodes.peersOf(master).stream()
                            .filter(peer -> peer.isUp)
                            .map(peer -> peer.name)
                            .toList();
            if (replicas.isEmpty()) return Optional.empty();
            if (outdatedReplicas.containsAll(replicas))
                return Optional.of(
                        "the data of %s is too old for cluster-replica-validity-factor"
                                .formatted(Words.list(replicas)));
            if (hasElection) return Optional.of("no election was won in time");
            boolean isForbidden =
                    replicas.stream()
                            .map(name -> world.directivesOf(Integer.parseInt(name)))
                            .allMatch(directives ->
                                    "yes"
                                            .equalsIgnoreCase(
                                                    directives.get("cluster-replica-no-failover")));
            return isForbidden
                    ? Optional.of(
                            "the replicas of %s have cluster-replica-no-failover yes"
                                    .formatted(master.name))
                    : Optional.empty();
        }

        /// Names the obstacle of the attempt that got furthest.
        private Optional<String> findObstacleOfSentinels() {
            if (sentinelEvents.contains("+selected-slave")
                    && !sentinelEvents.contains("+promoted-slave"))
                return Optional.of(
                        "the chosen replica did not confirm its promotion, for which it must accept MULTI, SLAVEOF, CONFIG and CLIENT");
            return sentinelEvents.contains("-failover-abort-no-good-slave")
                    ? Optional.of("the Sentinels found no replica that they may promote")
                    : Optional.empty();
        }

        private MissedFailover blockedBy(String obstacle, String remedy) {
            return missed("No replica takes over: %s.".formatted(obstacle), remedy);
        }

        private MissedFailover missed(String reason, String remedy) {
            return new MissedFailover(reason, remedy, lost.isReplaced());
        }
    }
}
