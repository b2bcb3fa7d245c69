package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.text.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Compares failover times across worlds, with one row for the first failover of a run, one for the
/// second, and so on.
final class FailoverTable {

    private static final double TOLERANCE = 0.1;

    /// One tick of Redis' cron. Differences smaller than this are not significant.
    private static final double TICK_MILLIS = 100;

    /// The times of the n-th failover in every run of one case.
    private record Row(String title, int number, Map<String, List<Double>> timesMillis) {

        /// Returns the median time, or empty if the world had no such failover.
        Optional<Double> median(String world) {
            List<Double> values = timesMillis.getOrDefault(world, List.of());
            return values.isEmpty() ? Optional.empty() : Optional.of(Sample.of(values).median());
        }
    }

    private final List<String> worlds;
    private final List<Row> rows = new ArrayList<>();

    /// @param worlds the worlds to show; the first is the baseline for the others
    FailoverTable(List<String> worlds) {
        this.worlds = worlds;
    }

    /// @param runs for each world, each run's failover times in milliseconds; runs with fewer
    ///   failovers do not contribute to the last rows
    void add(FailoverCase failoverCase, Map<String, List<List<Double>>> runs) {
        for (int number = 1; number <= failoverCase.failoverCount(); number++) {
            var timesMillis = new LinkedHashMap<String, List<Double>>();
            for (String world : worlds)
                timesMillis.put(
                        world, nthFailoverTimes(number, runs.getOrDefault(world, List.of())));
            rows.add(new Row(failoverCase.title(), number, timesMillis));
        }
    }

    private static List<Double> nthFailoverTimes(int number, List<List<Double>> runs) {
        return runs.stream()
                .filter(run -> run.size() >= number)
                .map(run -> run.get(number - 1))
                .toList();
    }

    @Override
    public String toString() {
        List<String> headings = new ArrayList<>(List.of("median and p90, s", ""));
        for (String world : worlds) {
            headings.addAll(List.of("runs", world, "p90"));
            if (!world.equals(worlds.getFirst())) headings.add("ratio");
        }
        var table = new Table(headings.toArray(new String[0]));
        String previousTitle = "";
        for (Row row : rows) {
            List<String> cells = new ArrayList<>();
            cells.add(row.title().equals(previousTitle) ? "" : row.title());
            cells.add(Integer.toString(row.number()));
            for (String world : worlds) cells.addAll(cells(row, world));
            table.addRow(cells.toArray(new String[0]));
            previousTitle = row.title();
        }
        return table.toString();
    }

    private List<String> cells(Row row, String world) {
        List<Double> timesMillis = row.timesMillis().getOrDefault(world, List.of());
        boolean isBaseline = world.equals(worlds.getFirst());
        if (timesMillis.isEmpty())
            return isBaseline ? List.of("0", "-", "-") : List.of("0", "-", "-", "-");
        Sample values = Sample.of(timesMillis);
        List<String> cells = new ArrayList<>();
        cells.add(Integer.toString(timesMillis.size()));
        cells.add(formatSeconds(values.median()));
        cells.add(formatSeconds(values.p90()));
        if (!isBaseline) cells.add(formatRatio(row, world));
        return cells;
    }

    private static String formatSeconds(double millis) {
        return Durations.formatDecimal(millis / 1000, 2);
    }

    private String formatRatio(Row row, String world) {
        Optional<Double> baseline = row.median(worlds.getFirst());
        return baseline.isEmpty()
                ? "-"
                : String.format(
                        Locale.ROOT, "%.2f", row.median(world).orElseThrow() / baseline.get());
    }

    private static boolean isWithinTolerance(double baseline, double other) {
        return Math.abs(other - baseline) <= Math.max(TOLERANCE * baseline, TICK_MILLIS);
    }

    /// Returns a summary listing the medians that differ from the baseline by more than both 10 %
    /// and one cron tick.
    String summary() {
        List<String> outliers = new ArrayList<>();
        int comparedCount = 0;
        for (Row row : rows) {
            for (String world : worlds.subList(1, worlds.size())) {
                Optional<Double> baseline = row.median(worlds.getFirst());
                Optional<Double> other = row.median(world);
                if (baseline.isEmpty() || other.isEmpty()) continue;
                comparedCount++;
                if (!isWithinTolerance(baseline.get(), other.get()))
                    outliers.add(
                            "%s, number %s, on %s: %s times"
                                    .formatted(
                                            row.title(),
                                            row.number(),
                                            world,
                                            formatRatio(row, world)));
            }
        }
        if (comparedCount == 0) return "There is nothing to compare.";
        String summary =
                "%s of %s medians are within 10 %% or 0.1 s of those on %s."
                        .formatted(
                                comparedCount - outliers.size(), comparedCount, worlds.getFirst());
        return outliers.isEmpty() ? summary : summary + "\n  " + String.join("\n  ", outliers);
    }

    /// Returns all times of all runs in milliseconds, for JSON output.
    List<Map<String, Object>> toJson() {
        List<Map<String, Object>> values = new ArrayList<>();
        for (Row row : rows) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("question", row.title());
            entry.put("failover", row.number());
            entry.putAll(row.timesMillis());
            values.add(entry);
        }
        return values;
    }
}
