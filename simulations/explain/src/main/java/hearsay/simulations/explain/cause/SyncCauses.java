package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.cause.Statement.shown;
import static hearsay.simulations.explain.cause.Statement.suggested;
import static hearsay.simulations.explain.read.Signal.BACKLOG_EXCEEDED;
import static hearsay.simulations.explain.read.Signal.BACKLOG_FREED;
import static hearsay.simulations.explain.read.Signal.CONNECTING;
import static hearsay.simulations.explain.read.Signal.DATA_LOADED;
import static hearsay.simulations.explain.read.Signal.DISK_ERROR;
import static hearsay.simulations.explain.read.Signal.DISK_FULL;
import static hearsay.simulations.explain.read.Signal.FOLLOWS;
import static hearsay.simulations.explain.read.Signal.FULL_SYNC;
import static hearsay.simulations.explain.read.Signal.KEYS_LOADED;
import static hearsay.simulations.explain.read.Signal.LOAD_FAILED;
import static hearsay.simulations.explain.read.Signal.MASTER_LOST;
import static hearsay.simulations.explain.read.Signal.NEW_HISTORY;
import static hearsay.simulations.explain.read.Signal.READY;
import static hearsay.simulations.explain.read.Signal.REPLICA_AHEAD;
import static hearsay.simulations.explain.read.Signal.REPLICA_BUFFER_EXCEEDED;
import static hearsay.simulations.explain.read.Signal.REPLICA_TIMED_OUT;
import static hearsay.simulations.explain.read.Signal.SNAPSHOT_FOR_SYNC;
import static hearsay.simulations.explain.read.Signal.STARTED;
import static hearsay.simulations.explain.read.Signal.SYNC_ASKED;
import static hearsay.simulations.explain.read.Signal.SYNC_DONE;
import static hearsay.simulations.explain.read.Signal.SYNC_REQUESTED;
import static hearsay.simulations.explain.read.Signal.TRANSFER_TIMED_OUT;
import static hearsay.simulations.explain.read.Signal.UNKNOWN_HISTORY;
import static hearsay.simulations.explain.read.Signal.UNKNOWN_RDB_VERSION;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the causes of full syncs that should not have happened: loops, a backlog that is too
/// small, and a master that has returned empty.
final class SyncCauses {

    private static final int MIN_LOOP_LENGTH = 3;

    /// A sync counts as failed if the replica loses its master within this time after it.
    private static final long SETTLE_MILLIS = 5000;

    /// A master starts a diskless sync after a delay, and a replica retries once a second.
    private static final long SYNC_DELAY_MILLIS = 120_000;

    private final Timeline timeline;
    private final List<Finding> findings = new ArrayList<>();

    /// The masters' lines that a finding from a replica's log already explains.
    private final Set<Event> explained = new HashSet<>(); // never iterated

    private SyncCauses(Timeline timeline) {
        this.timeline = timeline;
    }

    static List<Finding> find(Timeline timeline) {
        var causes = new SyncCauses(timeline);
        timeline.logs().forEach(causes::findLoopsOfReplica);
        timeline.logs().forEach(causes::findLoopsOfMaster);
        timeline.logs().forEach(causes::findSmallBacklog);
        timeline.all(READY).forEach(causes::findEmptyMaster);
        timeline.all(FULL_SYNC).forEach(causes::findResyncWithoutMasterLog);
        return causes.findings;
    }

    private Stream<Event> allIn(NodeLog log, Signal... signals) {
        return timeline.in(log, Long.MIN_VALUE, Long.MAX_VALUE, signals);
    }

    // Loops.

