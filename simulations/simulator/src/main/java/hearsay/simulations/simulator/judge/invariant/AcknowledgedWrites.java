package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationColumns;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.OtherWrites;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.history.UnansweredAttempts;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import hearsay.simulations.simulator.judge.invariant.Incidents.Incident;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks that every acknowledged write survives, unless a crash or a failover can have lost it,
/// which [WriteCustody] decides. After a migration, its master is the node that received the key.
/// Losses with such a cause are reported as metrics, together with those of the [OtherWrites].
///
/// Source: Redis Cluster specification, "Write safety".
public final class AcknowledgedWrites extends InvariantCheck {

    public static final Invariant INVARIANT =
            new Invariant(
                    "acknowledged-writes",
                    "An acknowledged write is lost only in a crash of its master, or in a failover to a replica that lacks it.");

    private static final String ONLY_FINAL_READS =
            "on real servers only the values that the workloads store are read back";

    /// A command is logged with its reply, which may still have been under way at a crash.
    private static final long MAX_REPLY_NANOS = 1_000_000_000;

    private final MigratedWrites migratedWrites;
    private final AffectedShards affectedShards;
    private final WriteCustody custody;
    private final HiddenLosses hiddenLosses;
    private final FsyncClock fsyncClock;
    private final InvariantContext context;

    /// Counters that have lost an increment however their replies are read.
    private final Set<String> unexplainedKeys = new HashSet<>(); // never iterated

    private @Nullable Operation undecidedWrite;
    private long unknownKeyCount;
    private long ambiguousKeyCount;
    private boolean hasUntracedLoss;

