package hearsay.simulations.launcher.deployment.places;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Splits a row of a table into cells: CSV, Markdown, or columns separated by white space.
final class RowSplitter {

    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;|\"'`=]+");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private static final Pattern CODE_MARK = Pattern.compile("[`']");
    private static final CsvFactory CSV = new CsvFactory().enable(CsvParser.Feature.TRIM_SPACES);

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
        try (CsvParser parser = CSV.createParser(row.startsWith("|") ? row.substring(1) : row)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(delimiter));
            while (parser.nextToken() != null)
                if (parser.hasToken(JsonToken.VALUE_STRING))
                    cells.add(CODE_MARK.matcher(parser.getText()).replaceAll("").strip());
        } catch (IOException _) {
            // Its quotes are unbalanced, so the row has no cells that could be trusted.
            return List.of(row);
        }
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