    private void findLoopsOfReplica(NodeLog log) {
        for (List<Event> syncs : Episodes.of(allIn(log, FULL_SYNC).filter(this::hasFailed))) {
            if (syncs.size() < MIN_LOOP_LENGTH - 1) continue;
            Event first = syncs.getFirst();
            long to =
                    timeline.firstIn(log, syncs.getLast().millis() + 1, FULL_SYNC)
                                    .map(Event::millis)
                                    .orElse(syncs.getLast().millis())
                            + SETTLE_MILLIS;
            Optional<NodeLog> master = timeline.masterAt(first).flatMap(Node::log);
            List<Event> ofMaster =
                    master.stream()
                            .flatMap(other ->
                                    timeline.in(
                                            other,
                                            first.millis(),
                                            to,
                                            REPLICA_BUFFER_EXCEEDED,
                                            REPLICA_TIMED_OUT))
                            .toList();
            explained.addAll(ofMaster);
            Optional<Event> reason =
                    timeline.in(
                                    log,
                                    first.millis(),
                                    to,
                                    UNKNOWN_RDB_VERSION,
                                    TRANSFER_TIMED_OUT,
                                    DISK_FULL,
                                    DISK_ERROR)
                            .findFirst()
                            .or(() -> ofMaster.stream().findFirst())
                            .or(() ->
                                    timeline.in(log, first.millis(), to, LOAD_FAILED).findFirst());
            String text =
                    "%s kept starting over with a full sync, %s."
                            .formatted(timeline.writerOf(first), Episodes.describeTime(syncs));
            addLoop(
                    timeline.writerOf(first),
                    reason.isPresent()
                            ? shown(text, first, syncs.getLast())
                            : suggested(
                                    text + " The master's log of that time would tell why.",
                                    first,
                                    syncs.getLast()),
                    syncs,
                    reason);
        }
    }

    /// Returns whether another full sync from the same master follows, without a time of regular
    /// replication between them.
    private boolean hasFailed(Event sync) {
        Optional<Event> next = timeline.firstIn(sync.log(), sync.millis() + 1, FULL_SYNC);
        if (next.isEmpty() || !timeline.masterAt(next.get()).equals(timeline.masterAt(sync)))
            return false;
        return timeline.in(sync.log(), sync.millis(), next.get().millis() - 1, SYNC_DONE)
                .allMatch(done ->
                        timeline.in(
                                        sync.log(),
                                        done.millis(),
                                        done.millis() + SETTLE_MILLIS,
                                        MASTER_LOST)
                                .findAny()
                                .isPresent());
    }

    private void findLoopsOfMaster(NodeLog log) {
        Stream<Event> drops =
                allIn(log, REPLICA_BUFFER_EXCEEDED, REPLICA_TIMED_OUT)
                        .filter(drop ->
                                !explained.contains(drop)
                                        && (drop.is(REPLICA_BUFFER_EXCEEDED)
                                                || drop.value(0).equals("full")));
        for (List<Event> episode : Episodes.of(drops)) {
            long to = episode.getLast().millis() + SYNC_DELAY_MILLIS;
            List<Event> snapshots =
                    timeline.in(log, episode.getFirst().millis(), to, SNAPSHOT_FOR_SYNC).toList();
            if (Math.min(episode.size(), snapshots.size()) < MIN_LOOP_LENGTH - 1) continue;
            Node master = timeline.nodes().of(log);
            addLoop(
                    master,
                    shown(
                            "%s dropped a replica %s, and kept starting full syncs."
                                    .formatted(master, Episodes.describeTime(episode)),
                            episode.getFirst(),
                            episode.getLast(),
                            snapshots.getLast()),
                    episode,
                    Optional.of(episode.getFirst()));
        }
    }

    private void addLoop(Node node, Statement what, List<Event> episode, Optional<Event> reason) {
        findings.add(
                Finding.of(
                                Cause.SYNC_LOOP,
                                node,
                                what.adding(reason, line -> reasonOf(line).text()))
                        .with(reason.map(line -> reasonOf(line).setting()).orElse(""))
                        .during(episode.getFirst().millis(), episode.getLast().millis()));
    }

    private record Reason(String text, String setting) {}

