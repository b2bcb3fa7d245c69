package hearsay.simulations.explain;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Makes the logs of a simulated incident look like those that people have.
final class LogDamage {

    private static final Pattern TIME =
            Pattern.compile("\\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d\\.\\d{3}");
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH);
    private static final Pattern SERVER_PORT = Pattern.compile("(?<=port=|\\d[: ])70\\d\\d\\b");
    private static final Pattern SENTINEL_PORT = Pattern.compile("(?<=port=|\\d[: ])2638\\d\\b");
    private static final Pattern PID = Pattern.compile("(?<!\\d)500\\d000\\b");

    private LogDamage() {}

    /// Gives all servers the same port and process ID, as in containers, and the files names that
    /// reveal nothing.
    static Map<String, List<String>> asInContainers(Map<String, List<String>> logs) {
        var renamed = new TreeMap<String, List<String>>();
        logs.forEach((_, lines) ->
                renamed.put(
                        "pod-" + (char) ('a' + renamed.size()),
                        lines.stream()
                                .map(line -> SERVER_PORT.matcher(line).replaceAll("6379"))
                                .map(line -> SENTINEL_PORT.matcher(line).replaceAll("26379"))
                                .map(line -> PID.matcher(line).replaceAll("1"))
                                .toList()));
        return renamed;
    }

    /// Drops each log with a probability of 30 %, and cuts the start or the end of half of the
    /// others. Half of the clocks are wrong by up to 30 s, and a quarter are in another time zone.
    static Map<String, List<String>> damage(
            Map<String, List<String>> logs, SplittableRandom random) {
        var damaged = new TreeMap<String, List<String>>();
        logs.forEach((name, lines) -> {
            if (random.nextInt(10) < 3) return;
            int from = random.nextInt(3) == 0 ? random.nextInt(lines.size()) : 0;
            int to = random.nextInt(4) == 0 ? random.nextInt(from, lines.size()) + 1 : lines.size();
            long skewMillis = random.nextBoolean() ? random.nextLong(-30_000, 30_000) : 0;
            long zoneMillis = random.nextInt(4) == 0 ? 1_800_000L * random.nextInt(-16, 20) : 0;
            damaged.put(
                    name,
                    lines.subList(from, to).stream()
                            .map(line -> shift(line, skewMillis + zoneMillis))
                            .toList());
        });
        return damaged;
    }

    static String shift(String line, long millis) {
        return TIME.matcher(line)
                .replaceFirst(time ->
                        FORMAT.format(
                                LocalDateTime.parse(time.group(), FORMAT)
                                        .plus(millis, ChronoUnit.MILLIS)));
    }
}
