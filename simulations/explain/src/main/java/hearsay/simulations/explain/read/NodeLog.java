package hearsay.simulations.explain.read;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// All that one server or Sentinel has logged, over its restarts and rotated files.
public final class NodeLog {

    private final List<ProcessLog> processes = new ArrayList<>();
    private final List<ProcessLog> failedStarts = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final SortedSet<String> ids = new TreeSet<>();
    private String port = "";
    private String name;
    private long clockCorrectionMillis;

    NodeLog(ProcessLog first) {
        name = first.origin.name();
        add(first);
    }

    /// Adds a process that has run after the others.
    void add(ProcessLog process) {
        process.assignTo(this);
        processes.add(process);
        events.addAll(process.events());
        for (Event event : process.events()) {
            if (event.is(Signal.OWN_ID)) ids.add(event.value(0));
        }
        port = process.port().orElse(port);
    }

    void addFailedStart(ProcessLog process) {
        process.assignTo(this);
        failedStarts.add(process);
    }

    /// Returns the processes that never listened. They show nothing about the node's state, so they
    /// are not among its [#processes], except one in a log that has nothing else.
    public List<ProcessLog> failedStarts() {
        return Collections.unmodifiableList(failedStarts);
    }

    /// Returns a name that no other log has.
    public String name() {
        return name;
    }

    void rename(String newName) {
        name = newName;
    }

    public boolean isSentinel() {
        return processes.getFirst().isSentinel();
    }

    /// Returns the cluster or Sentinel IDs that the node has logged as its own.
    public SortedSet<String> ids() {
        return Collections.unmodifiableSortedSet(ids);
    }

    /// Returns the port; empty if the log contains no start.
    public Optional<String> port() {
        return Optional.of(port).filter(text -> !text.isEmpty());
    }

    public List<ProcessLog> processes() {
        return Collections.unmodifiableList(processes);
    }

    /// Returns the events in the order in which they were written. There is at least one.
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    public long lineCount() {
        return Stream.concat(processes.stream(), failedStarts.stream())
                .distinct()
                .mapToLong(ProcessLog::lineCount)
                .sum();
    }

    /// Returns what is added to a timestamp of this log to get the time on the common clock.
    public long clockCorrectionMillis() {
        return clockCorrectionMillis;
    }

    public void setClockCorrection(long millis) {
        clockCorrectionMillis = millis;
    }
}
