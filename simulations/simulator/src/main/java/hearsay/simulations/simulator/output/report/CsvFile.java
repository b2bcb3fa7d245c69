package hearsay.simulations.simulator.output.report;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Writes a CSV file in which no cell is a formula.
final class CsvFile implements Closeable {

    /// A spreadsheet evaluates text that starts like this, unless an apostrophe comes first.
    private static final Pattern FORMULA = Pattern.compile("(?!-[0-9.]+$)\\s*[-+=@]");

    private final CsvGenerator out;

    CsvFile(Path file) throws IOException {
        out = new CsvFactory().createGenerator(Files.newBufferedWriter(file));
        out.enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING);
    }

    void writeRow(List<String> cells) throws IOException {
        out.writeStartArray();
        for (String cell : cells) {
            // In many locales, a spreadsheet also starts a new cell at these characters.
            out.configure(
                    CsvGenerator.Feature.ALWAYS_QUOTE_STRINGS,
                    cell.contains(";") || cell.contains("\t"));
            out.writeString(FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell);
        }
        out.writeEndArray();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
