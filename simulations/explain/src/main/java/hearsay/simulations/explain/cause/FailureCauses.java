package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.cause.Statement.cannotTell;
import static hearsay.simulations.explain.cause.Statement.shown;
import static hearsay.simulations.explain.cause.Statement.suggested;
import static hearsay.simulations.explain.read.Signal.BLOCKED;
import static hearsay.simulations.explain.read.Signal.CLUSTER_DOWN;
import static hearsay.simulations.explain.read.Signal.CLUSTER_OK;
import static hearsay.simulations.explain.read.Signal.CONNECT_FAILED;
import static hearsay.simulations.explain.read.Signal.CRASHED;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.DISK_ERROR;
import static hearsay.simulations.explain.read.Signal.DISK_FULL;
import static hearsay.simulations.explain.read.Signal.ELECTION_WON;
import static hearsay.simulations.explain.read.Signal.EXITED;
import static hearsay.simulations.explain.read.Signal.FOLLOWS;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.KILLED_FOR_MEMORY;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.MASTER_LOST;
import static hearsay.simulations.explain.read.Signal.MASTER_REBOOTED;
import static hearsay.simulations.explain.read.Signal.MASTER_UP;
import static hearsay.simulations.explain.read.Signal.REPLICA_DOWN;
import static hearsay.simulations.explain.read.Signal.REPLICA_UP;
import static hearsay.simulations.explain.read.Signal.SENTINEL_DOWN;
import static hearsay.simulations.explain.read.Signal.SENTINEL_UP;
import static hearsay.simulations.explain.read.Signal.SHUTDOWN;
import static hearsay.simulations.explain.read.Signal.SLOW_FSYNC;
import static hearsay.simulations.explain.read.Signal.STARTED;
import static hearsay.simulations.explain.read.Signal.VOTES;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.ProcessLog;
import hearsay.simulations.explain.read.Signal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides why a node was down or out of reach.
///
/// A crash, a stall and a partition look alike from outside. The node's own log tells them apart:
///
/// ```
///              before      while the others miss it      after
///   crash      lines       none                          a new process
///   stall      lines       none                          the same process
///   partition  lines       lines, if it has a reason     the same process
/// ```
///
/// A kill, a stall and a partition are therefore told apart by the absence of lines, and are only
/// suggested.
final class FailureCauses {

    /// The error of aligned clocks, and the time that a node needs to be noticed on its return.
    private static final long MARGIN_MILLIS = 1200;

    /// A busy script or a slow disk is reported at most this long before or after the failure.
    private static final long NEARBY_MILLIS = 60_000;

    /// Sentinels notice within a tick that a stalled master answers their old pings.
    private static final long TICK_MILLIS = 200;

    private final Timeline timeline;
    private final Failure failure;
    private final String subject;

    private FailureCauses(Timeline timeline, Failure failure) {
        this.timeline = timeline;
        this.failure = failure;
        subject = "The " + roleIn(failure) + " " + failure.node;
    }

    private static String roleIn(Failure failure) {
        if (failure.isMaster) return "master";
        if (failure.first(SENTINEL_DOWN).isPresent()
                || failure.node.log().filter(NodeLog::isSentinel).isPresent()) return "Sentinel";
        return isReplica(failure) ? "replica" : "node";
    }

    private static boolean isReplica(Failure failure) {
        return !failure.isMaster && failure.first(REPLICA_DOWN).isPresent();
    }

    static Finding diagnose(Failure failure, Timeline timeline) {
        var causes = new FailureCauses(timeline, failure);
        Finding finding =
                causes.findOrder()
                        .or(causes::findLoggedEnd)
                        .or(causes::findUnloggedEnd)
                        .or(causes::findPartitionBySentinels)
                        .or(() -> failure.node.log().flatMap(causes::findInOwnLog))
                        .orElseGet(causes::unreachable);
        Finding timed = finding.during(failure.startMillis(), failure.endMillis());
        if (failure.isMaster) return timed;
        boolean isDiskPanic =
                failure.signs(CRASHED)
                        .anyMatch(crash ->
                                crash.line().text().contains("unable to write command to disk"));
        return timed.aboutAnotherRole().with(isDiskPanic ? "replica-ignore-disk-write-errors" : "");
    }

    private Finding finding(Cause cause, Statement statement) {
        Finding finding = Finding.of(cause, failure.node, statement);
        boolean isSentinel =
                failure.isUnderSentinels()
                        || timeline.logs().stream().anyMatch(NodeLog::isSentinel);
        boolean isStandalone =
                timeline.all(Signal.MODE).anyMatch(line -> line.value(0).equals("standalone"));
        String timeout =
                isSentinel ? "down-after-milliseconds" : isStandalone ? "" : "cluster-node-timeout";
        return switch (cause) {
            case CRASH, STALL, UNREACHABLE -> finding.with(timeout);
            default -> finding;
        };
    }

