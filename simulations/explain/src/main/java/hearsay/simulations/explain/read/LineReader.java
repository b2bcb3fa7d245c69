package hearsay.simulations.explain.read;

import hearsay.simulations.faults.text.TextFileReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// Reads the lines of a file of any size in constant memory. The file may be compressed with gzip,
/// and have any line ends. Colours, zeros and bytes that are not UTF-8 are removed.
final class LineReader implements Closeable {

    /// The rest of a longer line is skipped. A server's own lines have at most 1,024 characters.
    private static final int MAX_LINE_LENGTH = 4096;

    private static final int BUFFER_SIZE = 64 * 1024;
    private static final char ESCAPE = 0x1b;
    private static final Pattern INVISIBLE =
            Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\x00\\uFFFD]");

    private static final Map<String, String> OTHER_COMPRESSION =
            Map.of(
                    "(\u00b5/\u00fd",
                    "zstd",
                    "\u00fd7zX",
                    "xz",
                    "BZh",
                    "bzip2",
                    "7z\u00bc\u00af",
                    "7-Zip");

    private final PushbackReader reader;
    private final char[] buffer = new char[BUFFER_SIZE];
    private int start;
    private int end;
    private boolean isAfterCarriageReturn;
    private long cutLineCount;

    LineReader(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file, BUFFER_SIZE);
        byte[] head = peek(in);
        if (head.length > 1 && head[0] == 0x1f && head[1] == (byte) 0x8b) {
            in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_SIZE), BUFFER_SIZE);
            head = peek(in);
        }
        for (var format : OTHER_COMPRESSION.entrySet())
            if (new String(head, StandardCharsets.ISO_8859_1).startsWith(format.getKey()))
                throw new IOException(
                        "it is compressed with %s. Unpack it first; gzip and zip need not be."
                                .formatted(format.getValue()));
        reader = new PushbackReader(new InputStreamReader(in, StandardCharsets.UTF_8), BUFFER_SIZE);
    }

    /// Returns the start of the text, without consuming it. Call it before [#next].
    String peekText() throws IOException {
        int length = 0;
        try {
            while (length < BUFFER_SIZE) {
                int count = reader.read(buffer, length, BUFFER_SIZE - length);
                if (count < 0) break;
                length += count;
            }
        } catch (EOFException | ZipException _) {
            // Reading the lines meets the damage again, and reports it.
        }
        end = length;
        return new String(buffer, 0, length);
    }

    /// Returns the text for another parser, in place of [#next].
    Reader text() throws IOException {
        reader.unread(buffer, 0, end);
        return reader;
    }

    long cutLineCount() {
        return cutLineCount;
    }

    static String clean(String line) {
        return TextFileReader.withPlainSpaces(INVISIBLE.matcher(line).replaceAll(""));
    }

    private static byte[] peek(InputStream in) throws IOException {
        in.mark(4);
        byte[] head = in.readNBytes(4);
        in.reset();
        return head;
    }

    /// Returns the next line; null at the end.
    @Nullable String next() throws IOException {
        String line = null;
        boolean isPlain = true;
        while (start < end || fill()) {
            // Rotation with `copytruncate` can leave a hole of zeros.
            if (line == null) while (start < end && buffer[start] == 0) start++;
            if (start == end) continue;
            boolean endsEarlierLine = isAfterCarriageReturn && buffer[start] == '\n';
            isAfterCarriageReturn = false;
            if (endsEarlierLine) {
                start++;
                continue;
            }
            int stop = start;
            for (; stop < end; stop++) {
                char c = buffer[stop];
                if (c >= ' ' && c <= '~') continue;
                if (c == '\n' || c == '\r') break;
                isPlain &= c != ESCAPE && c != 0 && c <= '~';
            }
            int room = MAX_LINE_LENGTH - (line == null ? 0 : line.length());
            var part = new String(buffer, start, Math.min(stop - start, room));
            line = line == null ? part : line + part;
            start = Math.min(stop + 1, end);
            if (stop == end) continue;
            isAfterCarriageReturn = buffer[stop] == '\r';
            break;
        }
        if (line != null && line.length() == MAX_LINE_LENGTH) cutLineCount++;
        return line == null || isPlain ? line : clean(line);
    }

    private boolean fill() throws IOException {
        start = 0;
        end = Math.max(0, reader.read(buffer));
        return end > 0;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
