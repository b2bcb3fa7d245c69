package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The faults and role changes of a run: the events that may excuse the loss of an acknowledged
/// write.
final class Incidents {

    static final String FOLLOWS = EventNames.FOLLOWS;
    private static final String TAKEOVER = EventNames.TAKEOVER;

    /// A Sentinel or a managed service makes a replica the master.
    private static final String PROMOTED = WorldEvent.PROMOTED;

    /// The cause of a lost write whose master was replaced without a fault.
    static final String FAILOVER = "failover";

    /// Every cause to which a lost write can be attributed.
    static final List<String> LOSS_CAUSES =
            List.of(
                    WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.PARTITION,
                    WorldEvent.PAUSE,
                    WorldEvent.FATAL_ERROR,
                    WorldEvent.EXITED,
                    WorldEvent.FAULT,
                    EventNames.ELECTED,
                    TAKEOVER,
                    PROMOTED,
                    FAILOVER);

    /// @param type the event type in the event log
    /// @param subject the affected node, or the world
    record Incident(long nanos, String type, String subject) {

        /// Returns whether this is a fault.
        boolean isFault() {
            return switch (type) {
                case WorldEvent.CRASH,
                        WorldEvent.POWER_CUT,
                        WorldEvent.PARTITION,
                        WorldEvent.PAUSE,
                        WorldEvent.FATAL_ERROR,
                        WorldEvent.EXITED,
                        WorldEvent.FAULT ->
                        true;
                default -> false;
            };
        }

        boolean isTermination() {
            return Incidents.isTermination(type);
        }

        boolean isStart() {
            return type.equals(WorldEvent.START) || type.equals(WorldEvent.RESTART);
        }

        /// Returns whether a node crashed or changed its role or master.
        boolean isRoleChangeOrCrash() {
            return isTermination()
                    || isPromotion()
                    || type.equals(FOLLOWS)
                    || type.equals(EventNames.MIGRATES);
        }

        boolean isPromotion() {
            return type.equals(EventNames.ELECTED)
                    || type.equals(TAKEOVER)
                    || type.equals(PROMOTED);
        }
    }

    /// Returns whether the event type means that a process terminated.
    static boolean isTermination(String type) {
        return switch (type) {
            case WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.FATAL_ERROR,
                    WorldEvent.EXITED ->
                    true;
            default -> false;
        };
    }

    /// Returns whether a fault has taken files from a node.
    static boolean damagesFiles(EventLogEntry entry) {
        return entry.is(Fact.Kind.FILES_LOST)
                || entry.is(Fact.Kind.FILES_RESTORED)
                || entry.is(Fact.Kind.FILE_UNREADABLE);
    }

    private final List<Incident> incidents = new ArrayList<>();

    /// Whether Sentinels or a managed service control the roles. Nodes do not log the reason for
    /// such a change, so the role changes themselves count as incidents.
    private boolean hasSupervisor;

    private final Set<String> damagedNodes = new HashSet<>(); // never iterated
    private final Set<String> unreadableNodes = new HashSet<>(); // never iterated

    private SlotSet movedSlots = SlotSet.EMPTY;
    private boolean hasOrderedRoles;

