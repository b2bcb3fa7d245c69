package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.timeline.Transfers;
import java.util.List;
import java.util.Optional;

/// Tells a group that fails to settle from one that the end of the run has cut short.
///
/// @param healedNanos when the last fault healed
record UnfinishedRecovery(InvariantContext context, List<EventLogEntry> entries, long healedNanos) {

    /// A master sends data or a newline every second of a sync. This allows for retransmissions.
    private static final long MAX_SILENCE_NANOS = 10_000_000_000L;

    /// Returns the result, or "not observable" for a violation that more time may have ended.
    InvariantResult judge(InvariantResult result) {
        if (!(result instanceof InvariantResult.Violated violation)
                || !Invariants.needsSettling(result.invariant().name())) return result;
        return findLateKill()
                .or(() -> findTransfer(violation.subject()))
                .<InvariantResult>map(
                        reason -> new InvariantResult.NotObservable(result.invariant(), reason))
                .orElse(result);
    }

    /// A kill by the memory limit is a fault, so the time without faults has not come.
    private Optional<String> findLateKill() {
        return entries.stream()
                .filter(entry -> entry.has(PlatformEvents.CAUSE, PlatformEvents.Cause.MEMORY))
                .filter(kill -> kill.nanos() > healedNanos || staysDown(kill))
                .findFirst()
                .map(_ -> "a node ran out of memory after the faults had healed");
    }

    /// The healing starts every node, but the time to settle begins only when the retries have
    /// ended.
    private boolean staysDown(EventLogEntry kill) {
        return kill.is(WorldEvent.CRASH)
                && entries.stream()
                        .filter(entry ->
                                entry.isFrom(kill.source()) && entry.nanos() >= kill.nanos())
                        .noneMatch(entry ->
                                entry.is(WorldEvent.START) || entry.is(WorldEvent.RESTART));
    }

    private Optional<String> findTransfer(String subject) {
        long deadlineNanos =
                Math.min(context.nanos(), healedNanos + context.convergenceTimeoutNanos());
        var nodes = Transfers.of(Timeline.of(entries, new NodeNames()));
        if (hasHungSync() || nodes.stream().anyMatch(node -> node.keepsFailing(healedNanos)))
            return Optional.empty();
        return nodes.stream()
                .filter(node -> node.isCatchingUp(deadlineNanos) && canDelay(node, subject))
                .findFirst()
                .map(node ->
                        "the %s of %s was unfinished, so raise settles"
                                .formatted(
                                        node.hasRestartedLast() ? "load" : "full sync",
                                        node.node()));
    }

    /// A master that stalls for its fork is silent too, but makes progress.
    private boolean hasHungSync() {
        return context.nodes().stream().allMatch(InspectedNode::isRunning)
                && context.nodes().stream()
                        .anyMatch(node -> node.syncSilenceNanos() > MAX_SILENCE_NANOS);
    }

    /// A sync delays its replica and the group as a whole. A node that loads its files may be a
    /// master, on which any other node can depend.
    private boolean canDelay(Transfers node, String subject) {
        return node.node().equals(subject)
                || node.hasRestartedLast()
                || context.nodes().stream().noneMatch(other -> other.name().equals(subject));
    }
}
