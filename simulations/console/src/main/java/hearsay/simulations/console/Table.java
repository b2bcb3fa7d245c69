package hearsay.simulations.console;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A text table whose columns are as wide as their widest cell.
public final class Table {

    private static final String COLUMN_SEPARATOR = "  ";

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    public void addRow(String... cells) {
        rows.add(List.of(cells));
    }

    /// Formats one row per line, without trailing spaces.
    @Override
    public String toString() {
        return format(Integer.MAX_VALUE);
    }

    /// Formats the table within a width, as far as wrapping its cells can achieve that.
    public String format(int maxWidth) {
        int[] widths = ColumnWidths.of(rows, maxWidth, COLUMN_SEPARATOR.length());
        return rows.stream()
                .flatMap(row -> linesOf(row, widths).stream())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static List<String> linesOf(List<String> row, int[] widths) {
        List<StringBuilder> lines = new ArrayList<>(List.of(new StringBuilder()));
        int start = 0;
        for (int column = 0; column < row.size(); column++) {
            List<String> parts = Terminal.breakLine(row.get(column), widths[column], "");
            for (int i = 0; i < parts.size(); i++) {
                if (i == lines.size()) lines.add(new StringBuilder());
                StringBuilder line = lines.get(i);
                line.append(" ".repeat(Math.max(0, start - line.length()))).append(parts.get(i));
            }
            start += widths[column] + COLUMN_SEPARATOR.length();
        }
        return lines.stream().map(line -> line.toString().stripTrailing()).toList();
    }

    /// Returns an object for each row, whose keys are the headings; an empty heading becomes
    /// `name`. A cell that is a decimal number becomes a JSON number.
    public List<JsonObject> toJson() {
        List<JsonObject> objects = new ArrayList<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            var object = new JsonObject();
            for (int column = 0; column < row.size(); column++) {
                String heading = rows.getFirst().get(column);
                String cell = row.get(column);
                boolean isNumber = cell.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
                object.put(
                        heading.isEmpty() ? "name" : heading,
                        isNumber ? new JsonObject.Raw(cell) : cell);
            }
            objects.add(object);
        }
        return objects;
    }

    /// Formats the table as Markdown.
    public String toMarkdown() {
        var text = new StringBuilder();
        for (int i = 0; i < rows.size(); i++) {
            text.append("| ").append(String.join(" | ", rows.get(i))).append(" |\n");
            if (i == 0) text.append("|---".repeat(rows.getFirst().size())).append("|\n");
        }
        return text.toString();
    }
}
