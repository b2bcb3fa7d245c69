package hearsay.simulations.faults.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/// Reads a text file as editors and shells save it: UTF-8, UTF-16 or UTF-32, with or without a
/// byte-order mark, with any line endings. The methods throw [InputException] if the input cannot
/// be read.
public final class TextFileReader {

    public static final int MAX_MEGABYTES = 16;

    private static final int MAX_BYTES = MAX_MEGABYTES << 20;
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private TextFileReader() {}

    /// Reads a scenario or claim file. Quoted strings are kept as they are. A legacy code page is
    /// rejected, because guessing it wrongly would change keys and values.
    public static String readHocon(Path file) {
        return decodeHocon(readBytes(file), file.toString());
    }

    public static String decodeHocon(byte[] bytes, String source) {
        var decoded = DecodeResult.of(bytes);
        if (!decoded.isComplete()) throw decoded.toException(bytes, source);
        return Typography.toAsciiOutsideQuotes(normalizeLineEndings(decoded.text()));
    }

    /// Reads pasted command output or a table. Only the ASCII characters in such text matter, so
    /// input that is not valid Unicode is decoded as Windows-1252.
    public static String readPasted(Path file) {
        return decodePasted(readBytes(file));
    }

    public static String readPasted(InputStream in, String source) {
        return decodePasted(readBytes(in, source));
    }

    public static String decodePasted(byte[] bytes) {
        var decoded = DecodeResult.of(bytes);
        String text = decoded.isComplete() ? decoded.text() : new String(bytes, WINDOWS_1252);
        // NULs remain where UTF-16 was appended to a file in another encoding.
        return Typography.toAscii(normalizeLineEndings(text.replace("\0", "")));
    }

    /// Returns the encoding of a text that starts with these bytes, of which four suffice.
    public static Charset detectCharset(byte[] start) {
        return DecodeResult.detectCharset(start);
    }

    private static byte[] readBytes(Path file) {
        try (InputStream in = open(file)) {
            return readBytes(in, file.toString());
        } catch (IOException e) {
            throw new InputException(file.toString(), "cannot be read: " + e.getMessage());
        }
    }

    /// Opens a file that may be too large to read at once.
    public static InputStream open(Path file) {
        String source = file.toString();
        if (Files.isDirectory(file)) throw new InputException(source, "is a directory, not a file");
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException _) {
            throw new InputException(source, "there is no such file");
        } catch (AccessDeniedException _) {
            throw new InputException(source, "is not readable by this user");
        } catch (IOException e) {
            throw new InputException(source, "cannot be read: " + e.getMessage());
        }
    }

    private static byte[] readBytes(InputStream in, String source) {
        try {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length <= MAX_BYTES) return bytes;
            throw new InputException(
                    source,
                    "is larger than the limit of %s MB; check that it is the right file"
                            .formatted(MAX_MEGABYTES));
        } catch (IOException e) {
            throw new InputException(source, "cannot be read: " + e.getMessage());
        }
    }

    private static String normalizeLineEndings(String text) {
        String withoutBom = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return withoutBom.replace("\r\n", "\n").replace('\r', '\n');
    }

    /// @param text the characters before the first malformed byte
    /// @param position the index of that byte
    private record DecodeResult(Charset charset, String text, int position, boolean isComplete) {

        static DecodeResult of(byte[] bytes) {
            Charset charset = detectCharset(bytes);
            var in = ByteBuffer.wrap(bytes);
            var out = CharBuffer.allocate(bytes.length + 1);
            boolean isError = charset.newDecoder().decode(in, out, true).isError();
            return new DecodeResult(charset, out.flip().toString(), in.position(), !isError);
        }

        /// Text contains no NUL characters, so zero bytes among the first four reveal the code unit
        /// width and the byte order.
        private static Charset detectCharset(byte[] bytes) {
            int firstPair = byteAt(bytes, 0) << 8 | byteAt(bytes, 1);
            int secondPair = byteAt(bytes, 2) << 8 | byteAt(bytes, 3);
            if (bytes.length >= 4 && firstPair == 0) return Charset.forName("UTF-32BE");
            if (bytes.length >= 4 && secondPair == 0) return Charset.forName("UTF-32LE");
            if (bytes.length < 2) return StandardCharsets.UTF_8;
            if (firstPair == 0xFEFF || byteAt(bytes, 0) == 0) return StandardCharsets.UTF_16BE;
            if (firstPair == 0xFFFE || byteAt(bytes, 1) == 0) return StandardCharsets.UTF_16LE;
            return StandardCharsets.UTF_8;
        }

        private static int byteAt(byte[] bytes, int index) {
            return index < bytes.length ? bytes[index] & 0xFF : 1;
        }

        InputException toException(byte[] bytes, String source) {
            String before = normalizeLineEndings(text);
            int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
            return new InputException(
                    source,
                    line,
                    String.format(
                            Locale.ROOT,
                            "the byte 0x%02X after '%s' is not valid %s; save the file as UTF-8 (iconv -f"
                                    + " WINDOWS-1252 -t UTF-8 converts a Western one)",
                            bytes[position],
                            before.substring(before.lastIndexOf('\n') + 1).strip(),
                            charset.name()));
        }
    }
}
