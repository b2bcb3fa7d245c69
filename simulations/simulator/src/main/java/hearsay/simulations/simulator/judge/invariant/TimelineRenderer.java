package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Draws operations on a time axis, one per line. The axis shows the order of events and is not to
/// scale; each line starts with its invocation time.
///
/// ```
///     12.000100 s  client 1  SET x 1 → OK   ├──────┤
///     12.000300 s  client 2  GET x → nil        ├─────┤   ◀ cannot be linearized
///     12.000400 s  client 3  SET x 2 → ?           ├────…
/// ```
final class TimelineRenderer {

    private static final int COLUMNS_PER_TIMESTAMP = 4;
    private static final int MAX_LABEL_LENGTH = 44;

    private TimelineRenderer() {}

    /// @param operations sorted by invocation time
    static String of(List<Operation> operations, Operation highlighted, ScenarioClock clock) {
        var timestamps =
                operations.stream()
                        .flatMap(o -> List.of(o.invokedNanos(), o.completedNanos()).stream())
                        .filter(nanos -> nanos != Operation.NEVER)
                        .mapToLong(nanos -> nanos)
                        .sorted()
                        .distinct()
                        .toArray();
        var text = new StringBuilder();
        int width = operations.stream().mapToInt(o -> label(o).length()).max().orElse(0);
        for (var operation : operations) {
            text.append(
                            formatLine(
                                            operation,
                                            width,
                                            timestamps,
                                            operation.equals(highlighted),
                                            clock)
                                    .stripTrailing())
                    .append('\n');
        }
        return text.toString();
    }

    private static String formatLine(
            Operation operation,
            int width,
            long[] timestamps,
            boolean highlighted,
            ScenarioClock clock) {
        var client = operation.client() == Operation.READ_BACK ? "end" : operation.client();
        return String.format(
                Locale.ROOT,
                "    %11s s  client %-3s %s  %s%s",
                clock.formatMicros(operation.invokedNanos()),
                client,
                pad(label(operation), width),
                drawBar(operation, timestamps),
                highlighted ? "  ◀ cannot be linearized" : "");
    }

    private static String pad(String label, int width) {
        return label + " ".repeat(width - label.length());
    }

    private static String label(Operation operation) {
        var label = operation.toString();
        if (!operation.isOk()) label = label.substring(0, label.indexOf(" → ") + 3) + "?";
        return label.length() <= MAX_LABEL_LENGTH
                ? label
                : label.substring(0, MAX_LABEL_LENGTH / 2)
                        + "…"
                        + label.substring(label.length() - MAX_LABEL_LENGTH / 2);
    }

    private static String drawBar(Operation operation, long[] timestamps) {
        int from =
                Arrays.binarySearch(timestamps, operation.invokedNanos()) * COLUMNS_PER_TIMESTAMP;
        boolean completed = operation.isOk();
        int to =
                completed
                        ? Arrays.binarySearch(timestamps, operation.completedNanos())
                                * COLUMNS_PER_TIMESTAMP
                        : timestamps.length * COLUMNS_PER_TIMESTAMP;
        var line = new StringBuilder(" ".repeat(from)).append('├');
        line.repeat('─', Math.max(0, to - from - 1)).append(completed ? "┤" : "…");
        return line.append(" ".repeat(Math.max(0, timestamps.length * COLUMNS_PER_TIMESTAMP - to)))
                .toString();
    }
}