    void onLogEntry(EventLogEntry entry) {
        if (entry.is(Fact.Kind.FILE_UNREADABLE)) unreadableNodes.add(entry.source());
        else if (damagesFiles(entry) || entry.has(PlatformEvents.HAS_EMPTY_VOLUME, true))
            damagedNodes.add(entry.source());
        if (entry.fact() instanceof Fact.SlotsMoving(int first, int last))
            movedSlots = movedSlots.union(SlotSet.range(first, last));
        hasOrderedRoles |= entry.is(Fact.Kind.ROLES_ORDERED);
        if (entry.content() instanceof SentinelMilestoneEvent(var milestone)) {
            hasSupervisor = true;
            if (milestone instanceof Milestone.PromotionRequested promotion) {
                var promoted = Integer.toString(promotion.replica().port());
                incidents.add(new Incident(entry.nanos(), PROMOTED, promoted));
            }
            return;
        }
        if (entry.is(PROMOTED)) hasSupervisor = true;
        if (hasSupervisor && entry.is(WorldEvent.BECOMES_REPLICA)) {
            incidents.add(new Incident(entry.nanos(), FOLLOWS, entry.source()));
            return;
        }
        if (isClientFault(entry)) {
            // It makes the run a faulty one, but cannot cause the loss of a master.
            incidents.add(new Incident(entry.nanos(), WorldEvent.CLIENT_FAULT, entry.source()));
            return;
        }
        var incident = new Incident(entry.nanos(), entry.type(), entry.source());
        boolean isRelevant =
                switch (entry.content()) {
                    case MemberEvent(ClusterLogEvent.ElectionWon _) -> true;
                    case MemberEvent(ClusterLogEvent.TakeoverAccepted _) -> true;
                    case MemberEvent(ClusterLogEvent.Follows _) -> true;
                    case MemberEvent(ClusterLogEvent.FollowsGrandmaster _) -> true;
                    case MemberEvent(ClusterLogEvent.Migrates _) -> true;
                    case WorldEvent _ ->
                            incident.isFault() || incident.isStart() || entry.is(PROMOTED);
                    default -> false;
                };
        if (isRelevant) incidents.add(incident);
    }

    private static boolean isClientFault(EventLogEntry entry) {
        return entry.content() instanceof WorldEvent event
                && event.details().stream()
                        .anyMatch(detail -> detail.name().equals(WorldEvent.CLIENTS_ONLY));
    }

    /// Returns whether the run had no incidents.
    boolean isEmpty() {
        return incidents.isEmpty();
    }

    /// Returns whether an operator forced a takeover without an election.
    boolean hasTakeover() {
        return incidents.stream().anyMatch(incident -> incident.type.equals(TAKEOVER));
    }

    /// Returns whether any node crashed or changed its role or master in that interval.
    boolean hasChangeBetween(long fromNanos, long toNanos) {
        for (var incident : incidents) {
            boolean isChange = incident.isRoleChangeOrCrash();
            if (isChange && incident.nanos >= fromNanos && incident.nanos <= toNanos) return true;
        }
        return false;
    }

    /// Returns the first exit, promotion or demotion from that time on; null if there is none.
    @Nullable Incident firstChangeSince(long nanos) {
        for (var incident : incidents)
            if (incident.nanos >= nanos
                    && (incident.isTermination()
                            || incident.isPromotion()
                            || incident.type.equals(FOLLOWS))) return incident;
        return null;
    }

    /// Returns whether an operator has assigned roles or slots by hand, which no incident shows.
    boolean hasOrderedRoles() {
        return hasOrderedRoles;
    }

    /// Returns whether the node that answered an operation, or one in its key's shard, crashed or
    /// changed its role or master between that time and the reply.
    boolean hasChangeInShard(long fromNanos, Operation operation, AffectedShards shards) {
        for (var incident : incidents) {
            if (incident.nanos > operation.completedNanos()) break;
            if (incident.nanos < fromNanos || !incident.isRoleChangeOrCrash()) continue;
            if (incident.subject.equals(operation.node())
                    || shards.affects(incident, operation.key())) return true;
        }
        return false;
    }

    /// Returns whether a failover may have lost the first operation's effect before the second was
    /// answered. If one node answered both: whether it crashed, was promoted or was demoted in
    /// between. For two nodes: whether any node did, or whether one of them had been promoted
    /// earlier, possibly without the other knowing.
    boolean mayHaveLost(Operation first, Operation second) {
        boolean isDifferentNode = !first.node().equals(second.node());
        for (var incident : incidents) {
            if (incident.nanos > second.completedNanos()) break;
            boolean affectsNode =
                    incident.subject.equals(first.node()) || incident.subject.equals(second.node());
            if (isDifferentNode && affectsNode && incident.isPromotion()) return true;
            boolean isChange = incident.isRoleChangeOrCrash();
            boolean isInInterval = incident.nanos >= first.invokedNanos();
            if (isChange && isInInterval && (isDifferentNode || affectsNode)) return true;
        }
        return false;
    }

