package hearsay.simulations.launcher.deployment.places;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The header row of a table of machines and zones, from `kubectl get pods`, `kubectl get nodes` or
/// a spreadsheet.
final class TableHeader {

    enum Column {
        NAME("name|pod|podname"),
        NAMESPACE("namespace"),
        STATUS("status"),
        ADDRESS("address|addr|ip|podip|ipaddress|internalip|privateip|endpoint"),
        PORT("port"),
        MACHINE("machine|node|nodename|worker|vm|server"),
        /// Means the address, or the machine if there is another column for the address.
        HOST("host|hostname"),
        ZONE("zone|az|availabilityzone|dc|datacent(?:er|re)|rack|site|.*kubernetesiozone"),
        LABELS("labels");

        private final Pattern names;

        Column(String names) {
            this.names = Pattern.compile(names);
        }
    }

    private static final Pattern ZONE_LABEL = Pattern.compile("kubernetes\\.io/zone=([^,\\s]+)");

    /// kubectl prints `2 (5h ago)` in the column RESTARTS.
    private static final Pattern RESTART_AGE = Pattern.compile(" \\(\\w{1,20} ago\\)");

    private final char delimiter;
    private final int columnCount;
    private final List<Integer> offsets;
    private final Map<Column, Integer> indexes = new EnumMap<>(Column.class);

    private TableHeader(String row) {
        String joined =
                row.replace("NOMINATED NODE", "NOMINATED_NODE")
                        .replace("READINESS GATES", "READINESS_GATES");
        delimiter = RowSplitter.delimiter(joined);
        offsets = RowSplitter.wordOffsets(joined);
        List<String> names =
                delimiter == ' '
                        ? RowSplitter.words(joined)
                        : RowSplitter.splitDelimited(joined, delimiter);
        columnCount = names.size();
        for (int i = 0; i < columnCount; i++) {
            String name = names.get(i).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
            for (Column column : Column.values())
                if (column.names.matcher(name).matches()) indexes.putIfAbsent(column, i);
        }
        Integer host = indexes.remove(Column.HOST);
        if (host != null)
            indexes.putIfAbsent(has(Column.ADDRESS) ? Column.MACHINE : Column.ADDRESS, host);
    }

    static Optional<TableHeader> parse(String row) {
        var header = new TableHeader(row);
        boolean hasKey =
                header.has(Column.NAME) || header.has(Column.ADDRESS) || header.has(Column.MACHINE);
        boolean hasData =
                RowSplitter.splitLoosely(row).stream().anyMatch(cell -> cell.matches("\\d.*"));
        // Most words of a title, such as "address and zone of our servers", are not column names.
        boolean isTitle =
                header.indexes.size() * 2 <= header.columnCount
                        && header.delimiter == ' '
                        && !row.equals(row.toUpperCase(Locale.ROOT))
                        && !header.has(Column.STATUS);
        return hasKey && header.indexes.size() >= 2 && !hasData && !isTitle
                ? Optional.of(header)
                : Optional.empty();
    }

    boolean has(Column column) {
        return indexes.containsKey(column);
    }

    /// Returns the row's non-empty cells by column, or empty if the row does not fit this header.
    Optional<Map<Column, String>> parseRow(String row) {
        return splitRow(row)
                .map(cells -> {
                    Map<Column, String> values = new EnumMap<>(Column.class);
                    indexes.forEach((column, index) -> {
                        String cell = index < cells.size() ? cells.get(index) : "";
                        if (!cell.matches("|-|<none>")) values.put(column, cell);
                    });
                    Matcher label = ZONE_LABEL.matcher(values.getOrDefault(Column.LABELS, ""));
                    if (label.find()) values.putIfAbsent(Column.ZONE, label.group(1));
                    return values;
                });
    }

    private Optional<List<String>> splitRow(String row) {
        List<String> tokens = RowSplitter.words(RESTART_AGE.matcher(row).replaceAll(""));
        if (delimiter != ' ') {
            List<String> cells = RowSplitter.splitDelimited(row, delimiter);
            if (delimiter == '\t' && tokens.size() == columnCount) return Optional.of(tokens);
            return cells.size() >= 2 && cells.size() <= columnCount
                    ? Optional.of(cells)
                    : Optional.empty();
        }
        if (tokens.size() == columnCount) return Optional.of(tokens);
        if (tokens.size() < 2) return Optional.empty();
        // Without alignment, a missing cell can be identified only if it is the last one.
        boolean lacksLast =
                tokens.size() == columnCount - 1
                        && indexes.getOrDefault(Column.ZONE, columnCount - 1) == columnCount - 1;
        return RowSplitter.splitAligned(row, offsets)
                .or(() -> lacksLast ? Optional.of(tokens) : Optional.empty());
    }
}
