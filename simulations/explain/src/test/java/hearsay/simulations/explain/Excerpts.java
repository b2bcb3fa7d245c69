package hearsay.simulations.explain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The part of a run's logs that a bug report quotes: 10 to 20 consecutive lines around one moment,
/// from each of one to three logs.
record Excerpts(Map<String, Range> byPort) {
    private static final int MIN_LINES = 10;
    private static final int MAX_LINES = 20;

    /// All servers have logged their start by this time.
    private static final long START_MILLIS = 1000;

    /// Indexes of lines; `to` is exclusive.
    record Range(int from, int to) {}

    static Excerpts draw(RunTruth truth, SplittableRandom random) {
        List<Long> moments =
                truth.lineMillis().values().stream()
                        .flatMap(List::stream)
                        .filter(millis -> millis > START_MILLIS)
                        .distinct()
                        .toList();
        long moment = moments.isEmpty() ? 0 : moments.get(random.nextInt(moments.size()));
        var logs = new ArrayList<>(truth.lineMillis().entrySet());
        Collections.shuffle(logs, random);
        Map<String, Range> byPort = new TreeMap<>();
        for (var log : logs.subList(0, Math.min(logs.size(), random.nextInt(1, 4))))
            byPort.put(log.getKey(), around(moment, log.getValue(), random));
        return new Excerpts(byPort);
    }

    private static Range around(long moment, List<Long> lineMillis, SplittableRandom random) {
        int length = Math.min(lineMillis.size(), random.nextInt(MIN_LINES, MAX_LINES + 1));
        long index = lineMillis.stream().takeWhile(millis -> millis < moment).count();
        int from = Math.clamp(index - random.nextInt(length + 1), 0, lineMillis.size() - length);
        return new Range(from, from + length);
    }

    /// Returns the lines of each file. Nothing in them shows that others were left out.
    Map<String, List<OperatorLogs.Line>> linesOf(RunTruth truth) {
        var whole = OperatorLogs.linesOf(truth, truth.logs());
        Map<String, List<OperatorLogs.Line>> files = new TreeMap<>();
        byPort.forEach((port, range) ->
                files.put(
                        port,
                        Objects.requireNonNull(whole.get(port)).subList(range.from(), range.to())));
        return files;
    }
}
