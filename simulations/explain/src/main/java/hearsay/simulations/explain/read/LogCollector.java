package hearsay.simulations.explain.read;

import hearsay.simulations.faults.text.InputException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/// Reads the files of an incident, one after the other. Its memory grows with the events, not with
/// the routine lines.
public final class LogCollector {

    /// The events fit in 200 MB.
    static final int MAX_EVENTS = 400_000;

    private static final long LINES_PER_REPORT = 2_000_000;

    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};

    private final List<String> files;
    private final LongPredicate isWanted;
    private final Consumer<String> progress;
    private final List<ProcessLog> processes = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final TimeoutFinder timeouts = new TimeoutFinder();
    private final UnknownLines unknownLines = new UnknownLines();
    private int eventCount;

    /// @param files the names of all files that will be read
    /// @param isWanted selects events by their timestamp. Those that identify a node are always
    ///   kept.
    public LogCollector(List<String> files, LongPredicate isWanted, Consumer<String> progress) {
        this.files = new ArrayList<>(files);
        this.isWanted = isWanted;
        this.progress = progress;
    }

    /// Reads a file to its end, and closes it.
    ///
    /// @throws InputException if it cannot be read, or has too many events
    public void read(String file, InputStream in) {
        try (var buffered = new BufferedInputStream(in)) {
            buffered.mark(ZIP_MAGIC.length);
            boolean isZip = Arrays.equals(buffered.readNBytes(ZIP_MAGIC.length), ZIP_MAGIC);
            buffered.reset();
            if (isZip) readArchive(file, new ZipInputStream(buffered, StandardCharsets.ISO_8859_1));
            else readText(file, buffered);
        } catch (IOException e) {
            throw new InputException(file, "cannot be read: " + e.getMessage());
        }
    }

    private void readArchive(String file, ZipInputStream archive) throws IOException {
        for (ZipEntry entry = archive.getNextEntry();
                entry != null;
                entry = archive.getNextEntry()) {
            if (entry.isDirectory() || entry.getName().matches("__MACOSX/.*|.*\\.(rdb|aof|html)"))
                continue;
            files.add(file + "/" + entry.getName());
            readText(
                    files.getLast(),
                    new FilterInputStream(archive) {
                        @Override
                        public void close() {}
                    });
        }
    }

    private void readText(String file, InputStream in) {
        var origin = new ProcessLog.Origin(LogNames.keyOf(file), LogNames.ofFile(file, files));
        var splitter = new FileSplitter(file, origin, isWanted, timeouts, unknownLines);
        long number = 0;
        try (in;
                var lines = new LineReader(in)) {
            Optional<List<ExportedLine>> export = ExportReader.read(file, lines);
            for (ExportedLine row : export.orElse(List.of())) {
                number = row.number();
                count(
                        splitter.read(
                                number,
                                row.text(),
                                Optional.of(row.source()).filter(source -> !source.isEmpty())),
                        file,
                        number);
            }
            for (String line = export.isPresent() ? null : lines.next();
                    line != null;
                    line = lines.next()) {
                count(splitter.read(++number, line), file, number);
                if (number % LINES_PER_REPORT == 0)
                    progress.accept("%s: %,d lines".formatted(Printable.of(file), number));
            }
            if (lines.cutLineCount() > 0)
                remarks.add(
                        "%s has lines that were cut after 4,096 characters: %s."
                                .formatted(Printable.of(file), lines.cutLineCount()));
        } catch (EOFException | ZipException _) {
            remarks.add(
                    "%s is a damaged gzip file; only its first %s lines were read."
                            .formatted(Printable.of(file), number));
        } catch (IOException e) {
            throw new InputException(file, "cannot be read: " + e.getMessage());
        }
        if (splitter.processes().isEmpty() && !splitter.hasSettings())
            remarks.add(
                    Printable.of(file)
                            + (number == 0 ? " is empty." : " has no line of a server's log."));
        processes.addAll(splitter.processes());
    }

    private void count(int added, String file, long number) {
        eventCount += added;
        if (eventCount > MAX_EVENTS) throw tooManyEvents(file, number);
    }

    private static InputException tooManyEvents(String file, long number) {
        return new InputException(
                file,
                "at line %s, the logs have more than %,d events that are not routine. Choose a period with --since and --until."
                        .formatted(number, MAX_EVENTS));
    }

    public Logs finish() {
        processes.forEach(ProcessLog::finish);
        List<ProcessLog> distinct = DuplicateLogs.remove(processes, remarks::add);
        distinct.forEach(MixedLines::check);
        return new Logs(
                ProcessJoiner.join(distinct),
                timeouts.timeouts(),
                unknownLines,
                List.copyOf(remarks));
    }
}