    private Optional<Finding> findOrder() {
        Promotion promotion = failure.promotion;
        if (promotion == null) return Optional.empty();
        Optional<Event> order = promotion.order().filter(failure.firstSign()::equals);
        if (order.isPresent())
            return Optional.of(
                    finding(
                            Cause.MANUAL_FAILOVER,
                            shown(
                                    "%s was replaced on a command that %s received at %s."
                                            .formatted(
                                                    subject,
                                                    timeline.writerOf(order.get()),
                                                    Times.of(order.get())),
                                    order.get(),
                                    promotion.event())));
        if (!failure.firstSign().equals(promotion.event())) return Optional.empty();
        String unknown = "%s was replaced, and the logs do not show why. ".formatted(subject);
        return Optional.of(
                finding(
                        Cause.UNREACHABLE,
                        cannotTell(
                                unknown
                                        + (promotion.event().is(ELECTION_WON, VOTES)
                                                ? "The earlier lines of any node would tell."
                                                : "The log of the Sentinel that led the failover, or of whoever sent the command, would tell."),
                                promotion.event())));
    }

    private Optional<Finding> findLoggedEnd() {
        Optional<Event> end =
                failure.first(KILLED_FOR_MEMORY)
                        .or(() -> failure.first(CRASHED))
                        .or(() -> failure.first(SHUTDOWN, Signal.FINAL_SAVE, EXITED))
                        .or(() ->
                                findPreviousProcess()
                                        .flatMap(previous ->
                                                previous.first(
                                                        KILLED_FOR_MEMORY, CRASHED, EXITED)));
        if (end.isEmpty()) return Optional.empty();
        Event event = end.get();
        String time = Times.of(event);
        if (event.is(KILLED_FOR_MEMORY))
            return Optional.of(
                    finding(
                            Cause.OUT_OF_MEMORY,
                            shown(
                                    "%s was killed by the kernel for lack of memory, after %s."
                                            .formatted(subject, time),
                                    event)));
        boolean isDemoted = failure.isMaster && event.line().role() == 'S';
        if (event.is(CRASHED))
            return Optional.of(
                    finding(
                            Cause.CRASH,
                            shown(
                                            "%s %s at %s: \"%s\""
                                                    .formatted(
                                                            event.process().endsDuringStart()
                                                                    ? "A new process of "
                                                                            + failure.node
                                                                    : isDemoted
                                                                            ? "The former master "
                                                                                    + failure.node
                                                                            : subject,
                                                            event.line()
                                                                            .text()
                                                                            .matches(
                                                                                    "(?s).*(crashed by signal|is not true|Guru Meditation).*")
                                                                    ? "crashed"
                                                                    : "exited with an error",
                                                            time,
                                                            event.line().printableText()),
                                            event)
                                    .citing(
                                            timeline.in(
                                                            event.log(),
                                                            event.millis() - MARGIN_MILLIS,
                                                            event.millis(),
                                                            Signal.UNKNOWN_RDB_VERSION,
                                                            Signal.OUT_OF_MEMORY,
                                                            Signal.FORK_FAILED,
                                                            Signal.SAVE_KILLED,
                                                            DISK_FULL,
                                                            DISK_ERROR)
                                                    .limit(2))));
        return Optional.of(
                finding(
                        Cause.SHUTDOWN,
                        shown(
                                "%s was told to shut down at %s, by a signal or a command."
                                        .formatted(subject, time),
                                event)));
    }

    /// Returns the process that ran before the node started again.
    private Optional<ProcessLog> findPreviousProcess() {
        return failure.first(STARTED)
                .flatMap(start -> {
                    List<ProcessLog> processes = start.log().processes();
                    int index = processes.indexOf(start.process());
                    return index == 0 ? Optional.empty() : Optional.of(processes.get(index - 1));
                });
    }

