package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.read.Signal.CLUSTER_DOWN;
import static hearsay.simulations.explain.read.Signal.CLUSTER_OK;
import static hearsay.simulations.explain.read.Signal.CONNECTING;
import static hearsay.simulations.explain.read.Signal.CONNECT_FAILED;
import static hearsay.simulations.explain.read.Signal.CRASHED;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.ELECTION_PLANNED;
import static hearsay.simulations.explain.read.Signal.ELECTION_WON;
import static hearsay.simulations.explain.read.Signal.EXITED;
import static hearsay.simulations.explain.read.Signal.FOLLOWS;
import static hearsay.simulations.explain.read.Signal.FOLLOWS_BY_COMMAND;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.KILLED_FOR_MEMORY;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.MASTER_SILENT;
import static hearsay.simulations.explain.read.Signal.PROMOTED_BY_COMMAND;
import static hearsay.simulations.explain.read.Signal.READY;
import static hearsay.simulations.explain.read.Signal.REPLICA_DOWN;
import static hearsay.simulations.explain.read.Signal.SENTINEL_DOWN;
import static hearsay.simulations.explain.read.Signal.STARTED;
import static hearsay.simulations.explain.read.Signal.TAKEOVER;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.ProcessLog;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Groups the events of a timeline into failures: all signs that a node is down belong together
/// until it is seen at work again.
final class FailureFinder {

    /// A node that has recovered may still be reported down for this long, by those that have not
    /// heard from it yet.
    private static final long LATE_SIGN_MILLIS = 2500;

    /// A replica that has lost its master tries to connect within a second.
    private static final long RECONNECT_MILLIS = 2500;

    private static final long SAME_MOMENT_MILLIS = 150;

    /// A Sentinel learns of a restart from the run ID in INFO, for which it asks this often.
    private static final long INFO_PERIOD_MILLIS = 10_000;

    /// Signs that are further apart belong to different failures, even if the recovery is missing.
    private static final long MAX_SILENCE_MILLIS = 3_600_000;

    private final Timeline timeline;
    private final List<Failure> failures = new ArrayList<>();
    private final Map<Node, Failure> latest = new HashMap<>(); // never iterated

    /// The starts whose previous process has logged no end.
    private final Set<Event> uncleanStarts = new HashSet<>(); // never iterated

    private final NodeStates states;

    /// The time at which each former master was replaced.
    private final Map<Node, Long> replacedMillis = new HashMap<>(); // never iterated

    private FailureFinder(Timeline timeline, NodeStates states) {
        this.states = states;
        this.timeline = timeline;
    }

    static List<Failure> find(Timeline timeline, NodeStates states) {
        var finder = new FailureFinder(timeline, states);
        timeline.logs().forEach(finder::findUncleanStarts);
        List<Promotion> promotions = Promotion.allOf(timeline);
        int next = 0;
        for (Event event : timeline.all().toList()) {
            while (next < promotions.size()
                    && promotions.get(next).event().millis() < event.millis())
                finder.onPromotion(promotions.get(next++));
            finder.onEvent(event);
        }
        promotions.subList(next, promotions.size()).forEach(finder::onPromotion);
        finder.failures.sort(Comparator.comparingLong(Failure::startMillis));
        return finder.failures;
    }

    private void findUncleanStarts(NodeLog log) {
        List<ProcessLog> processes = log.processes();
        for (int i = 1; i < processes.size(); i++) {
            ProcessLog previous = processes.get(i - 1);
            if (previous.first(EXITED, CRASHED, KILLED_FOR_MEMORY).isEmpty())
                processes.get(i).first(STARTED).ifPresent(uncleanStarts::add);
        }
    }

    private void onEvent(Event event) {
        switch (event.signal()) {
            case MASTER_DOWN, QUORUM_REACHED -> addSign(timeline.subjectOf(event), event, true);
            case REPLICA_DOWN, SENTINEL_DOWN -> {
                if (!isOnMastersSide(event)) addSign(timeline.subjectOf(event), event, false);
            }
            case DECLARES_FAILED, HEARS_FAILED ->
                    addSign(timeline.subjectOf(event), event, isAboutClusterMaster(event));
            case MASTER_LOST -> onMasterLost(event);
            case CONNECT_FAILED -> onConnectFailed(event);
            case CRASHED, KILLED_FOR_MEMORY, SHUTDOWN, FINAL_SAVE, EXITED ->
                    addSign(timeline.writerOf(event), event, isMaster(event));
            case STARTED -> onStarted(event);
            case MASTER_REBOOTED -> onRebooted(event);
            case READY, SHUTDOWN_FAILED -> recover(timeline.writerOf(event), event);
            case MASTER_UP, REPLICA_UP, SENTINEL_UP, CLEARS_FAILURE ->
                    recover(timeline.subjectOf(event), event);
            case SYNC_REQUESTED, FULL_SYNC ->
                    timeline.lastIn(event.log(), event.millis(), CONNECTING)
                            .ifPresent(
                                    connecting -> recover(timeline.subjectOf(connecting), event));
            default -> {}
        }
    }

