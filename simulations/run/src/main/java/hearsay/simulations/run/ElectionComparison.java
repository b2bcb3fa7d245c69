package hearsay.simulations.run;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.ArrayList;
import java.util.List;

/// Compares election winners and epochs between two worlds of real processes that ran with the same
/// seeds, and therefore the same faults. For each run that differs, it reports the first difference
/// and the faults that preceded it, which is enough to reproduce it in a scenario.
final class ElectionComparison {

    /// The event logs of a world's runs, in seed order.
    record WorldLogs(String world, List<List<EventLogEntry>> runs) {}

    private final WorldLogs left;
    private final WorldLogs right;
    private final List<String> differences = new ArrayList<>();
    private int matchingRunCount;
    private int incomparableRunCount;

    /// @param seed the seed of the first run
    ElectionComparison(WorldLogs left, WorldLogs right, long seed) {
        this.left = left;
        this.right = right;
        for (int i = 0; i < Math.min(left.runs().size(), right.runs().size()); i++)
            compare(left.runs().get(i), right.runs().get(i), seed + i);
    }

    private void compare(List<EventLogEntry> first, List<EventLogEntry> second, long seed) {
        ElectionHistory leftElections = ElectionHistory.of(first);
        ElectionHistory rightElections = ElectionHistory.of(second);
        int index = leftElections.firstDifference(rightElections);
        if (!leftElections.masters().equals(rightElections.masters())) incomparableRunCount++;
        else if (index < 0) matchingRunCount++;
        else differences.add(formatDifference(first, leftElections, rightElections, index, seed));
    }

    private String formatDifference(
            List<EventLogEntry> entries,
            ElectionHistory leftElections,
            ElectionHistory rightElections,
            int index,
            long seed) {
        var text = new StringBuilder("Seed %s, after\n".formatted(seed));
        long untilNanos =
                index < leftElections.elections().size()
                        ? leftElections.elections().get(index).nanos()
                        : Long.MAX_VALUE;
        var transcript = new EventLogFormatter(new NodeNames(), ScenarioClock.ZERO);
        for (EventLogEntry entry : entries) {
            boolean isFault = WorldEvent.isInjected(entry.type()) && !entry.is(WorldEvent.START);
            if (isFault && entry.nanos() < untilNanos)
                text.append(transcript.formatLine(entry)).append('\n');
        }
        return text.append("  %s: %s\n".formatted(left.world(), leftElections.describe(index)))
                .append("  %s: %s\n".formatted(right.world(), rightElections.describe(index)))
                .toString();
    }

    /// Returns the report, which is a single line if all runs agree.
    @Override
    public String toString() {
        var text = new StringBuilder();
        text.append(
                "Elections on %s and %s: the same nodes and epochs in %s of %s runs.\n"
                        .formatted(
                                left.world(),
                                right.world(),
                                matchingRunCount,
                                matchingRunCount + incomparableRunCount + differences.size()));
        if (incomparableRunCount > 0)
            text.append(
                    "Not comparable: %s, which began with other masters after an earlier difference.\n"
                            .formatted(incomparableRunCount));
        for (String difference : differences) text.append('\n').append(difference);
        return text.toString();
    }
}