    private Optional<Finding> findUnloggedEnd() {
        Optional<Event> started = failure.first(STARTED);
        Optional<Event> before = findPreviousProcess().map(previous -> previous.events().getLast());
        if (started.isPresent() && before.isPresent())
            return Optional.of(finding(Cause.CRASH, describeRestart(before.get(), started.get())));
        Optional<Event> sign =
                started.or(() -> failure.first(MASTER_REBOOTED))
                        .or(() -> failure.first(CONNECT_FAILED, MASTER_LOST));
        if (sign.isEmpty()) return Optional.empty();
        String seen =
                sign.get().is(STARTED, MASTER_REBOOTED)
                        ? "it started again"
                        : "its port refused connections";
        if (started.isEmpty() && failure.node.log().isPresent())
            return Optional.of(
                    finding(
                            Cause.CRASH,
                            suggested(
                                    "%s was probably killed: %s, and its log has no shutdown. The machine's own log would tell why."
                                            .formatted(subject, seen),
                                    sign.get())));
        return Optional.of(
                finding(
                        Cause.CRASH,
                        cannotTell(
                                "%s crashed or was shut down: %s. Its own log from before %s would tell which (kubectl logs --previous)."
                                        .formatted(subject, seen, Times.of(failure.firstSign())),
                                sign.get())));
    }

    private Statement describeRestart(Event before, Event started) {
        Statement killed =
                suggested(
                        "%s was killed, or its machine failed: it started again at %s, and its log has no shutdown before that."
                                .formatted(subject, Times.of(started)),
                        before,
                        started);
        boolean isWitnessed =
                failure.signs.stream().anyMatch(sign -> !sign.log().equals(started.log()));
        Optional<String> formerId =
                timeline.lastIn(before.log(), started.millis() - 1, Signal.OWN_ID)
                        .map(id -> id.value(0));
        return started.process()
                .first(Signal.OWN_ID)
                .filter(id ->
                        !isWitnessed && formerId.isPresent() && !formerId.get().equals(id.value(0)))
                .map(id ->
                        killed.contradictedBy(
                                id, "the new process has another ID, and may be another node"))
                .orElse(killed);
    }

    /// A Sentinel on the master's side misses the other Sentinels, and not the master.
    private Optional<Finding> findPartitionBySentinels() {
        Optional<Event> down = failure.first(MASTER_DOWN);
        if (down.isEmpty()) return Optional.empty();
        long from = down.get().millis() - 2 * MARGIN_MILLIS;
        long to = down.get().millis() + 2 * MARGIN_MILLIS;
        return timeline.between(from, to, SENTINEL_DOWN)
                .filter(missed ->
                        timeline.in(missed.log(), Long.MIN_VALUE, Long.MAX_VALUE, MASTER_DOWN)
                                .noneMatch(event ->
                                        Math.abs(event.millis() - missed.millis()) < NEARBY_MILLIS))
                .filter(missed ->
                        timeline.subjectOf(missed).equals(timeline.writerOf(down.get()))
                                || timeline.in(missed.log(), from, to, REPLICA_DOWN)
                                        .findAny()
                                        .isPresent())
                .findFirst()
                .map(missed ->
                        finding(
                                Cause.PARTITION,
                                suggested(
                                        "%s was probably cut off by a partition: at %s, %s lost it, while %s logged the loss of other Sentinels instead."
                                                .formatted(
                                                        subject,
                                                        Times.of(down.get()),
                                                        timeline.writerOf(down.get()),
                                                        timeline.writerOf(missed)),
                                        down.get(),
                                        missed)));
    }

    private Optional<Finding> findInOwnLog(NodeLog log) {
        long start = failure.startMillis();
        Optional<Event> blocked =
                timeline.in(log, start - NEARBY_MILLIS, failure.recoveryMillisOr(start), BLOCKED)
                        .findFirst();
        if (blocked.isPresent())
            return Optional.of(
                    finding(
                            Cause.STALL,
                            shown(
                                    "%s was blocked: \"%s\""
                                            .formatted(
                                                    subject, blocked.get().line().printableText()),
                                    blocked.get())));
        return findRefusedPings(log).or(() -> findSignOfLife(log)).or(() -> findSilence(log));
    }

    /// A master that cannot save answers PING with an error, which a Sentinel takes for no answer.
    private Optional<Finding> findRefusedPings(NodeLog log) {
        return timeline.lastIn(log, failure.startMillis(), DISK_FULL, DISK_ERROR)
                .filter(_ -> failure.first(MASTER_DOWN, REPLICA_DOWN).isPresent())
                .filter(error -> error.lastMillis() >= failure.startMillis() - NEARBY_MILLIS)
                .map(error ->
                        finding(
                                        error.is(DISK_FULL) ? Cause.FULL_DISK : Cause.DISK_ERROR,
                                        suggested(
                                                "%s probably counted as down because it answered the Sentinels' pings with MISCONF, as it does when it cannot save."
                                                        .formatted(subject),
                                                error,
                                                failure.firstSign()))
                                .with("stop-writes-on-bgsave-error"));
    }