    AcknowledgedWrites(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG, EventKind.TIME);
        this.context = context;
        hiddenLosses = new HiddenLosses(context);
        fsyncClock = new FsyncClock(context.nodes());
        migratedWrites = new MigratedWrites(context);
        affectedShards = new AffectedShards(context.nodes());
        custody = new WriteCustody(context, affectedShards);
    }

    @Override
    void onTick(long nanos) {
        custody.onTick(nanos);
        fsyncClock.onTick(nanos);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        migratedWrites.onLogEntry(entry);
        affectedShards.onLogEntry(entry);
        custody.onLogEntry(entry);
        fsyncClock.onLogEntry(entry);
        hiddenLosses.onLogEntry(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        var accounting = WriteAccounting.of(history);
        examined(accounting.verifiedCount());
        int unreadKeyCount = accounting.unreadKeyCount();
        unknownKeyCount = accounting.unreadWrites().stream().map(Operation::key).distinct().count();
        var losses =
                new LossMetrics(accounting.acknowledgedCount(), accounting.unreadWrites().size());
        List<Operation> possiblyLost = new OperationColumns();
        possiblyLost.addAll(accounting.unreadWrites());
        possiblyLost.addAll(accounting.evictedOrLostWrites());
        for (var lostWrite : accounting.lostWrites()) {
            var write = selectLostWrite(lostWrite, accounting, history, incidents);
            losses.addLost(accounting.isConfirmed(write));
            explainLoss(write, losses, history, incidents);
        }
        int evictedOrLostCount = accounting.evictedOrLostWrites().size();
        losses.addPossible(evictedOrLostCount, "a lost write cannot be told from an evicted one");
        var hidden = countCoveredWrites(accounting, losses, history, incidents);
        possiblyLost.addAll(hidden);
        Set<String> hidingKeys = new HashSet<>(); // never iterated
        hidden.forEach(write -> hidingKeys.add(write.key()));
        for (String key : accounting.untracedKeys()) {
            var operations = history.of(key);
            if (!attemptsMayHideLoss(operations, history, incidents)) continue;
            ambiguousKeyCount++;
            hidingKeys.add(key);
            operations.stream()
                    .filter(each -> history.isAcknowledged(each) && each.call().writes())
                    .forEach(possiblyLost::add);
            losses.addPossible(
                    UnansweredAttempts.mostHiddenLosses(operations),
                    "unanswered attempts may hide a loss");
        }

        losses.addPossiblyStale(
                possiblyLost.stream().filter(write -> isStale(write, incidents)).count());
        history.otherWrites()
                .ifPresentOrElse(
                        writes -> countOtherWrites(writes, losses, incidents),
                        () -> countUntracedWrites(losses, history, incidents));
        losses.toList().forEach(this::addMetric);
        if (evictedOrLostCount > 0) {
            reportHiddenByEviction();
            addMetric(MetricId.EVICTED_OR_LOST.of(evictedOrLostCount));
        }
        if (unreadKeyCount > 0) addMetric(MetricId.UNREADABLE_KEYS.of(unreadKeyCount));
        if (!hidingKeys.isEmpty()) addMetric(MetricId.AMBIGUOUS_KEYS.of(hidingKeys.size()));
    }

    /// Counts the writes that the nodes have traced. Their positions take it for granted that
    /// replication and persistence work, so they cannot violate the invariant.
    private void countOtherWrites(OtherWrites writes, LossMetrics losses, Incidents incidents) {
        losses.addAcknowledged(writes.acknowledgedCount());
        losses.addPossible(
                writes.undecidedCount(),
                "some writes have no master at the end, or were not replicated");
        losses.addPossiblyStale(writes.undecidedCount());
        for (var lost : writes.lost()) {
            losses.addLost(/* isConfirmed= */ false);
            if (lost.mayBeConfirmed()) losses.addPossiblyConfirmed();
            Operation write = writeAt(lost.node(), lost.key(), lost.nanos());
            var masterLoss = incidents.findMasterLoss(write, affectedShards);
            if (masterLoss == null) masterLoss = custody.findSuccession(write, incidents);
            if (masterLoss == null) masterLoss = incidents.firstChangeSince(lost.nanos());
            // A command such as REPLICAOF discards data without an incident.
            if (masterLoss == null) losses.addCause(WorldEvent.FAULT);
            else attribute(write, masterLoss, losses, incidents);
        }
    }

    /// Real servers show only what the final reads find. Any other write may be lost if a crash or
    /// a failover can have reached it.
    private void countUntracedWrites(LossMetrics losses, History history, Incidents incidents) {
        long count = 0;
        long atRiskCount = 0;
        for (var command : history.operatorWrites().untracedCommands()) {
            count++;
            if (incidents.hasOrderedRoles()
                    || incidents.firstChangeSince(command.nanos() - MAX_REPLY_NANOS) != null
                    || custody.findSuccession(
                                    writeAt(command.node(), "", command.nanos()), incidents)
                            != null) atRiskCount++;
        }
        for (int i = 0; i < history.size(); i++) {
            ClientCall call = history.call(i);
            if (!call.writes() || WriteAccounting.isAccountable(call)) continue;
            RedisReply reply = history.reply(i);
            if (reply == null
                    || (reply instanceof RedisReply.Numbers messages && messages.size() == 0))
                continue;
            count++;
            if (isAtRisk(history.get(i), history, incidents)) atRiskCount++;
        }
        losses.addAcknowledged(count);
        losses.addPossible(atRiskCount, ONLY_FINAL_READS);
        losses.addPossiblyStale(atRiskCount);
        if (!history.workerRecords().isEmpty()) losses.setUnbounded(ONLY_FINAL_READS);
    }

    private static Operation writeAt(String node, String key, long nanos) {
        return new Operation(
                0,
                key,
                ClientCall.SET,
                0,
                nanos,
                nanos,
                new OperationOutcome.Ok(RedisReply.DONE),
                node);
    }

    private void attribute(
            Operation write, Incident masterLoss, LossMetrics losses, Incidents incidents) {
        losses.addCause(findCause(incidents, write, masterLoss));
        if (isStale(write, incidents)) losses.addStale();
        else
            losses.addAge(
                    incidents.replacementNanos(masterLoss, write.key(), affectedShards)
                            - write.completedNanos());
    }

    /// Attributes a lost write to its cause, or reports that it has none.
    private void explainLoss(
            Operation write, LossMetrics losses, History history, Incidents incidents) {
        var masterLoss = findMasterLoss(write, history, incidents);
        if (masterLoss != null) {
            if (!hasUntracedLoss
                    && custody.hasLostTrackOf(write, history, incidents)
                    && migratedWrites.findCrash(write, history) == null) hasUntracedLoss = true;
            attribute(write, masterLoss, losses, incidents);
            return;
        }
        Optional<String> objection =
                incidents.findMasterLoss(write, affectedShards) != null
                        ? custody.findObjection(write, history, incidents)
                        : Optional.empty();
        if (objection.isPresent() || !migratedWrites.mayHaveCrashedWith(write))
            reportViolation(
                    write.completedNanos(), write.key(), describeUnexplainedLoss(write, objection));
        else if (undecidedWrite == null) undecidedWrite = write;
    }

    /// Returns whether a master acknowledged a write after it had been replaced.
    private boolean isStale(Operation write, Incidents incidents) {
        if (custody.findSuccession(write, incidents) != null) return true;
        var masterLoss = incidents.findMasterLoss(write, affectedShards);
        return masterLoss != null
                && !masterLoss.isTermination()
                && incidents.replacementNanos(masterLoss, write.key(), affectedShards)
                        < write.completedNanos();
    }

    /// Counts the covered writes that a fault has lost or may have lost, and returns the latter.
    private List<Operation> countCoveredWrites(
            WriteAccounting accounting, LossMetrics losses, History history, Incidents incidents) {
        List<Operation> hidden = new OperationColumns();
        if (accounting.coveredWrites().isEmpty() || incidents.isEmpty()) return hidden;
        hiddenLosses.examine(history, incidents);
        for (var write : accounting.coveredWrites()) {
            var fate = hiddenLosses.fateOf(write);
            if (fate == HiddenLosses.Fate.SURVIVED) continue;
            if (fate == HiddenLosses.Fate.LOST
                    && !history.operatorWrites().mayHaveRemoved(write)
                    && !history.evictions().hasUntracedSince(write.key(), write.invokedNanos())
                    && findMasterLoss(write, history, incidents) != null) {
                losses.addLost(accounting.isConfirmed(write));
                explainLoss(write, losses, history, incidents);
            } else if (fate == HiddenLosses.Fate.LOST || isAtRisk(write, history, incidents)) {
                losses.addPossible(1, "later writes to the same keys may hide a loss");
                hidden.add(write);
            }
        }
        return hidden;
    }

    /// Returns whether a crash or a failover came before a write was known to be safe from it.
    private boolean isAtRisk(Operation write, History history, Incidents incidents) {
        if (incidents.mayHaveBeenMoved(write.key()) && migratedWrites.mayHaveCrashedWith(write))
            return true;
        return findMasterLoss(write, history, incidents) != null
                && !custody.wasPassedOn(write, history, incidents)
                && !wasSynced(write, history, incidents);
    }

    /// Returns whether a write was in the AOF that its master has loaded. A shutdown syncs that
    /// file.
    private boolean wasSynced(Operation write, History history, Incidents incidents) {
        var node =
                context.nodes().stream()
                        .filter(each -> each.name().equals(write.node()))
                        .findFirst()
                        .orElse(null);
        if (node == null || node.durability().pauses()) return false;
        long windowNanos = node.durability().maxLossWindowNanos(node.longestSyncNanos());
        var exit =
                windowNanos == Long.MAX_VALUE
                        ? null
                        : incidents.crashBeforeReload(write, node.durability(), history);
        return exit != null
                && (exit.type().equals(WorldEvent.EXITED)
                        || fsyncClock.nanosToSync(write.completedNanos(), exit) >= windowNanos);
    }

    /// In an overload, any unanswered attempt may be executed late. Otherwise an increment can hide
    /// a loss only if it was sent when the new master had taken over.
    private boolean attemptsMayHideLoss(
            List<Operation> operations, History history, Incidents incidents) {
        if (history.modelsOverload())
            return UnansweredAttempts.mayHideLoss(
                    operations, (write, next) -> mayBeLostBefore(write, next, history, incidents));
        return operations.stream().anyMatch(each -> each.call() == ClientCall.INCR)
                && UnansweredAttempts.mayHideLoss(
                        operations,
                        (write, next) ->
                                mayBeLostBefore(write, next, history, incidents)
                                        && mayBeRefilled(write, next, operations));
    }

    /// Once a counter has fallen back, each later unanswered increment can pass for a lost one.
    private boolean mayBeRefilled(Operation write, Operation reply, List<Operation> operations) {
        boolean hasFallenBack = reply.sum() <= write.sum();
        long untilNanos = hasFallenBack ? Operation.NEVER : reply.completedNanos();
        long termNanos = hiddenLosses.lastChangeNanos(reply.node(), reply.completedNanos());
        return operations.stream()
                .filter(each -> each.call().writes() && UnansweredAttempts.isUnanswered(each))
                .anyMatch(each ->
                        each.invokedNanos() >= termNanos && each.invokedNanos() <= untilNanos);
    }

    private boolean mayBeLostBefore(
            Operation write, Operation next, History history, Incidents incidents) {
        boolean hasChanged =
                !write.node().equals(next.node())
                        || incidents.hasChangeInShard(write.invokedNanos(), next, affectedShards);
        return hasChanged && findMasterLoss(write, history, incidents) != null;
    }

    @Override
    InvariantResult verdict() {
        if (isViolated()) return super.verdict();
        if (undecidedWrite == null && ambiguousKeyCount > 0)
            return new InvariantResult.NotObservable(
                    INVARIANT,
                    "unanswered attempts may hide a loss on " + ambiguousKeyCount + " of the keys");
        if (undecidedWrite == null && hasUntracedLoss)
            return new InvariantResult.NotObservable(
                    INVARIANT,
                    "a lost write cannot be followed after its slot or master was reassigned");
        if (undecidedWrite == null)
            return unknownKeyCount == 0
                    ? super.verdict()
                    : new InvariantResult.NotObservable(
                            INVARIANT, unknownKeyCount + " keys could not be read back");
        return new InvariantResult.Unknown(
                INVARIANT,
                undecidedWrite
                        + " was lost after its slot had moved to a real server that then crashed. Whether that server had received it cannot be seen from outside.");
    }

    /// Increments are anonymous, so several sets of them may account for the same replies. If the
    /// loss of this one has no explanation, picks another that can be the lost one instead.
    private Operation selectLostWrite(
            Operation lostWrite, WriteAccounting accounting, History history, Incidents incidents) {
        Predicate<Operation> isExplained =
                write -> findMasterLoss(write, history, incidents) != null;
        if (lostWrite.call() != ClientCall.INCR || isExplained.test(lostWrite)) return lostWrite;
        var duplicate = accounting.duplicateOf(lostWrite);
        if (duplicate != null && isExplained.test(duplicate)) return duplicate;
        if (unexplainedKeys.contains(lostWrite.key())) return lostWrite;
        var increments =
                history.of(lostWrite.key()).stream()
                        .filter(write -> write.call() == ClientCall.INCR && write.isOk())
                        .collect(Collectors.partitioningBy(isExplained));
        if (accounting.canAllSurvive(lostWrite.key(), increments.getOrDefault(false, List.of())))
            return increments.getOrDefault(true, List.of()).getLast();
        unexplainedKeys.add(lostWrite.key());
        return lostWrite;
    }

    /// Returns the earliest incident that can have lost the write; null if there is none.
    private @Nullable Incident findMasterLoss(
            Operation write, History history, Incidents incidents) {
        var masterLoss = incidents.findMasterLoss(write, affectedShards);
        if (masterLoss == null) masterLoss = custody.findPendingDemotion(write, history, incidents);
        else if (custody.findObjection(write, history, incidents).isPresent()) masterLoss = null;
        var targetCrash = migratedWrites.findCrash(write, history);
        if (masterLoss == null || targetCrash == null)
            return masterLoss == null ? targetCrash : masterLoss;
        return targetCrash.nanos() < masterLoss.nanos() ? targetCrash : masterLoss;
    }

    /// Returns the last fault before the master failed or was replaced, preferring faults on the
    /// master itself.
    private static String findCause(Incidents incidents, Operation write, Incident masterLoss) {
        if (!masterLoss.type().equals(Incidents.FOLLOWS)) return masterLoss.type();
        var failure = incidents.lastFaultBefore(masterLoss.nanos(), write.node());
        return failure == null ? Incidents.FAILOVER : failure.type();
    }

    private String describeUnexplainedLoss(Operation write, Optional<String> objection) {
        return String.format(
                Locale.ROOT,
                "%s by %s at %s s was lost, although %s",
                write,
                write.node(),
                clock().formatMicros(write.completedNanos()),
                objection.orElse("that master neither failed nor was replaced afterwards"));
    }
}
