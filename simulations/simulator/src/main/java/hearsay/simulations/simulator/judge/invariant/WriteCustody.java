package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.ReplicationPosition;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import hearsay.simulations.simulator.judge.invariant.Incidents.Incident;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Follows a write from its master through each failover, to tell whether one of them can have lost
/// it.
///
/// ```
///   master ──had it──▶ promoted replica ──had it──▶ last holder
///        └─ may not have had it: excused               ├─ exits: excused, if it was not durable
///                                                      ├─ yields to a rival master: excused
///                                                      └─ otherwise the write must survive
/// ```
///
/// Source: Redis Cluster specification, "Write safety"; "High availability with Redis Sentinel",
/// "Consistency under partitions".
final class WriteCustody {

    /// @param position how far the replica is known to have come
    /// @param formerMaster the node that it replicated, if that is known
    /// @param isHandover whether it had caught up with that master, which had paused its clients
    private record Promotion(
            Incident incident,
            Optional<ReplicationPosition> position,
            Optional<String> formerMaster,
            boolean isHandover) {}

    /// The times at which one kind of event has happened to each node.
    private static final class Times {
        private final Map<String, TreeSet<Long>> byNode = new HashMap<>(); // never iterated

        void add(EventLogEntry entry) {
            byNode.computeIfAbsent(entry.source(), _ -> new TreeSet<>()).add(entry.nanos());
        }

        long next(String node, long fromNanos) {
            var times = byNode.get(node);
            Long next = times == null ? null : times.ceiling(fromNanos);
            return next == null ? Operation.NEVER : next;
        }
    }

    private final InvariantContext context;
    private final AffectedShards shards;
    private final ReplicationProgress progress;
    private final List<Promotion> promotions = new ArrayList<>();
    private final Set<String> caughtUp = new HashSet<>(); // never iterated
    private final Map<String, String> finalReaders = new HashMap<>(); // never iterated
    private final Times exits = new Times();
    private final Times demotions = new Times();
    private final Times newIdentities = new Times();
    private final Map<NodeId, String> namesById = new HashMap<>(); // never iterated
    private final Map<String, NodeId> lastMasters = new HashMap<>(); // never iterated

    WriteCustody(InvariantContext context, AffectedShards shards) {
        this.context = context;
        this.shards = shards;
        progress = new ReplicationProgress(context.nodes());
        onTick(context.nanos());
    }

    void onTick(long nanos) {
        progress.onTick(nanos);
        for (var node : context.nodes()) {
            if (!node.isRunning() || node.shardId() == null) continue;
            namesById.put(node.id(), node.name());
            NodeId master = node.master();
            if (master != null) lastMasters.put(node.name(), master);
        }
    }

    private boolean isCluster() {
        return !namesById.isEmpty();
    }

    void onLogEntry(EventLogEntry entry) {
        progress.onLogEntry(entry);
        var incident = new Incident(entry.nanos(), entry.type(), entry.source());
        if (incident.isTermination()) exits.add(entry);
        if (entry.is(EventNames.FOLLOWS) || entry.is(WorldEvent.BECOMES_REPLICA))
            demotions.add(entry);
        if (entry.content() instanceof MemberEvent(ClusterLogEvent event)
                && (event instanceof ClusterLogEvent.IdentityCreated
                        || event instanceof ClusterLogEvent.IdentityReset))
            newIdentities.add(entry);
        if (entry.content() instanceof MemberEvent(ClusterLogEvent.CaughtUp _))
            caughtUp.add(entry.source());
        // A master that gives up a handover takes writes again.
        if (entry.is(EventNames.GIVES_UP) || incident.isTermination()) caughtUp.clear();
        if (isCluster() ? incident.isPromotion() : entry.isPromotion())
            promotions.add(
                    new Promotion(
                            incident,
                            progress.positionOf(entry.source()),
                            Optional.ofNullable(lastMasters.get(entry.source()))
                                    .map(namesById::get),
                            caughtUp.remove(entry.source())));
    }

    /// Returns why the failovers and crashes after a write cannot have lost it; empty if one can.
    Optional<String> findObjection(Operation write, History history, Incidents incidents) {
        return incidents.mayHaveBeenMoved(write.key())
                ? Optional.empty()
                : follow(write, history, false, incidents);
    }

    /// Returns whether each failover after a write is known to have passed it on. Unlike
    /// [#findObjection], this relies on a replica's own report that it had caught up.
    boolean wasPassedOn(Operation write, History history, Incidents incidents) {
        return !incidents.mayHaveBeenMoved(write.key())
                && follow(write, history, true, incidents).isPresent();
    }

