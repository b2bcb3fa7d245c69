package hearsay.simulations.launcher.deployment.places;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Splits a row of a table into cells: CSV, Markdown, or columns separated by white space.
final class RowSplitter {

    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;|\"'`=]+");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private RowSplitter() {}

    /// Returns the character that separates the cells, or a space.
    static char delimiter(String row) {
        for (char candidate : "|;,\t".toCharArray())
            if (row.indexOf(candidate) >= 0) return candidate;
        return ' ';
    }

    /// Splits at the delimiter, except inside quotes. Keeps empty cells, apart from those at the
    /// end.
    static List<String> splitDelimited(String row, char delimiter) {
        List<String> cells = new ArrayList<>();
        var cell = new StringBuilder();
        boolean isQuoted = false;
        for (int i = row.startsWith("|") ? 1 : 0; i < row.length(); i++) {
            char c = row.charAt(i);
            if (c == '"') {
                isQuoted = !isQuoted;
            } else if (c == delimiter && !isQuoted) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else if (c != '`' && c != '\'') {
                cell.append(c);
            }
        }
        cells.add(cell.toString().strip());
        while (!cells.isEmpty() && cells.getLast().isEmpty()) cells.removeLast();
        return cells;
    }

    /// Splits at any separator, and drops empty cells and arrows.
    static List<String> splitLoosely(String row) {
        return SEPARATORS.splitAsStream(row).filter(cell -> !cell.matches("|-?>|:")).toList();
    }

    static List<String> words(String row) {
        return WORD.matcher(row).results().map(MatchResult::group).toList();
    }

    static List<Integer> wordOffsets(String row) {
        return WORD.matcher(row).results().map(MatchResult::start).toList();
    }

    /// Cuts the row at the offsets of its headings. Empty if the row is not aligned with them.
    static Optional<List<String>> splitAligned(String row, List<Integer> offsets) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < offsets.size(); i++) {
            int start = Math.min(offsets.get(i), row.length());
            int end =
                    Math.min(
                            i + 1 < offsets.size() ? offsets.get(i + 1) : row.length(),
                            row.length());
            String cell = row.substring(start, end);
            boolean cutsWord = start > 0 && start < row.length() && row.charAt(start - 1) != ' ';
            if (cutsWord || (cell.startsWith(" ") && !cell.isBlank())) return Optional.empty();
            cells.add(cell.strip());
        }
        return Optional.of(cells);
    }
}
