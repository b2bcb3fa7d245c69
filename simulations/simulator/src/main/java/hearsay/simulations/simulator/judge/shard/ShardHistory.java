package hearsay.simulations.simulator.judge.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// The masters that have served each shard in a run, and the times without one.
///
/// A shard is known by the first slot that it had at the start, which is 0 without cluster mode.
///
/// @param failovers in the order of time
/// @param absences the times for which a master was lost and not replaced
/// @param startNanos time 0 of the scenario
/// @param endNanos when the window ended, after which no request became due and no fault began
/// @param healedNanos when all faults were healed. The history omits whatever that may have caused
/// @param failoverNanos the time within which a failover is normally over
public record ShardHistory(
        List<Tenure> tenures,
        List<Failover> failovers,
        List<Membership> memberships,
        List<Range> ranges,
        List<Vacancy> absences,
        long startNanos,
        long endNanos,
        long healedNanos,
        long failoverNanos) {

    /// The election delay, and the time that Sentinels need to agree and to promote.
    private static final long ELECTION_NANOS = 2_000_000_000L;

    /// The end of something that has not ended.
    public static final long OPEN = Long.MAX_VALUE;

    /// A node belongs to a shard from some time on. That changes when a replica of a cluster
    /// migrates.
    ///
    /// @param shard the index of the shard's initial master
    public record Membership(String node, int shard, long fromNanos) {}

    /// The time for which one node was the master of a shard.
    public record Tenure(
            int shard,
            String master,
            long fromNanos,
            long untilNanos,
            Optional<LossCause> endedBy) {
        boolean isOf(String node, long nanos) {
            return master.equals(node) && fromNanos <= nanos && nanos < untilNanos;
        }

        /// Returns the part between two times, if there is one.
        Optional<Tenure> within(long earliestNanos, long latestNanos) {
            long from = Math.max(fromNanos, earliestNanos);
            long until = Math.min(untilNanos, latestNanos);
            return from < until
                    ? Optional.of(new Tenure(shard, master, from, until, endedBy))
                    : Optional.empty();
        }

        JsonObject toJson(ScenarioClock clock) {
            return new JsonObject()
                    .put("shard", shard)
                    .put("master", master)
                    .put("fromNanos", clock.nanos(fromNanos))
                    .put("untilNanos", untilNanos == OPEN ? null : clock.nanos(untilNanos))
                    .put("endedBy", endedBy.map(LossCause::label).orElse(null));
        }
    }

    /// @param failedNanos when its cause began; empty if the event log does not show that
    /// @param isNeedless whether it was automatic, and the master would have served again by itself
    public record Failover(
            int shard,
            String master,
            String successor,
            LossCause cause,
            OptionalLong failedNanos,
            long electedNanos,
            boolean isNeedless) {

        public OptionalLong durationNanos() {
            return failedNanos.stream().map(nanos -> electedNanos - nanos).findFirst();
        }

        JsonObject toJson(ScenarioClock clock) {
            return new JsonObject()
                    .put("shard", shard)
                    .put("master", master)
                    .put("successor", successor)
                    .put("cause", cause.label())
                    .put(
                            "failedNanos",
                            failedNanos.isPresent() ? clock.nanos(failedNanos.getAsLong()) : null)
                    .put("electedNanos", clock.nanos(electedNanos))
                    .put("needless", isNeedless);
        }
    }

    /// A time in which a shard's master could not serve, for one reason. Several may overlap.
    ///
    /// @param isReplaced whether it ended in a failover, or led to one
    public record Vacancy(
            int shard,
            String master,
            LossCause cause,
            long fromNanos,
            long untilNanos,
            boolean isReplaced) {

        /// Returns the part between two times, if there is one.
        Optional<Vacancy> within(long earliestNanos, long latestNanos) {
            long from = Math.max(fromNanos, earliestNanos);
            long until = Math.min(untilNanos, latestNanos);
            return from < until
                    ? Optional.of(new Vacancy(shard, master, cause, from, until, isReplaced))
                    : Optional.empty();
        }

        JsonObject toJson(ScenarioClock clock) {
            return new JsonObject()
                    .put("master", master)
                    .put("cause", cause.label())
                    .put("fromNanos", clock.nanos(fromNanos))
                    .put("untilNanos", clock.nanos(untilNanos));
        }
    }

    /// Slots that have always belonged to the same shard as each other. Without cluster mode, each
    /// shard has a range of all slots.
    ///
    /// @param owner the index of the initial master of its last shard; -1 for unassigned slots
    /// @param vacancies in the order of their starts
    public record Range(SlotSet slots, int owner, List<Tenure> tenures, List<Vacancy> vacancies) {}

    /// Returns the time within which a failover is normally over.
    public static long failoverNanos(WorldPlan world) {
        return failoverNanos(world.detectionTimeout().toNanos());
    }

    static long failoverNanos(long timeoutNanos) {
        return 2 * timeoutNanos + ELECTION_NANOS;
    }

    /// Returns whether a lost master has neither returned nor been replaced.
    public boolean lacksMaster() {
        return vacancies().stream()
                .anyMatch(each -> each.cause.callsForFailover() && each.untilNanos >= healedNanos);
    }

    /// Returns whether a node was the master of its shard at some time, even if it did not serve.
    public boolean isMasterAt(String node, long nanos) {
        return tenures.stream().anyMatch(each -> each.isOf(node, nanos));
    }

    /// Returns the masters and replicas, in the order of their ports.
    public List<String> nodes() {
        return memberships.stream().map(Membership::node).distinct().toList();
    }

    /// Returns a node's [shard][Membership] at some time; -1 for a Sentinel.
    public int shardOf(String node, long nanos) {
        return memberships.reversed().stream()
                .filter(each -> each.node.equals(node) && each.fromNanos <= nanos)
                .mapToInt(Membership::shard)
                .findFirst()
                .orElse(-1);
    }

    /// Returns the other nodes of a node's shard.
    public List<String> peersOf(String node, long nanos) {
        int shard = shardOf(node, nanos);
        return nodes().stream()
                .filter(other -> !other.equals(node) && shardOf(other, nanos) == shard)
                .toList();
    }

    /// Returns the index of a key's range. Clients without cluster mode use only the first shard.
    int rangeOf(String key) {
        return rangeOf(HashSlot.of(key));
    }

    int rangeOf(int slot) {
        return IntStream.range(0, ranges.size())
                .filter(i -> ranges.get(i).slots().contains(slot))
                .findFirst()
                .orElseThrow();
    }

    public List<Vacancy> vacancies() {
        return ranges.stream().flatMap(range -> range.vacancies.stream()).distinct().toList();
    }

    /// Returns a loss of a master that outlasted a normal failover, or that ended a run without
    /// any.
    public Optional<Vacancy> findMissedFailover() {
        return longestWithoutFailover()
                .filter(lost ->
                        nanosOf(lost) > failoverNanos
                                || (failovers.isEmpty() && lost.untilNanos >= healedNanos));
    }

    /// Returns the longest time for which a master was lost and not replaced.
    public Optional<Vacancy> longestWithoutFailover() {
        return absences.stream().max(Comparator.comparingLong(this::nanosOf));
    }

    /// Returns the length of a vacancy up to the final healing.
    public long nanosOf(Vacancy vacancy) {
        return Math.min(vacancy.untilNanos, healedNanos) - vacancy.fromNanos;
    }

    public JsonObject toJson(ScenarioClock clock) {
        return new JsonObject()
                .put("masters", tenures.stream().map(each -> each.toJson(clock)).toList())
                .put("failovers", failovers.stream().map(each -> each.toJson(clock)).toList());
    }
}