    private static Reason reasonOf(Event line) {
        return switch (line.signal()) {
            case REPLICA_BUFFER_EXCEEDED ->
                    new Reason(
                            "The writes during the sync overflowed the master's output buffer.",
                            "client-output-buffer-limit replica");
            case REPLICA_TIMED_OUT, TRANSFER_TIMED_OUT ->
                    new Reason("The sync was silent for longer than repl-timeout.", "repl-timeout");
            case UNKNOWN_RDB_VERSION ->
                    new Reason("It is too old to read its master's RDB format.", "");
            case DISK_FULL, DISK_ERROR ->
                    new Reason("It could not write the snapshot to its disk.", "");
            case LOAD_FAILED -> new Reason("It could not load the snapshot.", "");
            default -> throw new IllegalArgumentException("This line ends no sync: " + line);
        };
    }

    // The backlog.

    private void findSmallBacklog(NodeLog log) {
        // A replica that is ahead of its master gets the same message.
        Stream<Event> misses =
                allIn(log, BACKLOG_EXCEEDED)
                        .filter(miss ->
                                timeline.in(log, miss.millis(), miss.millis(), REPLICA_AHEAD)
                                        .findAny()
                                        .isEmpty())
                        .filter(miss -> !isAfterRestart(miss));
        var byReplica =
                misses.collect(groupingBy(timeline::subjectOf, LinkedHashMap::new, toList()));
        for (List<Event> episode :
                byReplica.values().stream()
                        .flatMap(own -> Episodes.of(own.stream()).stream())
                        .toList()) {
            Event first = episode.getFirst();
            boolean wasFreed =
                    timeline.lastIn(log, first.millis(), BACKLOG_FREED, NEW_HISTORY)
                            .filter(event -> event.is(BACKLOG_FREED))
                            .isPresent();
            String text =
                    "%s needed a full sync %s, because the backlog of %s no longer reached back to its offset."
                            .formatted(
                                    timeline.subjectOf(first),
                                    Episodes.describeTime(episode),
                                    timeline.writerOf(first));
            Finding finding =
                    Finding.of(
                                    Cause.BACKLOG_TOO_SMALL,
                                    timeline.writerOf(first),
                                    shown(text, first))
                            .during(first.millis(), episode.getLast().millis());
            findings.add(wasFreed ? finding.with("repl-backlog-ttl") : finding);
        }
    }

    /// A master that has just loaded its data has an empty backlog, whatever its size. That affects
    /// each replica until its own first full sync.
    private boolean isAfterRestart(Event miss) {
        return miss.process()
                .first(DATA_LOADED)
                .filter(loaded -> miss.millis() - loaded.millis() < SYNC_DELAY_MILLIS)
                .filter(loaded ->
                        timeline.in(miss.log(), loaded.millis(), miss.millis(), SYNC_ASKED)
                                .filter(asked ->
                                        timeline.subjectOf(asked).equals(timeline.subjectOf(miss)))
                                .flatMap(asked ->
                                        timeline.in(
                                                miss.log(),
                                                asked.millis(),
                                                miss.millis() - 1,
                                                SNAPSHOT_FOR_SYNC))
                                .findAny()
                                .isEmpty())
                .isPresent();
    }

    // A master that has returned empty.

