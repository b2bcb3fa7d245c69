package hearsay.simulations.launcher.deployment.places;

import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.places.TableHeader.Column;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A parsed places file, which maps addresses to machines and zones.
///
/// ```
/// 10.4.7.12       node-1  a      # address, machine, zone
/// 10.4.2.31:6380  node-2  b
/// 10.6.1.*        -       dc1    # each matching host is a separate machine
/// ```
///
/// Tables with a header are read by column name, which covers `kubectl get pods -o wide`, `kubectl
/// get nodes -L topology.kubernetes.io/zone` and spreadsheets.
public final class PlacesFile {

    private static final int MAX_ROWS = 20_000;
    private static final int MAX_ROW_LENGTH = 10_000;

    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)(?:#|//).*");
    private static final Pattern NOT_A_ROW =
            Pattern.compile(
                    "[-=+|:`,;\" \t]*+|```\\w++|sep=.|.*\\bkubectl .*|[$%>] .*|\\S++@\\S*[$#] .*");
    private static final Pattern IP_ADDRESS =
            Pattern.compile("\\d{1,3}\\.\\d{1,3}\\.[\\d*]{1,3}[\\d.*:/@]*+");
    private static final Set<String> TERMINATED_POD_STATES =
            Set.of("Completed", "Evicted", "Succeeded", "Failed");

    /// A row that was not understood.
    record Row(int line, String text) {}

    private final String source;
    private final List<PlaceRule> rules = new ArrayList<>();
    private final List<Row> unparsedRows = new ArrayList<>();

    /// The machines of `kubectl get nodes`, each with its zone or an empty string.
    private final Map<String, String> machineZones = new LinkedHashMap<>();

    private PlacesFile(String source) {
        this.source = source;
    }

    public static PlacesFile read(Path file) {
        return parse(TextFileReader.withPlainSpaces(TextFileReader.read(file)), file.toString());
    }

    /// @throws InputException if a row has an address but no place, or there is no place at all
    public static PlacesFile parse(String text, String source) {
        var file = new PlacesFile(source);
        Optional<TableHeader> header = Optional.empty();
        int lineNumber = 0;
        for (String line : text.lines().toList()) {
            if (++lineNumber > MAX_ROWS || line.length() > MAX_ROW_LENGTH)
                throw new InputException(
                        source,
                        lineNumber,
                        "a places file may have %s lines of %s characters"
                                .formatted(MAX_ROWS, MAX_ROW_LENGTH));
            String row = COMMENT.matcher(line).replaceFirst("").strip();
            if (NOT_A_ROW.matcher(row).matches()) continue;
            Optional<TableHeader> next = TableHeader.parse(row);
            if (next.isPresent()) header = next;
            else if (header.isEmpty() || !file.addTableRow(header.get(), lineNumber, row))
                file.addPlainRow(lineNumber, row);
        }
        if (file.rules.isEmpty())
            throw new InputException(
                    source,
                    "has no addresses with places. Write lines 'address machine [zone]', or provide the output"
                            + " of kubectl get pods -o wide");
        return file;
    }

    String source() {
        return source;
    }

    List<PlaceRule> rules() {
        return rules;
    }

    List<Row> unparsedRows() {
        return unparsedRows;
    }

    Map<String, String> machineZones() {
        return machineZones;
    }

    private boolean addTableRow(TableHeader header, int line, String row) {
        Optional<Map<Column, String>> parsed = header.parseRow(row);
        if (parsed.isEmpty()) return false;
        Map<Column, String> cells = parsed.get();
        String name = cells.getOrDefault(Column.NAME, "");
        String address = cells.getOrDefault(Column.ADDRESS, "");
        String machine = cells.getOrDefault(Column.MACHINE, "");
        String zone = cells.getOrDefault(Column.ZONE, "");
        if (!address.isEmpty() && cells.containsKey(Column.PORT))
            address += ":" + cells.get(Column.PORT);
        boolean listsMachines =
                header.has(Column.MACHINE)
                        ? !header.has(Column.ADDRESS) && !header.has(Column.NAME)
                        : header.has(Column.NAME);
        if (listsMachines) {
            String key = header.has(Column.MACHINE) ? machine : name;
            if (!zone.isEmpty() || !machineZones.containsKey(key)) machineZones.put(key, zone);
            // Pods on the host's network have the address of their machine.
            if (!address.isEmpty())
                rules.add(new PlaceRule(line, row, toPattern(address), "", key, zone));
        } else if (!TERMINATED_POD_STATES.contains(cells.getOrDefault(Column.STATUS, ""))
                && !(machine + zone).isEmpty()) {
            String namespace =
                    cells.containsKey(Column.NAMESPACE) ? "." + cells.get(Column.NAMESPACE) : "";
            String pod = name.isEmpty() ? "" : (name + namespace).toLowerCase(Locale.ROOT);
            rules.add(new PlaceRule(line, row, toPattern(address), pod, machine, zone));
        }
        return true;
    }

    private void addPlainRow(int line, String row) {
        List<String> cells = plainCells(row);
        int ipIndex =
                IntStream.range(0, cells.size())
                        .filter(i -> IP_ADDRESS.matcher(cells.get(i)).matches())
                        .findFirst()
                        .orElse(-1);
        boolean isPod =
                ipIndex > 1
                        && ipIndex + 1 < cells.size()
                        && cells.subList(1, ipIndex).stream()
                                .anyMatch(cell -> cell.matches("\\d+/\\d+"));
        if (isPod) {
            // kubectl get pods -o wide --no-headers
            String name = cells.get(cells.get(1).matches("\\d+/\\d+") ? 0 : 1);
            rules.add(
                    new PlaceRule(line, row, cells.get(ipIndex), name, cells.get(ipIndex + 1), ""));
        } else if (cells.size() == 2 || cells.size() == 3) {
            String machine = cells.get(1).equals("-") ? "" : cells.get(1);
            String zone = cells.size() == 3 && !cells.get(2).equals("-") ? cells.get(2) : "";
            rules.add(new PlaceRule(line, row, toPattern(cells.getFirst()), "", machine, zone));
        } else if (ipIndex == 0) {
            throw new InputException(
                    source,
                    line,
                    "expected 'address machine [zone]', but found: "
                            + IgnoredLine.of(source, line, row, "").excerpt());
        } else {
            unparsedRows.add(new Row(line, row));
        }
    }

    /// Only explicit delimiters allow empty cells and spaces within a cell.
    private static List<String> plainCells(String row) {
        char delimiter = RowSplitter.delimiter(row);
        if (delimiter == ' ' && row.indexOf('"') >= 0)
            return RowSplitter.splitDelimited(row, delimiter).stream()
                    .filter(cell -> !cell.isEmpty())
                    .toList();
        if (delimiter == ' ' || delimiter == '\t') return RowSplitter.splitLoosely(row);
        List<String> cells = RowSplitter.splitDelimited(row, delimiter);
        while (!cells.isEmpty() && cells.getFirst().isEmpty()) cells.removeFirst();
        return cells.isEmpty() || RowSplitter.splitLoosely(cells.getFirst()).size() > 1
                ? RowSplitter.splitLoosely(row)
                : cells;
    }

    /// Accepts `[::1]:6379`, `10.0.0.1:6379@16379` and `10.0.0.1:`.
    private static String toPattern(String address) {
        String plain =
                address.split("@", 2)[0].replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
        return plain.endsWith(":") && !plain.endsWith("::")
                ? plain.substring(0, plain.length() - 1)
                : plain;
    }
}