    /// Returns the incident that ended the term of the master that acknowledged a write: its crash
    /// or demotion after the write was invoked. Failing that, returns the next promotion in the
    /// key's shard, or null. A master that does not know it was replaced keeps acknowledging writes
    /// after its successor's promotion.
    @Nullable Incident findMasterLoss(Operation write, AffectedShards shards) {
        for (var incident : incidents) {
            boolean endsTerm = incident.isTermination() || incident.type.equals(FOLLOWS);
            boolean isAfterInvocation = incident.nanos >= write.invokedNanos();
            if (endsTerm && isAfterInvocation && incident.subject.equals(write.node()))
                return incident;
        }
        for (var incident : incidents) {
            boolean isLaterPromotion =
                    incident.isPromotion() && incident.nanos >= write.invokedNanos();
            if (isLaterPromotion && shards.affects(incident, write.key())) return incident;
        }
        return null;
    }

    /// Returns when the master was actually replaced. A partitioned master learns of its successor
    /// only after the partition heals.
    long replacementNanos(Incident masterLoss, String key, AffectedShards shards) {
        if (!masterLoss.type.equals(FOLLOWS)) return masterLoss.nanos;
        long replacedNanos = masterLoss.nanos;
        for (var incident : incidents) {
            if (incident.nanos > masterLoss.nanos) break;
            if (incident.isPromotion() && shards.affects(incident, key))
                replacedNanos = incident.nanos;
        }
        return replacedNanos;
    }

    /// Returns whether an operator has moved a key's slot, or has assigned roles or slots by hand.
    boolean mayHaveBeenMoved(String key) {
        return hasOrderedRoles || movedSlots.contains(HashSlot.of(key));
    }

    /// Returns the crash after which a write had to come back from its master's files; null if
    /// there is none. The master must have kept those files and, if it has replicas, its role.
    @Nullable Incident crashBeforeReload(Operation write, Durability durability, History history) {
        Incident crash = firstCrashAfter(write);
        if (crash == null || damagedNodes.contains(write.node())) return null;
        // Either process may have executed such a write, and only `always` promises the same for
        // both.
        if (hasRestartedBefore(write, crash) && durability.mode() != PersistenceMode.SYNCED_ALWAYS)
            return null;
        if (!durability.hasReplicas()) return crash;
        boolean hasChangedRole =
                incidents.stream()
                        .filter(incident -> incident.subject.equals(write.node()))
                        .anyMatch(incident ->
                                incident.isPromotion() || incident.type.equals(FOLLOWS));
        if (hasChangedRole
                || unreadableNodes.contains(write.node())
                || mayHaveBeenMoved(write.key())) return null;
        return WriteAccounting.finalReaderOf(write.key(), history).equals(write.node())
                ? crash
                : null;
    }

    /// Returns whether the last promotion before that time was that of this node.
    boolean wasPromotedLast(String node, long nanos) {
        for (var incident : incidents.reversed())
            if (incident.isPromotion() && incident.nanos < nanos)
                return incident.subject.equals(node);
        return false;
    }

    /// Returns the first exit of a write's master since its invocation; null if there is none.
    private @Nullable Incident firstCrashAfter(Operation write) {
        for (var incident : incidents)
            if (incident.isTermination()
                    && incident.subject.equals(write.node())
                    && incident.nanos >= write.invokedNanos()) return incident;
        return null;
    }

    /// Returns whether a node started again between its crash and the reply to a write.
    private boolean hasRestartedBefore(Operation write, Incident crash) {
        return crash.nanos <= write.completedNanos()
                && incidents.stream()
                        .filter(each -> each.isStart() && each.subject.equals(crash.subject))
                        .anyMatch(start ->
                                start.nanos >= crash.nanos
                                        && start.nanos <= write.completedNanos());
    }

    /// Returns the last fault up to that time that hit the node or the whole world; null if there
    /// is none.
    @Nullable Incident lastFaultBefore(long nanos, String node) {
        Incident last = null;
        for (var incident : incidents) {
            if (incident.nanos > nanos) break;
            boolean affectsNode =
                    incident.subject.equals(node) || incident.subject.equals(EventLogEntry.WORLD);
            if (incident.isFault() && affectsNode) last = incident;
        }
        return last;
    }
}
