package hearsay.simulations.virtual;

import hearsay.client.connection.Reply;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.VirtualClock;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.testkit.group.CommandLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The event log as a test sees it: the world's events, the commands of clients and the test's own
/// calls, in the order in which they happened. Time counts from the start of the test.
final class TestEventLog {

    private static final String COMMAND = "command";

    /// The type of a command with which a client connects or polls the topology.
    private static final String ROUTINE = "routine-command";

    private static final int KEPT_COMMANDS = 10_000;

    /// An excerpt has this many of the last commands, of the last faults, and of other events.
    private static final int EXCERPT_LINES = 30;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// An event or a call. Commands have their time only to the millisecond, so their number gives
    /// the order.
    private record Line(EventLogEntry entry, long earlierCommands) {}

    private final World world;
    private final CommandLog commands;
    private final List<Line> lines = new ArrayList<>();
    private long startNanos;

    TestEventLog(World world) {
        this.world = world;
        commands = world.clientFaults().log();
        world.eventLog().entries().forEach(this::add);
        var _ = world.eventLog().subscribe(this::add);
    }

    /// Marks the start of the test. Earlier events get negative times.
    void begin() {
        startNanos = world.nanos();
        commands.keepRecent(KEPT_COMMANDS);
    }

    void markEnd() {
        add(entry(world.nanos(), EventLogEntry.WORLD, WorldEvent.EXITED, "the test has ended"));
    }

    Reply recordCall(int port, List<String> args, Supplier<Reply> send) {
        long nanos = world.nanos();
        int index = lines.size();
        add(entry(nanos, "" + port, COMMAND, CommandLines.ofCall(args, null)));
        Reply reply = send.get();
        var answered = entry(nanos, "" + port, COMMAND, CommandLines.ofCall(args, reply));
        lines.set(index, new Line(answered, lines.get(index).earlierCommands()));
        return reply;
    }

    private void add(EventLogEntry entry) {
        lines.add(new Line(entry, commands.recentTotal()));
    }

    private static EventLogEntry entry(long nanos, String source, String type, String text) {
        return new EventLogEntry(nanos, source, Log.Level.NOTICE, WorldEvent.of(type, text));
    }

    Snapshot snapshot() {
        return new Snapshot();
    }

    /// The log so far. It is formatted on demand, because most seeds pass.
    final class Snapshot {

        private final List<Line> events = List.copyOf(lines);
        private final List<LoggedCommand> kept = commands.recent();
        private final long droppedCount = commands.recentTotal() - kept.size();
        private final EventLogFormatter formatter =
                new EventLogFormatter(world.eventLog().names(), ScenarioClock.ZERO);

        String text() {
            String heading =
                    droppedCount == 0
                            ? ""
                            : "The first %s commands are not listed.\n".formatted(droppedCount);
            return heading + formatter.of(merge());
        }

        /// Returns the last commands, faults and other events. Each kind has its own quota, so that
        /// an election does not push out the write that it has lost.
        String excerpt() {
            var parts = new ArrayList<Excerpt.Part>();
            int commandCount = 0;
            int faultCount = 0;
            int otherCount = 0;
            int omittedCount = 0;
            for (var entry : merge().reversed()) {
                if (entry.nanos() < 0) break;
                if (entry.is(ROUTINE) || Excerpt.isNoise(entry)) continue;
                int rank =
                        entry.is(COMMAND)
                                ? ++commandCount
                                : isFault(entry) ? ++faultCount : ++otherCount;
                if (rank > EXCERPT_LINES) {
                    omittedCount++;
                    continue;
                }
                if (omittedCount > 0) parts.add(new Excerpt.Omitted(omittedCount));
                omittedCount = 0;
                parts.add(new Excerpt.Included(entry));
            }
            if (omittedCount > 0) parts.add(new Excerpt.Omitted(omittedCount));
            return formatter.of(new Excerpt(parts.reversed()));
        }

        private static boolean isFault(EventLogEntry entry) {
            return WorldEvent.isInjected(entry.type())
                    || entry.is(WorldEvent.CLIENT_FAULT)
                    || entry.is(WorldEvent.WORKER_PAUSES)
                    || entry.is(WorldEvent.WORKER_RESUMES);
        }

        private List<EventLogEntry> merge() {
            var merged = new ArrayList<EventLogEntry>();
            int next = 0;
            for (var line : events) {
                while (droppedCount + next < line.earlierCommands())
                    append(merged, entryOf(kept.get(next++)));
                append(merged, line.entry());
            }
            while (next < kept.size()) append(merged, entryOf(kept.get(next++)));
            return merged;
        }

        /// The time of a command is cut to milliseconds, so those of the test's other lines are
        /// too. A command may still seem to precede the previous line.
        private void append(List<EventLogEntry> merged, EventLogEntry entry) {
            long nanos = entry.nanos() - startNanos;
            if (nanos > 0) nanos -= nanos % NANOS_PER_MILLI;
            if (!merged.isEmpty()) nanos = Math.max(nanos, merged.getLast().nanos());
            merged.add(new EventLogEntry(nanos, entry.source(), entry.level(), entry.content()));
        }

        private static EventLogEntry entryOf(LoggedCommand command) {
            return entry(
                    (command.timeMillis() - VirtualClock.START_MILLIS) * NANOS_PER_MILLI,
                    "" + command.node(),
                    CommandLines.isRoutine(command) ? ROUTINE : COMMAND,
                    CommandLines.of(command));
        }
    }
}