    private Optional<Finding> findSignOfLife(NodeLog log) {
        // A master that is cut off from the cluster notices it at about the same time as the
        // others.
        Optional<Event> refusing =
                timeline.in(
                                log,
                                failure.startMillis() - NEARBY_MILLIS,
                                failure.recoveryMillisOr(failure.endMillis()),
                                CLUSTER_DOWN)
                        // That another node has failed is a reason of its own.
                        .filter(down ->
                                timeline.in(
                                                log,
                                                down.millis() - TICK_MILLIS,
                                                down.millis(),
                                                HEARS_FAILED,
                                                DECLARES_FAILED)
                                        .findAny()
                                        .isEmpty())
                        .filter(down ->
                                timeline.firstIn(log, down.millis(), CLUSTER_OK, FOLLOWS)
                                        .map(next ->
                                                next.millis() - down.millis() > MARGIN_MILLIS
                                                        && next.millis() >= failure.startMillis())
                                        .orElse(failure.recovery == null))
                        .findFirst();
        long until = failure.recoveryMillisOr(failure.endMillis()) - MARGIN_MILLIS;
        return refusing.or(() ->
                        timeline.in(
                                        log,
                                        failure.startMillis(),
                                        Math.max(until, failure.startMillis()))
                                .findFirst()
                                .filter(line -> line.millis() < until))
                .map(line -> {
                    boolean isBySentinel = failure.firstSign().log().isSentinel();
                    String text =
                            "%s was probably cut off by a partition: it was running at %s, while the others could not reach it.%s"
                                    .formatted(
                                            subject,
                                            Times.of(line),
                                            isBySentinel
                                                    ? " A wrong auth-pass of the Sentinels looks the same."
                                                    : "");
                    return finding(Cause.PARTITION, suggested(text, line, failure.firstSign()));
                });
    }

    private Optional<Finding> findSilence(NodeLog log) {
        Optional<Event> after = timeline.firstIn(log, failure.startMillis());
        Optional<Event> before = timeline.lastIn(log, failure.startMillis());
        if (after.isEmpty()) return Optional.empty();
        Event resumed = after.get();
        Stream<Event> slowDisk =
                timeline.in(
                                log,
                                failure.startMillis() - NEARBY_MILLIS,
                                resumed.millis() + MARGIN_MILLIS,
                                SLOW_FSYNC)
                        .limit(1);
        String silence = "the same process logged nothing until %s".formatted(Times.of(resumed));
        if (failure.first(DECLARES_FAILED, HEARS_FAILED).isPresent()
                && before.isPresent()
                && failure.isMaster)
            return Optional.of(
                    finding(
                            Cause.STALL,
                            suggested(
                                            "%s probably stalled: %s. Cut off, it would have logged that the cluster is down."
                                                    .formatted(subject, silence),
                                            resumed,
                                            before.get())
                                    .citing(slowDisk)));
        List<Event> returns =
                timeline.between(
                                failure.startMillis(),
                                resumed.millis() + NEARBY_MILLIS,
                                MASTER_UP,
                                REPLICA_UP,
                                SENTINEL_UP)
                        .filter(up -> timeline.subjectOf(up).equals(failure.node))
                        .toList();
        if (returns.isEmpty()) return Optional.empty();
        if (returns.stream()
                .allMatch(up -> Math.abs(up.millis() - resumed.millis()) <= TICK_MILLIS))
            return Optional.of(
                    finding(
                            Cause.STALL,
                            suggested(
                                            "%s probably stalled: %s, and answered the Sentinels at that moment."
                                                    .formatted(subject, silence),
                                            resumed,
                                            returns.getFirst())
                                    .citing(slowDisk)));
        boolean isStaggered =
                returns.getLast().millis() - returns.getFirst().millis() > TICK_MILLIS;
        if (!isStaggered && !timeline.areAligned(log, returns.getFirst().log()))
            return Optional.empty();
        return Optional.of(
                finding(
                        Cause.PARTITION,
                        suggested(
                                "%s was probably cut off by a partition: it did not restart, and its connections came back one by one."
                                        .formatted(subject),
                                returns.getFirst(),
                                resumed)));
    }

    private Finding unreachable() {
        String decisive =
                failure.node.log().isEmpty()
                        ? "Its own log would tell a crash from a stall or a partition."
                        : "Its log does not tell a stall from a partition or a failed machine; its later lines or the machine's own log would.";
        String effect = isReplica(failure) ? ", which calls for no failover" : "";
        return finding(
                Cause.UNREACHABLE,
                cannotTell(
                        "%s stopped answering%s. %s".formatted(subject, effect, decisive),
                        failure.firstSign()));
    }
}
