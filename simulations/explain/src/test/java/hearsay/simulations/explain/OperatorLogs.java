package hearsay.simulations.explain;

import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Adds to the logs of a run what operators do: failed starts, a second process in one file, logs
/// pasted together, and days without events.
final class OperatorLogs {

    private static final long DAY_MILLIS = 86_400_000;
    private static final Pattern PID =
            Pattern.compile("\\d+(?=:[MSCX] |:signal-handler)|(?<=by pid )\\d+");
    private static final Pattern HEADER =
            Pattern.compile("\\d+(:[MSX] \\d\\d \\w{3} \\d{4} \\S+ )");

    /// A line with its true writer and time.
    record Line(String text, String port, long millis, boolean isFailedStart) {}

    private OperatorLogs() {}

    /// Returns the lines of each file.
    static Map<String, List<Line>> draw(RunTruth truth, SplittableRandom random) {
        long quietMillis = random.nextBoolean() ? DAY_MILLIS * random.nextInt(1, 30) : 0;
        Map<String, List<Line>> files = new TreeMap<>();
        List<Line> file = new ArrayList<>();
        boolean isPasted = false;
        for (var log : linesOf(truth, truth.logs()).entrySet()) {
            List<Line> lines = new ArrayList<>(withQuietDays(log.getValue(), truth, quietMillis));
            if (lines.isEmpty()) continue;
            while (random.nextInt(3) == 0) addFailedStart(lines, random);
            int choice = random.nextInt(4);
            if (file.isEmpty() || choice < 2) {
                file = lines;
                isPasted = false;
                files.put(
                        "log-"
                                + (char) ('a' + files.size() / 26)
                                + (char) ('a' + files.size() % 26),
                        file);
            } else if (choice == 2 && !isPasted) {
                lines.replaceAll(OperatorLogs::withOwnPids);
                file.addAll(lines);
                file.sort(Comparator.comparingLong(Line::millis));
            } else {
                if (random.nextBoolean())
                    file.add(
                            new Line(
                                    "The logs of node " + log.getKey() + ":",
                                    log.getKey(),
                                    0,
                                    false));
                file.addAll(lines);
                isPasted = true;
            }
        }
        return files;
    }

    /// @param logs by port, with each line at its original number
    static Map<String, List<Line>> linesOf(RunTruth truth, Map<String, List<String>> logs) {
        Map<String, List<Line>> files = new TreeMap<>();
        logs.forEach((port, lines) -> {
            List<Long> times = Objects.requireNonNull(truth.lineMillis().get(port));
            files.put(
                    port,
                    IntStream.range(0, lines.size())
                            .mapToObj(i -> new Line(lines.get(i), port, times.get(i), false))
                            .toList());
        });
        return files;
    }

    /// Simulated machines all use the same process IDs, but processes that share a file cannot.
    private static Line withOwnPids(Line line) {
        String text =
                PID.matcher(line.text())
                        .replaceAll(pid ->
                                Long.toString(
                                        Long.parseLong(pid.group())
                                                + 1_000_000
                                                        * (1 + Long.parseLong(line.port()) % 900)));
        return new Line(text, line.port(), line.millis(), line.isFailedStart());
    }

    /// Moves the lines up to half a second before the first fault into the past.
    private static List<Line> withQuietDays(List<Line> lines, RunTruth truth, long quietMillis) {
        List<String> faults =
                List.of(
                        WorldEvent.CRASH,
                        WorldEvent.POWER_CUT,
                        WorldEvent.PAUSE,
                        WorldEvent.PARTITION,
                        WorldEvent.EXITED,
                        WorldEvent.FATAL_ERROR);
        long firstFault =
                truth.marks().stream()
                        .filter(mark -> faults.contains(mark.type()))
                        .mapToLong(RunTruth.Mark::millis)
                        .min()
                        .orElse(0);
        return lines.stream()
                .map(line ->
                        line.millis() < firstFault - 500
                                ? new Line(
                                        LogDamage.shift(line.text(), -quietMillis),
                                        line.port(),
                                        line.millis(),
                                        false)
                                : line)
                .toList();
    }

    private static void addFailedStart(List<Line> lines, SplittableRandom random) {
        int index = random.nextInt(lines.size());
        Line at = lines.get(index);
        Matcher header = HEADER.matcher(at.text());
        if (!header.lookingAt()) return;
        String start = random.nextInt(100, 99_999) + header.group(1).replace(":S", ":M");
        String error =
                random.nextBoolean()
                        ? "# Failed listening on port %s (tcp), aborting."
                        : "# Could not create server TCP listening socket *:%s: bind: Address already in use";
        lines.addAll(
                index + 1,
                Stream.of(
                                "* oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo",
                                error.formatted(at.port()))
                        .map(text -> new Line(start + text, at.port(), at.millis(), true))
                        .toList());
    }
}
