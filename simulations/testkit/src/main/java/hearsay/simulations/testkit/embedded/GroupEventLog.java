package hearsay.simulations.testkit.embedded;

import hearsay.client.connection.Reply;
import hearsay.node.fault.CommandLog;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.testkit.group.CommandLines;
import hearsay.simulations.testkit.group.EventSink;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The event log of a group. Each event wakes the tests that are waiting for a condition, so that
/// no test has to sleep.
final class GroupEventLog implements EventSink {

    private static final int MAX_LINES = 2_000;
    private static final Pattern NODE_ID_PATTERN = Pattern.compile("\\b[0-9a-f]{40}\\b");

    /// @param id the position in the log, from 1; 0 for a client's command
    record Line(long id, long nanos, String source, String text) {}

    private final UnaryOperator<String> names;
    private final GroupClock clock;
    private final RecentCommands recentCommands;
    private final ArrayDeque<Line> lines = new ArrayDeque<>();
    private final AtomicInteger waiterCount = new AtomicInteger();
    private final List<Consumer<EventLogEntry>> listeners = new CopyOnWriteArrayList<>();
    private long begin;
    private long eventCount;
    private long lastId;
    private boolean truncated;

    /// @param displayNames maps a node ID to the name to display
    /// @param commands the command log, which takes its timestamps from `clock`
    GroupEventLog(UnaryOperator<String> displayNames, GroupClock clock, CommandLog commands) {
        this.names = displayNames;
        this.clock = clock;
        begin = clock.nanos();
        recentCommands = new RecentCommands(commands, clock);
    }

    RecentCommands recentCommands() {
        return recentCommands;
    }

    /// Clears the log and restarts its clock.
    void reset() {
        recentCommands.restart();
        synchronized (this) {
            begin = clock.nanos();
            lines.clear();
            lastId = 0;
            truncated = false;
        }
    }

    @Override
    public Reply recordCall(int port, List<String> args, Supplier<Reply> send) {
        return recentCommands.recordCall(port, args, send);
    }

    @Override
    public void append(String source, String message) {
        boolean isFault = source.equals("fault") || message.startsWith("--- ");
        if (isFault) clock.passCommands();
        add(source, CommandLines.printable(message));
    }

    Runnable subscribe(Consumer<EventLogEntry> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// Passes a node's event to the subscribers.
    void publish(int port, EntryContent content) {
        for (var listener : listeners)
            listener.accept(
                    new EventLogEntry(
                            System.nanoTime(), Integer.toString(port), Log.Level.NOTICE, content));
    }

    private synchronized void add(String source, String message) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
            truncated = true;
        }
        lines.add(new Line(++lastId, clock.nanos(), source, message));
        signalChange();
    }

    @Override
    public synchronized void signalChange() {
        eventCount++;
        notifyAll();
    }

    /// Returns whether a test is waiting, in which case every change must be signalled.
    boolean hasWaiters() {
        return waiterCount.get() > 0;
    }

    /// Waits until a condition holds. It is re-evaluated after every event, without blocking any
    /// node.
    ///
    /// @param message describes the condition in the error message
    /// @param state describes the current state if the wait times out
    /// @throws AwaitTimeoutException if the condition did not hold in time
    void await(
            BooleanSupplier condition, Duration timeout, String message, Supplier<String> state) {
        long deadline = System.nanoTime() + timeout.toNanos();
        waiterCount.incrementAndGet();
        try {
            for (long seenCount = eventCount();
                    !condition.getAsBoolean();
                    seenCount = awaitNextEvent(seenCount, deadline)) {
                if (System.nanoTime() < deadline) continue;
                throw new TimedOut(
                        "timed out after " + timeout.toMillis() + " ms, waiting until " + message,
                        replaceNodeIds(state.get()),
                        text());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while waiting until " + message, interrupted);
        } finally {
            waiterCount.decrementAndGet();
        }
    }

    private synchronized long eventCount() {
        return eventCount;
    }

    /// Waits for an event that was not seen yet.
    private synchronized long awaitNextEvent(long seenCount, long deadline)
            throws InterruptedException {
        while (eventCount == seenCount) {
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) break;
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        return eventCount;
    }

    /// Returns the retained lines after the given one, with times relative to the start of the log.
    /// If there are none, waits up to `timeout` for the next.
    synchronized List<Line> linesAfter(long id, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (lastId <= id && System.nanoTime() < deadline) awaitNextEvent(eventCount, deadline);
        return lines.stream().filter(line -> line.id > id).map(this::forDisplay).toList();
    }

    /// Returns the retained events and commands within an interval of the log's time, whose start
    /// is exclusive. The lines have times relative to the start of the log.
    List<Line> linesBetween(long fromNanos, long toNanos) {
        long origin = begin();
        return merge(recentCommands.between(origin + fromNanos, origin + toNanos)).stream()
                .filter(line -> line.nanos > fromNanos && line.nanos <= toNanos)
                .toList();
    }

    /// Returns the time since the start of the log.
    long nanos() {
        return clock.nanos() - begin();
    }

    private synchronized long begin() {
        return begin;
    }

    private synchronized List<Line> merge(List<Line> commands) {
        return Stream.concat(lines.stream(), commands.stream())
                .sorted(Comparator.comparingLong(Line::nanos))
                .map(this::forDisplay)
                .toList();
    }

    private Line forDisplay(Line line) {
        return new Line(
                line.id,
                line.nanos - begin,
                line.source,
                line.id == 0 ? line.text : replaceNodeIds(line.text));
    }

    private synchronized boolean isTruncated() {
        return truncated;
    }

    /// Returns the whole log: seconds since the start, the node's port and Redis' own message,
    /// interleaved with the most recent client commands.
    String text() {
        var text = new StringBuilder(isTruncated() ? "…\n" : "");
        for (var line : merge(recentCommands.forReport())) {
            double seconds = Math.max(0, line.nanos) / 1_000_000 / 1000.0;
            text.append(
                    String.format(
                            Locale.ROOT, "%7.3f  %-6s %s\n", seconds, line.source, line.text));
        }
        return text.toString();
    }

    /// Replaces node IDs with ports.
    String replaceNodeIds(String text) {
        return NODE_ID_PATTERN.matcher(text).replaceAll(match -> names.apply(match.group()));
    }
}