    /// Returns whether a Sentinel misses replicas and Sentinels, while others miss the master. It
    /// is then on the master's side of a partition.
    private boolean isOnMastersSide(Event down) {
        long from = down.millis() - LATE_SIGN_MILLIS;
        long to = down.millis() + LATE_SIGN_MILLIS;
        return timeline.between(from, to, MASTER_DOWN).findAny().isPresent()
                && timeline.in(down.log(), from, to, MASTER_DOWN).findAny().isEmpty()
                && timeline.in(down.log(), from, to, REPLICA_DOWN).findAny().isPresent()
                && timeline.in(down.log(), from, to, SENTINEL_DOWN).findAny().isPresent();
    }

    /// Returns whether a node's log shows it as a master that had finished starting, up to a line.
    private boolean isMaster(Event own) {
        if (!own.is(STARTED) && own.process().endsDuringStart()) return false;
        return states.before(timeline.writerOf(own), own.millis())
                .map(state ->
                        state.role() == NodeState.Role.MASTER
                                && state.service() != NodeState.Service.STARTING)
                .orElse(own.line().role() == 'M');
    }

    /// Returns whether a node has a successor, and has had no time to become the master again.
    private boolean isReplaced(Node node, long millis) {
        Long since = replacedMillis.get(node);
        if (since == null) return false;
        if (node.log().isEmpty()) return millis - since < Promotion.ECHO_MILLIS;
        return states.from(node, since)
                .takeWhile(state -> state.since().millis() < millis)
                .dropWhile(state -> state.role() != NodeState.Role.REPLICA)
                .noneMatch(state -> state.role() == NodeState.Role.MASTER);
    }

    private boolean isAboutClusterMaster(Event failed) {
        long millis = failed.millis();
        Node node = timeline.subjectOf(failed);
        return states.before(node, millis)
                .map(NodeState::role)
                .filter(role -> role != NodeState.Role.UNKNOWN)
                .map(NodeState.Role.MASTER::equals)
                .orElseGet(() ->
                        timeline.in(
                                                failed.log(),
                                                millis,
                                                millis + SAME_MOMENT_MILLIS,
                                                CLUSTER_DOWN,
                                                ELECTION_PLANNED)
                                        .findAny()
                                        .isPresent()
                                || timeline.masterAt(failed).equals(Optional.of(node)));
    }

    /// A lost connection is a sign only if the next attempt fails, or the master has restarted.
    private void onMasterLost(Event lost) {
        long to = lost.millis() + RECONNECT_MILLIS;
        Optional<Event> next =
                timeline.firstIn(
                        lost.log(),
                        lost.millis(),
                        CONNECT_FAILED,
                        PROMOTED_BY_COMMAND,
                        ELECTION_WON);
        boolean isReconfigured =
                timeline.in(
                                lost.log(),
                                lost.millis() - SAME_MOMENT_MILLIS,
                                lost.millis() + SAME_MOMENT_MILLIS,
                                FOLLOWS,
                                FOLLOWS_BY_COMMAND,
                                PROMOTED_BY_COMMAND,
                                ELECTION_WON,
                                TAKEOVER,
                                MASTER_SILENT)
                        .findAny()
                        .isPresent();
        Optional<Node> master = timeline.masterAt(lost);
        if (isReconfigured || master.isEmpty()) return;
        boolean isRefused =
                next.filter(event -> isRefusal(event) && event.millis() <= to).isPresent();
        if (isRefused
                || master.get()
                        .log()
                        .filter(log ->
                                timeline.in(log, lost.millis() - SAME_MOMENT_MILLIS, to, STARTED)
                                        .findAny()
                                        .isPresent())
                        .isPresent()) addSign(master.get(), lost, true);
    }

    /// A replica that has only just started may be ahead of its master.
    private void onConnectFailed(Event failed) {
        if (!isRefusal(failed)) return;
        Optional<Event> connecting = timeline.lastIn(failed.log(), failed.millis(), CONNECTING);
        if (connecting.isEmpty()) return;
        Node master = timeline.subjectOf(connecting.get());
        Failure open = latest.get(master);
        boolean isKnown = open != null && open.recovery == null;
        if (isKnown || failed.lastMillis() - failed.millis() > RECONNECT_MILLIS)
            addSign(master, failed, true);
    }

    static boolean isRefusal(Event event) {
        return event.is(CONNECT_FAILED) && event.value(0).startsWith("Connection refused");
    }

    private void onRebooted(Event rebooted) {
        Node node = timeline.subjectOf(rebooted);
        Failure known = latest.get(node);
        if (known != null && isSameRestart(known, rebooted)) {
            known.signs.add(rebooted);
            known.isMaster |= !isReplaced(node, rebooted.millis());
        } else {
            addSign(node, rebooted, true);
        }
        recover(node, rebooted);
    }

