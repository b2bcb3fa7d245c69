package hearsay.node.fault;

import hearsay.node.dispatch.CommandTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The client commands that have arrived since [#start], with their outcomes. Thread-safe.
///
/// A log that is off or incomplete cannot be queried, because a missing entry would make a command
/// that ran twice look as if it ran once.
public final class CommandLog {

    public static final int DEFAULT_CAPACITY = 100_000;
    public static final int MAX_CAPACITY = 1_000_000;

    /// Limit for all arguments and keys, as the log stores them.
    private static final long MAX_ARGUMENT_BYTES = 64L << 20;

    /// Limit for the log's share of the heap, so that it overflows before the process fails.
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 2;

    private final LongSupplier nowMillis;
    private final ApplicationTraffic traffic = new ApplicationTraffic();
    private final Runnable onSwitched;
    private List<LogElement> elements = new ArrayList<>();
    private final EntryPacker newest = new EntryPacker();
    private final ScriptIndex scripts = new ScriptIndex();
    private long commandCount;
    private long argumentBytes;
    private long heapBytes;

    /// The reason why commands are missing from the log; empty if none is.
    private String incompleteReason = "";

    /// The maximum number of commands, or 0 while the log is off.
    private volatile int capacity;

    private final ArrayDeque<LogElement> recent = new ArrayDeque<>();
    private int recentCount;
    private long recentTotal;
    private volatile int recentCapacity;

    CommandLog(LongSupplier nowMillis, Runnable onSwitched) {
        this.nowMillis = nowMillis;
        this.onSwitched = onSwitched;
    }

    /// Empties the log and switches it on.
    public void start(int maxEntries) {
        if (maxEntries < 1 || maxEntries > MAX_CAPACITY) {
            throw new IllegalArgumentException(
                    "capacity: expected 1 to %s, but was %s".formatted(MAX_CAPACITY, maxEntries));
        }
        reset(maxEntries);
    }

    /// Empties the log and switches it off.
    public void stop() {
        reset(0);
    }

    private void reset(int maxEntries) {
        synchronized (this) {
            elements = new ArrayList<>();
            newest.clear();
            commandCount = argumentBytes = heapBytes = 0;
            incompleteReason = "";
            capacity = maxEntries;
        }
        onSwitched.run();
    }

    public boolean isOn() {
        return capacity > 0;
    }

    /// Keeps the latest commands for [#recent], also while the log is off or full, and forgets
    /// those kept so far.
    ///
    /// @param count the number of commands to keep; 0 for none
    public void keepRecent(int count) {
        synchronized (this) {
            recent.clear();
            recentCount = 0;
            recentTotal = 0;
            recentCapacity = count;
        }
        onSwitched.run();
    }

    /// Returns the commands that [#keepRecent] has kept, oldest first. They are for a report, and
    /// too few to count.
    public List<LoggedCommand> recent() {
        List<LogElement> kept;
        synchronized (this) {
            kept = List.copyOf(recent);
        }
        var commands = new ArrayList<LoggedCommand>();
        for (var element : kept) element.forEachMatch(CommandFilter.ANY, commands::add);
        int size = commands.size();
        return List.copyOf(commands.subList(Math.max(0, size - recentCapacity), size));
    }

    /// Returns the number of commands since [#keepRecent], including those that it has dropped.
    public synchronized long recentTotal() {
        return recentTotal;
    }

    /// Returns the matching commands in order of arrival.
    ///
    /// @throws IllegalStateException if the log is off or has overflowed
    public List<LoggedCommand> find(CommandFilter filter) {
        return find(filter, 0, Integer.MAX_VALUE);
    }

    /// Returns the first `limit` matching commands whose sequence number is above `after`.
    ///
    /// @throws IllegalStateException if the log is off or has overflowed
    public List<LoggedCommand> find(CommandFilter filter, long after, int limit) {
        var commands = new ArrayList<LoggedCommand>();
        for (var element : completeElements()) {
            if (commands.size() == limit) break;
            if (element.sequence + element.commandCount() - 1 <= after) continue;
            element.forEachMatch(
                    filter,
                    command -> {
                        if (command.sequence() > after && commands.size() < limit)
                            commands.add(command);
                    });
        }
        return List.copyOf(commands);
    }

    /// Returns how many matching commands have been executed.
    ///
    /// @throws IllegalStateException if the log is off or has overflowed, or if a matching command
    ///   is pending or its outcome is unknown
    public int executions(CommandFilter filter) {
        return executions(filter, Set.of());
    }

    /// @param nodes the ports whose commands count; empty for all
    int executions(CommandFilter filter, Set<Integer> nodes) {
        int count = 0;
        for (var element : completeElements())
            if (nodes.isEmpty() || nodes.contains(element.node))
                count += element.executions(filter);
        return count;
    }

    /// Returns a script call that may have run commands which [#executions] would miss.
    ///
    /// @throws IllegalStateException if the log is off or has overflowed
    public Optional<LoggedCommand> findHidingScript(
            CommandFilter filter, Supplier<CommandTable> table) {
        return scripts.findHiding(filter, find(ScriptIndex.callsFor(filter)), table);
    }

    ScriptIndex scripts() {
        return scripts;
    }

    private synchronized List<LogElement> completeElements() {
        if (!isOn()) {
            throw new IllegalStateException(
                    "the command log is off; start it before the commands that you want to see");
        }
        if (!incompleteReason.isEmpty()) throw new IllegalStateException(incompleteReason);
        var all = new ArrayList<>(elements);
        all.addAll(newest.waiting());
        return all;
    }

    public ApplicationTraffic traffic() {
        return traffic;
    }

    /// Returns the traffic from now on, with the recent commands that are still pending.
    public ApplicationTraffic.Window openWindow() {
        List<LogElement> kept;
        boolean isComplete;
        synchronized (this) {
            kept = List.copyOf(recent);
            isComplete = recentCapacity > 0 && recentTotal == recentCount;
        }
        return traffic.openWindow(
                kept,
                isComplete,
                kept.stream()
                        .filter(element ->
                                element instanceof LogEntry entry
                                        && entry.outcome() == LoggedCommand.Outcome.PENDING)
                        .toList());
    }

    /// Returns the time that a command would get now.
    public long nowMillis() {
        return nowMillis.getAsLong();
    }

    public boolean isRecording() {
        return isOn() || recentCapacity > 0;
    }

    /// Appends an element, unless it has been appended before or nothing is recorded.
    void append(LogElement element) {
        if (element.sequence != 0 || !isRecording()) return;
        synchronized (this) {
            element.sequence = commandCount + 1;
            element.timeMillis = nowMillis.getAsLong();
            commandCount += element.commandCount();
            if (recentCapacity > 0) addRecent(element);
            traffic.onCommands(element);
            if (!isOn() || !incompleteReason.isEmpty()) return;
            newest.add(element, elements::add);
            argumentBytes += element.argumentBytes();
            heapBytes += element.heapBytes();
            if (commandCount > capacity
                    || argumentBytes > MAX_ARGUMENT_BYTES
                    || heapBytes > MAX_HEAP_BYTES) markIncomplete(overflowMessage());
        }
    }

    private void addRecent(LogElement element) {
        recent.add(element);
        recentTotal += element.commandCount();
        recentCount += element.commandCount();
        while (recentCount - recent.element().commandCount() >= recentCapacity)
            recentCount -= recent.remove().commandCount();
    }

    private String overflowMessage() {
        long held = Math.min(commandCount - 1, capacity);
        if (heapBytes > MAX_HEAP_BYTES) {
            return ("the command log overflowed after %s commands, which took half of the heap"
                            + " (%s MB); start it later, or give Java a larger heap with -Xmx")
                    .formatted(held, MAX_HEAP_BYTES >> 20);
        }
        return ("the command log overflowed after %s commands (limits: %s commands, %s MB of"
                        + " arguments); start it later or with a larger capacity")
                .formatted(held, capacity, MAX_ARGUMENT_BYTES >> 20);
    }

    /// Makes all queries fail with a message until the log is started again.
    synchronized void markIncomplete(String message) {
        incompleteReason = message;
        newest.clear();
        elements = new ArrayList<>();
    }
}
