package hearsay.simulations.run.realtime;

import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.launcher.live.LogReader;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.LoggedLine;
import hearsay.simulations.observer.serverlog.SentinelLogParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/// Follows the log files of all processes during a run, and merges them into one event log.
final class ProcessLogs {

    private final List<LogReader> readers = new ArrayList<>();
    private final List<EventLog> logs = new ArrayList<>();

    /// @param startMillis the start of the run, in milliseconds since the Unix epoch
    ProcessLogs(ProcessGroup group, ClusterOverview overview, long startMillis) throws IOException {
        for (Row row : overview.rows()) {
            int port = row.member().port();
            ProcessDirectory directory = group.nodeDirectory(port);
            var reader =
                    new LogReader(
                            Integer.toString(port),
                            directory.log(),
                            directory.logSize(),
                            startMillis);
            readers.add(reader);
            if (!row.isSentinel()) {
                reader.eventLog().note(Integer.toString(port), describeStart(row));
                reader.begin(row.isMaster());
            }
            logs.add(
                    row.isSentinel()
                            ? sentinelEvents(
                                    Integer.toString(port),
                                    reader,
                                    directory.log(),
                                    overview.sentinels().size())
                            : reader.eventLog());
        }
    }

    /// A run begins only when all replicas are in sync.
    private static WorldEvent describeStart(Row row) {
        String master = row.isMaster() ? "" : Integer.toString(row.masterPort());
        return WorldEvent.of(
                        WorldEvent.RUNNING,
                        master.isEmpty() ? "is running" : "is running, in sync with " + master)
                .with(new Fact.AlreadyRunning(master));
    }

    private static EventLog sentinelEvents(
            String name, LogReader reader, Path file, int sentinelCount) throws IOException {
        var parser = new SentinelLogParser(_ -> sentinelCount);
        // The Sentinel has logged its ID, its quorum and its epoch before the run.
        var events = new EventLog(() -> 0);
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            String text = LoggedLine.parse(line).map(LoggedLine::text).orElse("");
            parser.parse(text);
            SentinelLogParser.ownIdIn(text).ifPresent(id -> events.names().put(id, name));
        }
        reader.eventLog()
                .subscribe(entry -> {
                    events.add(entry);
                    parser.parse(entry.text())
                            .map(SentinelMilestoneEvent::new)
                            .ifPresent(event ->
                                    events.add(
                                            new EventLogEntry(
                                                    entry.nanos(),
                                                    entry.source(),
                                                    entry.level(),
                                                    event)));
                });
        return events;
    }

    /// Subscribes to the entries that [#read] finds from now on.
    void subscribe(Consumer<EventLogEntry> listener) {
        for (EventLog log : logs) log.subscribe(listener);
    }

    /// Reads the lines that were appended since the last call.
    void read() {
        readers.forEach(LogReader::read);
    }

    /// Merges the fault log and the process logs, preserving the order within each. Log timestamps
    /// have millisecond resolution, so entries from different nodes in the same millisecond are
    /// ordered causes first.
    EventLog mergeWith(EventLog faults) {
        read();
        List<Deque<EventLogEntry>> queues = new ArrayList<>();
        queues.add(new ArrayDeque<>(faults.entries()));
        for (EventLog log : logs) queues.add(new ArrayDeque<>(log.entries()));
        var order =
                Comparator.comparingLong(EventLogEntry::nanos)
                        .thenComparingInt(ProcessLogs::causalOrder);
        var merged = new EventLog(() -> 0);
        merged.names().putAll(faults.names());
        for (EventLog log : logs) merged.names().putAll(log.names());
        while (true) {
            queues.removeIf(Deque::isEmpty);
            if (queues.isEmpty()) return merged;
            merged.add(
                    Collections.min(queues, Comparator.comparing(Deque::getFirst, order))
                            .removeFirst());
        }
    }

    private static int causalOrder(EventLogEntry entry) {
        return switch (entry.type()) {
            case EventNames.SUSPECTS, EventNames.FAILED -> 0;
            case EventNames.ASKS_FOR_VOTES -> 1;
            case EventNames.VOTES -> 2;
            case EventNames.ELECTED -> 3;
            case SentinelMilestoneEvent.ELECTED -> 5;
            default -> 4;
        };
    }
}
