package hearsay.simulations.console;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Chooses the widths at which a table fits a screen with few lines. It narrows one column by one
/// character at a time, and wraps only that column's cells again.
final class ColumnWidths {

    private ColumnWidths() {}

    /// @param gap the number of characters between two columns
    static int[] of(List<List<String>> rows, int maxWidth, int gap) {
        int count = rows.stream().mapToInt(List::size).max().orElse(0);
        List<List<String>> cells =
                IntStream.range(0, count).mapToObj(index -> cellsOf(rows, index)).toList();
        int[] natural = cells.stream().mapToInt(ColumnWidths::longestOf).toArray();
        int excess = IntStream.of(natural).sum() + gap * Math.max(0, count - 1) - maxWidth;
        if (excess <= 0) return natural;

        // The first column names the rows, so it stays whole.
        List<Column> columns = cells.stream().skip(1).map(Column::new).toList();
        for (int step = 0; step < excess; step++) if (!narrowOne(columns)) break;
        return IntStream.concat(
                        IntStream.of(natural).limit(1),
                        columns.stream().mapToInt(column -> column.width))
                .toArray();
    }

    /// Takes one character from the column in which that adds the fewest lines, and among those
    /// from the widest.
    private static boolean narrowOne(List<Column> columns) {
        var best =
                columns.stream()
                        .filter(column -> column.width > column.longestWord)
                        .min(
                                Comparator.<Column>comparingInt(
                                                column -> heightIfNarrowed(columns, column))
                                        .thenComparingInt(column -> -column.width));
        best.ifPresent(Column::narrow);
        return best.isPresent();
    }

    private static int heightIfNarrowed(List<Column> columns, Column narrowed) {
        int[] heights = narrowed.heightsIfNarrowed.clone();
        for (Column other : columns) {
            if (other.equals(narrowed)) continue;
            for (int row = 0; row < heights.length; row++)
                heights[row] = Math.max(heights[row], other.heights[row]);
        }
        return IntStream.of(heights).sum();
    }

    private static List<String> cellsOf(List<List<String>> rows, int index) {
        return rows.stream().map(row -> index < row.size() ? row.get(index) : "").toList();
    }

    private static int longestOf(List<String> texts) {
        return texts.stream().mapToInt(String::length).max().orElse(0);
    }

    /// A column with the number of lines of each cell, at its width and at the next smaller one.
    private static final class Column {

        private final List<String> cells;
        private final int longestWord;
        private int width;
        private int[] heights;
        private int[] heightsIfNarrowed;

        Column(List<String> cells) {
            this.cells = cells;
            longestWord =
                    longestOf(
                            cells.stream()
                                    .flatMap(cell -> Terminal.wordsOf(cell).stream())
                                    .map(String::strip)
                                    .toList());
            width = longestOf(cells);
            heights = heightsAt(cells, width);
            heightsIfNarrowed = heightsAt(cells, width - 1);
        }

        void narrow() {
            width--;
            heights = heightsIfNarrowed;
            heightsIfNarrowed = heightsAt(cells, width - 1);
        }

        private static int[] heightsAt(List<String> cells, int width) {
            return cells.stream()
                    .mapToInt(cell -> Terminal.breakLine(cell, width, "").size())
                    .toArray();
        }
    }
}