    /// Returns whether only a move of the write's slot, which this class does not follow, could
    /// explain its loss.
    boolean hasLostTrackOf(Operation write, History history, Incidents incidents) {
        return incidents.mayHaveBeenMoved(write.key())
                && follow(write, history, false, incidents).isPresent();
    }

    /// Returns the failover that had replaced a write's master when the reply came; null if there
    /// is none.
    @Nullable Incident findSuccession(Operation write, Incidents incidents) {
        long nanos = write.completedNanos();
        for (Promotion promotion : promotions.reversed()) {
            String successor = promotion.incident.subject();
            long promotedNanos = promotion.incident.nanos();
            if (promotedNanos >= nanos) continue;
            if (successor.equals(write.node())) return null;
            boolean hasReplaced =
                    isCluster()
                            ? promotion.formerMaster.equals(Optional.of(write.node()))
                            : incidents.wasPromotedLast(successor, nanos);
            if (hasReplaced && demotions.next(successor, promotedNanos) > nanos)
                return new Incident(promotedNanos, Incidents.FAILOVER, successor);
        }
        return null;
    }

    /// Returns the failover after which a write's master was still to be demoted at the end, as
    /// Sentinels do only after a delay; null if there is none.
    @Nullable Incident findPendingDemotion(Operation write, History history, Incidents incidents) {
        return isCluster() || finalReaderOf(write, history).equals(write.node())
                ? null
                : findSuccession(write, incidents);
    }

    private String finalReaderOf(Operation write, History history) {
        return finalReaders.computeIfAbsent(
                write.key(), key -> WriteAccounting.finalReaderOf(key, history));
    }

    private Optional<String> follow(
            Operation write, History history, boolean trustsHandovers, Incidents incidents) {
        String holder = write.node();
        long sinceNanos = write.invokedNanos();
        for (Promotion promotion : promotions) {
            Incident incident = promotion.incident;
            if (incident.nanos() < write.invokedNanos() || !concerns(promotion, write)) continue;
            // A later election does not excuse a demotion that has already dropped the write.
            if (incident.nanos() > demotions.next(holder, sinceNanos)) break;
            boolean isHandedOver =
                    trustsHandovers
                            && promotion.isHandover
                            && promotion.formerMaster.equals(Optional.of(holder))
                            && write.completedNanos() <= incident.nanos()
                            && endOfTerm(holder, sinceNanos) >= incident.nanos();
            if (!isHandedOver
                    && (promotion.position.isEmpty()
                            || !progress.includes(
                                    promotion.position.get(),
                                    holder,
                                    Math.max(sinceNanos, write.completedNanos()),
                                    endOfTerm(holder, sinceNanos)))) return Optional.empty();
            holder = incident.subject();
            sinceNanos = incident.nanos();
        }
        long demotedNanos = demotions.next(holder, sinceNanos);
        // The invariants about persistence judge what a restart may lose.
        if (exits.next(holder, sinceNanos) < demotedNanos) return Optional.empty();
        if (demotedNanos == Operation.NEVER && finalReaderOf(write, history).equals(holder))
            return Optional.of(
                    "%s had received it before its promotion, and has been the master since"
                            .formatted(holder));
        if (isCluster()
                && demotedNanos == Operation.NEVER
                && incidents.mayHaveBeenMoved(write.key()))
            return Optional.of("%s had it when its slot moved".formatted(holder));
        // Sentinels and managed services demote one of two masters, whichever has the write.
        if (!isCluster() || hasRival(holder, write, demotedNanos)) return Optional.empty();
        return Optional.of(
                "%s had it, and gave up its slot without a crash or a failover".formatted(holder));
    }

    private boolean concerns(Promotion promotion, Operation write) {
        return promotion.formerMaster.equals(Optional.of(write.node()))
                || shards.affects(promotion.incident, write.key());
    }

    private long endOfTerm(String master, long sinceNanos) {
        return Math.min(exits.next(master, sinceNanos), demotions.next(master, sinceNanos));
    }

    /// Returns whether a failover has left another node that takes itself for the master. The
    /// greater epoch then wins, whichever of them has the write.
    private boolean hasRival(String holder, Operation write, long untilNanos) {
        for (Promotion promotion : promotions) {
            Incident incident = promotion.incident;
            if (incident.nanos() > untilNanos || !concerns(promotion, write)) continue;
            for (String node : List.of(incident.subject(), promotion.formerMaster.orElse(holder))) {
                boolean isStillMaster =
                        demotions.next(node, incident.nanos()) >= write.invokedNanos();
                if (!node.equals(holder)
                        && isStillMaster
                        && newIdentities.next(
                                        node,
                                        node.equals(incident.subject()) ? incident.nanos() : 0)
                                >= untilNanos) return true;
            }
        }
        return false;
    }
}