    /// A replica asks the new process for the history of the old one, and copies its empty data.
    private void findEmptyMaster(Event ready) {
        NodeLog log = ready.log();
        boolean hasStart = ready.process().first(STARTED).isPresent();
        boolean hasData =
                timeline.in(
                                log,
                                ready.process().events().getFirst().millis(),
                                ready.millis(),
                                DATA_LOADED,
                                KEYS_LOADED)
                        .filter(event -> event.process().equals(ready.process()))
                        .anyMatch(event -> event.is(DATA_LOADED) || event.number(0) > 0);
        if (!hasStart || hasData || log.isSentinel()) return;
        long masterUntil =
                timeline.in(log, ready.millis(), Long.MAX_VALUE, CONNECTING, STARTED, FOLLOWS)
                        .filter(event ->
                                !event.is(STARTED) || !event.process().equals(ready.process()))
                        .findFirst()
                        .map(Event::millis)
                        .orElse(Long.MAX_VALUE);
        long to = Math.min(masterUntil, ready.millis() + SYNC_DELAY_MILLIS);
        Optional<Event> snapshot =
                timeline.in(log, ready.millis(), to, SNAPSHOT_FOR_SYNC).findFirst();
        if (snapshot.isEmpty()) return;
        Optional<Event> asked =
                timeline.in(log, ready.millis(), snapshot.get().millis(), UNKNOWN_HISTORY)
                        .findFirst();
        if (asked.isEmpty()) return;
        Optional<Event> request =
                timeline.between(
                                asked.get().millis() - SETTLE_MILLIS,
                                asked.get().millis() + SETTLE_MILLIS,
                                SYNC_REQUESTED)
                        .filter(event -> event.value(0).equals(asked.get().value(0)))
                        .findFirst();
        boolean isRestart = log.processes().indexOf(ready.process()) > 0;
        if (request.map(event -> event.number(1) <= 1).orElse(!isRestart)) return;
        Node master = timeline.writerOf(ready);
        String replica =
                request.map(event -> timeline.writerOf(event).name()).orElse("its replica");
        // A start without data leaves no line, so only the replica's count of keys can show it.
        Optional<Event> emptyCopy =
                request.flatMap(this::findLoad)
                        .filter(loaded -> loaded.number(0) == 0 && loaded.millis() <= masterUntil);
        Statement statement =
                emptyCopy.isPresent()
                        ? shown(
                                "%s started without data at %s and stayed a master, so %s replaced its own data with a copy of that."
                                        .formatted(master, Times.of(ready), replica),
                                ready,
                                asked.get(),
                                emptyCopy.get())
                        : suggested(
                                "%s probably started without data at %s, because it logged no load. It then began a full sync, which replaces the data of %s."
                                        .formatted(master, Times.of(ready), replica),
                                ready,
                                asked.get(),
                                snapshot.get());
        findings.add(Finding.of(Cause.RETURNED_EMPTY, master, statement));
    }

    /// Finds the line with which a replica has loaded the snapshot that answered its request.
    private Optional<Event> findLoad(Event request) {
        return timeline.in(request.log(), request.millis(), Long.MAX_VALUE)
                .dropWhile(line -> !line.equals(request))
                .filter(line -> line.is(KEYS_LOADED, CONNECTING, STARTED))
                .findFirst()
                .filter(line -> line.is(KEYS_LOADED));
    }

    /// Explains a full sync from the replica's log alone, by the history and offset that it gets.
    private void findResyncWithoutMasterLog(Event sync) {
        Optional<Node> master = timeline.masterAt(sync);
        Optional<Event> request =
                timeline.lastIn(sync.log(), sync.millis(), SYNC_REQUESTED, CONNECTING)
                        .filter(event -> event.is(SYNC_REQUESTED));
        if (master.isEmpty()
                || master.get().log().isPresent()
                || request.isEmpty()
                || sync.value(0).isEmpty()) return;
        long missingBytes = sync.number(1) - request.get().number(1);
        if (sync.value(0).equals(request.get().value(0)) && missingBytes > 0) {
            String text =
                    "%s needed a full sync at %s, probably because it had missed more than the backlog holds: up to %,d bytes. The log of %s would tell."
                            .formatted(
                                    timeline.writerOf(sync),
                                    Times.of(sync),
                                    missingBytes,
                                    master.get());
            findings.add(
                    Finding.of(
                            Cause.BACKLOG_TOO_SMALL,
                            master.get(),
                            suggested(text, request.get(), sync)));
        }
        Optional<Event> empty =
                timeline.firstIn(sync.log(), sync.millis(), KEYS_LOADED)
                        .filter(loaded -> loaded.number(0) == 0);
        if (missingBytes < 0
                && request.get().number(1) > 1
                && !sync.value(0).equals(request.get().value(0))) {
            String text =
                    "%s probably returned %s: %s copied a new history from it, which is shorter than the one that it had. The log of %1$s would tell."
                            .formatted(
                                    master.get(),
                                    empty.isPresent() ? "empty" : "empty or with old data",
                                    timeline.writerOf(sync));
            findings.add(
                    Finding.of(
                            Cause.RETURNED_EMPTY,
                            master.get(),
                            suggested(text, request.get(), sync).citing(empty.stream())));
        }
    }
}
