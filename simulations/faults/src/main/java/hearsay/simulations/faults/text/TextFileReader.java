package hearsay.simulations.faults.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Reads a text file in UTF-8, with or without a byte-order mark, and with any line ends. The
/// methods throw [InputException] if the input cannot be read.
public final class TextFileReader {

    public static final int MAX_MEGABYTES = 16;

    private static final int MAX_BYTES = MAX_MEGABYTES << 20;
    private static final Pattern WIDE_SPACE = Pattern.compile("[\\p{Zs}&&[^ ]]");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    private TextFileReader() {}

    /// Reads a file in which every character matters, such as a scenario.
    public static String read(Path file) {
        return decode(readBytes(file), file.toString());
    }

    public static String decode(byte[] bytes, String source) {
        requireNoZeros(bytes, source);
        var input = ByteBuffer.wrap(bytes);
        try {
            return normalizeLineEndings(UTF_8.newDecoder().decode(input).toString());
        } catch (CharacterCodingException _) {
            String before = new String(bytes, 0, input.position(), UTF_8) + ".";
            throw new InputException(
                    source,
                    (int) before.lines().count(),
                    "the byte 0x%02X is not valid UTF-8; save the file as UTF-8"
                            .formatted(bytes[input.position()]));
        }
    }

    /// Reads pasted command output, in which only the ASCII characters matter.
    public static String readPasted(Path file) {
        return decodePasted(readBytes(file), file.toString());
    }

    public static String readPasted(InputStream in, String source) {
        return decodePasted(readBytes(in, source), source);
    }

    public static String decodePasted(byte[] bytes, String source) {
        requireNoZeros(bytes, source);
        return withPlainSpaces(normalizeLineEndings(new String(bytes, UTF_8)));
    }

    /// Replaces the non-breaking spaces, and drops the invisible ones, that a copy from a page has.
    public static String withPlainSpaces(String text) {
        return INVISIBLE.matcher(WIDE_SPACE.matcher(text).replaceAll(" ")).replaceAll("");
    }

    private static void requireNoZeros(byte[] bytes, String source) {
        for (byte each : bytes)
            if (each == 0)
                throw new InputException(
                        source, "has zero bytes, as UTF-16 does; save the file as UTF-8");
    }

    public static byte[] readBytes(Path file) {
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
}
