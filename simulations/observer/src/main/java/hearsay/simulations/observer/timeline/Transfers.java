package hearsay.simulations.observer.timeline;

import hearsay.simulations.observer.timeline.Transfer.End;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Queries on the spans of one node's link and loads: how often it had to get its data, and with
/// what success.
public final class Transfers {
    /// A replica that was dropped while it loaded logs a success, and notices within this time.
    private static final long DROP_NOTICED_NANOS = 2_000_000_000L;

    /// One setback may come from a fault. The second in a row shows a loop.
    private static final int SETBACKS_IN_LOOP = 2;

    private final Timeline timeline;
    private final String node;
    private final List<Span<?>> links;
    private final List<Span<State.Dropped>> drops;
    private final List<Transfer> syncs = new ArrayList<>();
    private final List<Transfer> loads = new ArrayList<>();

    /// The full syncs and the loads of its own files, oldest first.
    private final List<Transfer> attempts = new ArrayList<>();

    public Transfers(Timeline timeline, String node) {
        this.timeline = timeline;
        this.node = node;
        links =
                timeline.of(node).stream()
                        .filter(span -> span.kind().aspect == StateKind.Aspect.LINK)
                        .toList();
        drops =
                timeline.all(State.Dropped.class).stream()
                        .filter(drop -> drop.state().replica().equals(node))
                        .toList();
        for (int i = 0; i < links.size(); i++)
            if (is(i, StateKind.SYNCING)
                    || (is(i, StateKind.WAITING) && !leadsTo(i, StateKind.SYNCING))) addSync(i);
        timeline.all(node, State.Loading.class).forEach(this::addLoad);
        attempts.sort(Comparator.comparingLong(Transfer::requestedNanos));
    }

    /// Returns those of all nodes, ordered by name.
    public static List<Transfers> of(Timeline timeline) {
        return timeline.subjects().stream().map(node -> new Transfers(timeline, node)).toList();
    }

    public String node() {
        return node;
    }

    /// Returns the full syncs that have started, oldest first.
    public List<Transfer> fullSyncs() {
        return List.copyOf(syncs);
    }

    /// Returns the loads of its own files and of its masters' snapshots, which only modelled nodes
    /// with declared data or Kubernetes report.
    public List<Transfer> loads() {
        return List.copyOf(loads);
    }

    /// Returns whether the node ends while it waits for a snapshot, receives it or loads it.
    public boolean endsSyncing() {
        return endsIn(StateKind.WAITING, StateKind.SYNCING);
    }

    /// Returns whether the node ends as a master, or as a replica that follows its master's stream.
    public boolean endsInSync() {
        return !endsIn(StateKind.LOADING)
                && (endsIn(StateKind.INITIAL_MASTER, StateKind.MASTER)
                        || (endsIn(StateKind.FULLY_SYNCED, StateKind.PARTIALLY_SYNCED)
                                && recoveredNanos() != Span.OPEN));
    }

    /// Returns when the node was first in sync after its master had last dropped it; 0 if it was
    /// never dropped, and [Span#OPEN] if it has not recovered.
    public long recoveredNanos() {
        if (drops.isEmpty()) return 0;
        long dropNanos = drops.getLast().fromNanos();
        return syncs.stream()
                .filter(sync -> sync.startNanos() >= dropNanos && sync.isLoaded())
                .mapToLong(Transfer::endNanos)
                .reduce(timeline.next(dropNanos, node, State.PartiallySynced.class), Math::min);
    }

    /// Returns whether the process has the data of the setup, or has got its master's since.
    public boolean hasSyncedAt(long nanos) {
        long sinceNanos = lastFullSyncNanos(nanos).orElse(timeline.startedNanos(nanos, node));
        return sinceNanos == 0
                || timeline.next(sinceNanos, node, State.FullySynced.class) <= nanos
                || timeline.next(sinceNanos, node, State.PartiallySynced.class) <= nanos;
    }

    /// Returns the start of the process's last full sync up to some time.
    public OptionalLong lastFullSyncNanos(long nanos) {
        long startedNanos = timeline.startedNanos(nanos, node);
        return syncs.stream()
                .mapToLong(Transfer::startNanos)
                .filter(start -> startedNanos <= start && start <= nanos)
                .max();
    }

    /// Returns whether the node was still getting its data at a deadline. After a transfer, it has
    /// as long again to apply the writes that piled up.
    public boolean isCatchingUp(long deadlineNanos) {
        if (attempts.isEmpty()) return false;
        Transfer last = attempts.getLast();
        return last.isRunning()
                || (last.isFinished()
                        && deadlineNanos - last.endNanos() < last.endNanos() - last.startNanos());
    }

    /// Returns whether the node's attempts to get its data fail in a way that no fault explains.
    ///
    /// @param calmNanos the end of the faults
    public boolean keepsFailing(long calmNanos) {
        if (endsInSync()) return false;
        var failures =
                attempts.reversed().stream()
                        .takeWhile(attempt -> !attempt.isFinished())
                        .filter(attempt -> !attempt.isRunning() || attempt.hasSetback())
                        .toList();
        // The fork of each sync can cause the failover that ends it.
        var failovers =
                failures.stream().filter(attempt -> attempt.end() == End.MASTER_REPLACED).toList();
        if (failovers.size() >= SETBACKS_IN_LOOP && failovers.getFirst().endNanos() > calmNanos)
            return true;
        return failures.stream().filter(Transfer::hasSetback).count() >= SETBACKS_IN_LOOP
                || failures.stream()
                        .anyMatch(attempt ->
                                attempt.isRunning()
                                        || (attempt.requestedNanos() >= calmNanos
                                                && !failovers.contains(attempt)));
    }

