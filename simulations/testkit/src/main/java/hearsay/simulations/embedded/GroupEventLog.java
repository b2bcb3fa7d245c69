package hearsay.simulations.embedded;

import hearsay.simulations.group.EventSink;
import hearsay.simulations.hosting.TimedOut;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// The event log of a group. Each event wakes the tests that are waiting for a condition, so that
/// no test has to sleep.
final class GroupEventLog implements EventSink {

    private static final int MAX_LINES = 2_000;
    private static final Pattern NODE_ID_PATTERN = Pattern.compile("\\b[0-9a-f]{40}\\b");

    /// @param id the position in the log, from 1; 0 for a client's command
    record Line(long id, long nanos, String source, String text) {}

    private final UnaryOperator<String> names;
    private final RecentCommands recentCommands = new RecentCommands();
    private final ArrayDeque<Line> lines = new ArrayDeque<>();
    private final AtomicInteger waiterCount = new AtomicInteger();
    private long begin = System.nanoTime();
    private long eventCount;
    private long lastId;
    private boolean truncated;

    /// @param displayNames maps a node ID to the name to display
    GroupEventLog(UnaryOperator<String> displayNames) {
        this.names = displayNames;
    }

    RecentCommands recentCommands() {
        return recentCommands;
    }

    /// Clears the log and restarts its clock.
    synchronized void reset() {
        begin = System.nanoTime();
        lines.clear();
        lastId = 0;
        recentCommands.clear();
        truncated = false;
    }

    @Override
    public synchronized void append(String source, String message) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
            truncated = true;
        }
        lines.add(new Line(++lastId, System.nanoTime(), source, message));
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
        return lines.stream()
                .filter(line -> line.id > id)
                .map(line ->
                        new Line(
                                line.id,
                                line.nanos - begin,
                                line.source,
                                replaceNodeIds(line.text)))
                .toList();
    }

    /// Returns the whole log: seconds since the start, the node's port and Redis' own message,
    /// interleaved with the most recent client commands.
    synchronized String text() {
        List<Line> merged = new ArrayList<>(lines);
        for (var command : recentCommands.lines()) {
            merged.add(
                    new Line(0, command.nanos(), Integer.toString(command.port()), command.text()));
        }
        merged.sort(Comparator.comparingLong(line -> line.nanos));
        var text = new StringBuilder(truncated ? "…\n" : "");
        for (var line : merged) {
            double seconds = Math.max(0, line.nanos - begin) / 1_000_000 / 1000.0;
            text.append(
                    String.format(
                            Locale.ROOT, "%7.3f  %-6s %s\n", seconds, line.source, line.text));
        }
        return replaceNodeIds(text.toString());
    }

    /// Replaces node IDs with ports.
    String replaceNodeIds(String text) {
        return NODE_ID_PATTERN.matcher(text).replaceAll(match -> names.apply(match.group()));
    }
}