    /// Each Sentinel reports a restart once. One that was stalled or cut off may do so at any time
    /// while the new process runs.
    private static boolean isSameRestart(Failure failure, Event rebooted) {
        if (failure.recovery == null
                || failure.signs(Signal.MASTER_REBOOTED)
                        .anyMatch(sign -> sign.log().equals(rebooted.log()))) return false;
        if (rebooted.millis() - failure.recovery.millis() <= INFO_PERIOD_MILLIS + LATE_SIGN_MILLIS)
            return failure.first(
                            STARTED,
                            EXITED,
                            CRASHED,
                            CONNECT_FAILED,
                            Signal.MASTER_LOST,
                            Signal.MASTER_REBOOTED)
                    .isPresent();
        return failure.signs(STARTED)
                .anyMatch(start -> start.process().isContinuous(start.millis(), rebooted.millis()));
    }

    private void onStarted(Event started) {
        Failure open = latest.get(timeline.writerOf(started));
        boolean isOpen = open != null && open.recovery == null;
        if (!isOpen && !uncleanStarts.contains(started)) return;
        if (open != null
                && isOpen
                && !uncleanStarts.contains(started)
                && open.first(EXITED, CRASHED, KILLED_FOR_MEMORY).isPresent()
                && started.millis() - open.signs.getLast().lastMillis() > MAX_SILENCE_MILLIS) {
            // A start long after a logged end is no new failure. It matters only if it ends a
            // master's absence.
            if (open.isMaster) open.signs.add(started);
            else latest.remove(open.node);
            return;
        }

        addSign(timeline.writerOf(started), started, !isOpen && isMaster(started));
    }

    private void addSign(Node node, Event sign, boolean isMaster) {
        Failure failure = latest.get(node);
        boolean isOwn = timeline.writerOf(sign).equals(node);
        // A restart has not ended the failure if the node is declared failed before it serves.
        if (failure != null
                && failure.isMaster
                && failure.promotion == null
                && sign.is(DECLARES_FAILED, HEARS_FAILED)
                && sign.millis() - LATE_SIGN_MILLIS > failure.recoveryMillisOr(Long.MAX_VALUE)
                && isSilentSinceRestart(failure, sign.millis())) failure.recovery = null;
        long lateMillis = isOwn && !sign.is(STARTED) ? 0 : LATE_SIGN_MILLIS;
        if (failure == null
                || sign.millis() - lateMillis > failure.recoveryMillisOr(Long.MAX_VALUE)
                || sign.millis() - failure.signs.getLast().lastMillis() > MAX_SILENCE_MILLIS) {
            failure = open(node, sign);
        } else {
            failure.signs.add(sign);
        }
        // After the failover, Sentinels report the old master as a replica.
        failure.isMaster |= isMaster && !isReplaced(node, sign.millis());
    }

    /// Returns whether a node's log goes on after a time, but shows no service between its restart
    /// and then.
    private boolean isSilentSinceRestart(Failure failure, long millis) {
        return failure.first(STARTED)
                .flatMap(started -> timeline.firstIn(started.log(), started.millis(), CLUSTER_OK))
                .filter(ok -> ok.millis() > millis)
                .isPresent();
    }

    private Failure open(Node node, Event sign) {
        var failure = new Failure(node, sign);
        failures.add(failure);
        latest.put(node, failure);
        return failure;
    }

    private void recover(Node node, Event event) {
        Failure failure = latest.get(node);
        if (failure != null && failure.recovery == null) failure.recovery = event;
    }

    private void onPromotion(Promotion promotion) {
        long millis = promotion.event().millis();
        Failure failure =
                promotion
                        .former()
                        .map(latest::get)
                        .filter(candidate -> isWaiting(candidate, millis))
                        .or(() ->
                                promotion.order().isPresent()
                                        ? Optional.empty()
                                        : findOnlyWaiting(promotion))
                        .orElse(null);
        if (failure == null) {
            // The old master has not failed, so later signs begin a failure of their own.
            failure =
                    new Failure(
                            promotion.former().orElseGet(timeline.nodes()::unknown),
                            promotion.order().orElse(promotion.event()));
            failures.add(failure);
        }
        failure.isMaster = true;
        failure.promotion = promotion;
        replacedMillis.put(failure.node, millis);
        replacedMillis.remove(promotion.winner());
    }

    /// A failover that has begun goes on although the old master returns.
    private static boolean isWaiting(Failure failure, long millis) {
        return failure.promotion == null
                && failure.recoveryMillisOr(millis) + 4 * LATE_SIGN_MILLIS >= millis;
    }

    /// Finds the failure of a master that the logs know under another name, or only by its ID.
    private Optional<Failure> findOnlyWaiting(Promotion promotion) {
        long millis = promotion.event().millis();
        List<Failure> waiting =
                failures.reversed().stream()
                        .limit(100)
                        .filter(failure ->
                                isWaiting(failure, millis)
                                        && !failure.node.equals(promotion.winner()))
                        .filter(failure ->
                                failure.isMaster
                                        || (failure.node.log().isEmpty()
                                                && failure.first(DECLARES_FAILED, HEARS_FAILED)
                                                        .isPresent()))
                        .filter(failure ->
                                promotion.former().flatMap(Node::log).isEmpty()
                                        || failure.node.log().isEmpty())
                        .toList();
        List<Failure> masters = waiting.stream().filter(failure -> failure.isMaster).toList();
        List<Failure> candidates = masters.isEmpty() ? waiting : masters;
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }
}