    /// Returns whether the node has yet to finish or repeat a transfer. It does not if it has been
    /// promoted, or has started without the files that it was loading.
    public boolean stillNeeds(Transfer unfinished) {
        boolean isFromOwnFiles = loads.contains(unfinished) && attempts.contains(unfinished);
        return !endsInSync() && (!isFromOwnFiles || hasRestartedLast());
    }

    /// Returns whether the node's latest transfer is a load of its own files.
    public boolean hasRestartedLast() {
        return !attempts.isEmpty() && loads.contains(attempts.getLast());
    }

    private void addSync(int index) {
        Span<?> span = links.get(index);
        boolean hasStarted = is(index, StateKind.SYNCING);
        long requested =
                links.get(hasStarted && is(index - 1, StateKind.WAITING) ? index - 1 : index)
                        .fromNanos();
        long end = span.untilNanos();
        End outcome = outcomeOf(index);
        boolean isDropped = lastDrop(requested, end).isPresent();
        if (leadsTo(index, StateKind.FULLY_SYNCED)) {
            long nextSync =
                    Math.min(
                            timeline.next(end, node, State.Waiting.class),
                            timeline.next(end + 1, node, State.Syncing.class));
            isDropped |= lastDrop(end, Math.min(nextSync, end + DROP_NOTICED_NANOS)).isPresent();
            // The data has served after all if a partial sync continues it.
            isDropped &= timeline.next(end, node, State.PartiallySynced.class) >= nextSync;
        }
        long lastGoodNanos =
                links.subList(0, index).stream()
                        .filter(each ->
                                each.kind() == StateKind.SYNCING
                                        || each.kind() == StateKind.PARTIALLY_SYNCED)
                        .mapToLong(Span::fromNanos)
                        .reduce(0, Math::max);
        var sync =
                new Transfer(
                        requested,
                        hasStarted ? span.fromNanos() : Span.OPEN,
                        end,
                        outcome,
                        isDropped || isProbeKillAt(end),
                        lastDrop(lastGoodNanos, span.fromNanos()));
        attempts.add(sync);
        if (hasStarted) syncs.add(sync);
    }

    private End outcomeOf(int index) {
        if (leadsTo(index, StateKind.FULLY_SYNCED)) {
            Span<?> synced = links.get(index + 1);
            return synced.nanos() < DROP_NOTICED_NANOS && !isExitAt(synced.untilNanos())
                    ? End.LOADED_AND_UNLINKED
                    : End.LOADED;
        }
        return leadsTo(index, StateKind.LINK_DOWN)
                        && !links.get(index + 1)
                                .state()
                                .peer()
                                .equals(links.get(index).state().peer())
                ? End.MASTER_REPLACED
                : End.UNFINISHED;
    }

    private void addLoad(Span<State.Loading> span) {
        long from = span.fromNanos();
        long end = span.untilNanos();
        Optional<Transfer> sync =
                syncs.stream()
                        .filter(each -> each.startNanos() <= from && from < each.endNanos())
                        .findFirst();
        boolean isLoaded =
                end != Span.OPEN
                        && !isExitAt(end)
                        && sync.filter(each -> !each.isLoaded() && each.endNanos() <= end)
                                .isEmpty();
        loads.add(
                new Transfer(
                        from,
                        from,
                        end,
                        isLoaded ? End.LOADED : End.UNFINISHED,
                        sync.isEmpty() && isProbeKillAt(end),
                        Optional.empty()));
        if (sync.isEmpty()) attempts.add(loads.getLast());
    }

    private Optional<State.Drop> lastDrop(long fromNanos, long untilNanos) {
        return drops.reversed().stream()
                .filter(drop -> fromNanos <= drop.fromNanos() && drop.fromNanos() <= untilNanos)
                .findFirst()
                .map(drop -> drop.state().reason());
    }

    private boolean isExitAt(long nanos) {
        return nanos != Span.OPEN && timeline.next(nanos, node, State.Down.class) == nanos;
    }

    private boolean isProbeKillAt(long nanos) {
        return isExitAt(nanos)
                && timeline.next(
                                timeline.startedNanos(nanos - 1, node) + 1,
                                node,
                                State.ProbeKill.class)
                        <= nanos;
    }

    private boolean is(int index, StateKind kind) {
        return index >= 0 && index < links.size() && links.get(index).kind() == kind;
    }

    /// Returns whether a state of the link is followed by another, with no exit between them.
    private boolean leadsTo(int index, StateKind kind) {
        return is(index + 1, kind)
                && links.get(index + 1).fromNanos() == links.get(index).untilNanos();
    }

    private boolean endsIn(StateKind... kinds) {
        return timeline.of(node).stream()
                .anyMatch(span ->
                        span.untilNanos() == Span.OPEN && List.of(kinds).contains(span.kind()));
    }
}
