package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Merges all nodes' logs and externally observed events into one chronological event log.
///
/// Logs are read one after another while the nodes keep writing, so entries younger than
/// [#REORDER_WINDOW_NANOS] are held back until the next read. An entry that arrives even later gets
/// the timestamp of the event log's last entry.
final class LogMerger {

    private static final long REORDER_WINDOW_NANOS = 300_000_000;

    /// A read that brings no more entries than this has reached the ends of logs that keep growing.
    private static final int FEW_ENTRIES = 1000;

    private final Path directory;
    private final Map<String, LiveEventParser> parsers = new LinkedHashMap<>();
    private final long startMillis;
    private final EventLog eventLog;
    private final Map<String, LogReader> readers = new LinkedHashMap<>();
    private final Map<String, Integer> consumedCounts = new LinkedHashMap<>();
    private final Set<String> missing = new TreeSet<>();
    private final List<EventLogEntry> pending = new ArrayList<>();

    /// @param startMillis the event log's time 0, in milliseconds since the Unix epoch
    LogMerger(Path directory, long startMillis, EventLog eventLog) {
        this.directory = directory;
        this.startMillis = startMillis;
        this.eventLog = eventLog;
    }

    /// Adds an event that appears in no node's log.
    void add(EventLogEntry entry) {
        pending.add(entry);
    }

    /// Returns the nodes whose log is missing or in an unsupported format.
    List<String> unreadableLogs() {
        List<String> unreadable = new ArrayList<>();
        readers.forEach((name, reader) -> {
            if (missing.contains(name) || reader.hasUnsupportedFormat()) unreadable.add(name);
        });
        return unreadable;
    }

    /// Forgets a removed node. Another node may later reuse its name, with a new log.
    void forget(String name) {
        readers.remove(name);
        parsers.remove(name);
        consumedCounts.remove(name);
        missing.remove(name);
    }

    /// Reads all logs to their end, and returns the entries that are not in the event log yet, in
    /// order.
    List<EventLogEntry> peek(List<LaunchedMember> members) {
        int count;
        do {
            count = pending.size();
            for (LaunchedMember member : members) read(member);
        } while (pending.size() > count + FEW_ENTRIES);
        pending.sort(Comparator.comparingLong(EventLogEntry::nanos));
        return List.copyOf(pending);
    }

    void read(List<LaunchedMember> members, long nowNanos) {
        for (LaunchedMember member : members) read(member);
        pending.sort(Comparator.comparingLong(EventLogEntry::nanos));
        int readyCount = 0;
        while (readyCount < pending.size()
                && pending.get(readyCount).nanos() <= nowNanos - REORDER_WINDOW_NANOS) readyCount++;
        for (EventLogEntry entry : pending.subList(0, readyCount))
            eventLog.add(clampTimestamp(entry));
        pending.subList(0, readyCount).clear();
    }

    private void read(LaunchedMember member) {
        String name = Integer.toString(member.port());
        LogReader reader = readers.computeIfAbsent(name, _ -> newReader(name, member));
        try {
            reader.read();
            missing.remove(name);
        } catch (UncheckedIOException _) {
            missing.add(name);
        }
        eventLog.names().putAll(reader.eventLog().names());
        List<EventLogEntry> entries = reader.entries();
        var parser = parsers.computeIfAbsent(name, _ -> new LiveEventParser());
        for (var entry : entries.subList(consumedCounts.getOrDefault(name, 0), entries.size()))
            pending.add(parser.parse(entry));
        consumedCounts.put(name, entries.size());
    }

    private LogReader newReader(String name, LaunchedMember member) {
        return new LogReader(
                name, new ProcessDirectory(member.directory(directory)).log(), 0, startMillis);
    }

    private EventLogEntry clampTimestamp(EventLogEntry entry) {
        List<EventLogEntry> entries = eventLog.entries();
        if (entries.isEmpty() || entries.getLast().nanos() <= entry.nanos()) return entry;
        return new EventLogEntry(
                entries.getLast().nanos(), entry.source(), entry.level(), entry.content());
    }
}
