package hearsay.node.resp;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a line into words as a person types them: spaces separate words, quotes group them, and
/// escapes such as `\n` and `\xHH` work inside double quotes.
///
/// The same rules apply to inline commands and configuration files.
public final class InlineArgs {

    private final byte[] bytes;
    private final List<int[]> ranges;

    private InlineArgs(byte[] bytes, List<int[]> ranges) {
        this.bytes = bytes;
        this.ranges = ranges;
    }

    /// Splits the bytes between two offsets. Returns null if a quote is not closed, or is not
    /// followed by a space.
    public static @Nullable InlineArgs split(byte[] line, int from, int to) {
        return split(line, from, to, false);
    }

    /// @param joinsTextToQuotes true if a word may go on after a closing quote
    public static @Nullable InlineArgs split(
            byte[] line, int from, int to, boolean joinsTextToQuotes) {
        var out = ByteBuffer.allocate(to - from);
        var ranges = new ArrayList<int[]>();
        int i = from;
        while (true) {
            while (i < to && isSpace(line[i])) i++;
            if (i >= to) return new InlineArgs(Arrays.copyOf(out.array(), out.position()), ranges);
            int start = out.position();
            i = word(line, i, to, joinsTextToQuotes, out);
            if (i < 0) return null;
            ranges.add(new int[] {start, out.position() - start});
        }
    }

    public int count() {
        return ranges.size();
    }

    byte[] bytes() {
        return bytes;
    }

    int offset(int index) {
        return ranges.get(index)[0];
    }

    int length(int index) {
        return ranges.get(index)[1];
    }

    public byte[] word(int index) {
        return Arrays.copyOfRange(bytes, offset(index), offset(index) + length(index));
    }

    private static int word(
            byte[] line, int from, int to, boolean joinsTextToQuotes, ByteBuffer out) {
        int i = from;
        while (i < to && !isSpace(line[i])) {
            boolean isQuoted = line[i] == '"' || line[i] == '\'';
            switch (line[i]) {
                case '"' -> i = readDoubleQuoted(line, i + 1, to, out);
                case '\'' -> i = readSingleQuoted(line, i + 1, to, out);
                default -> out.put(line[i++]);
            }
            if (i < 0) return -1;
            if (isQuoted && !joinsTextToQuotes && i < to && !isSpace(line[i])) return -1;
        }
        return i;
    }

    private static int readDoubleQuoted(byte[] line, int from, int to, ByteBuffer out) {
        for (int i = from; i < to; i++) {
            byte c = line[i];
            if (c == '"') return i + 1;
            if (c != '\\' || i + 1 >= to) {
                out.put(c);
            } else if (line[i + 1] == 'x'
                    && i + 3 < to
                    && hexDigit(line[i + 2]) >= 0
                    && hexDigit(line[i + 3]) >= 0) {
                out.put((byte) (hexDigit(line[i + 2]) << 4 | hexDigit(line[i + 3])));
                i += 3;
            } else {
                out.put((byte) unescape(line[++i]));
            }
        }
        return -1;
    }

    private static int readSingleQuoted(byte[] line, int from, int to, ByteBuffer out) {
        for (int i = from; i < to; i++) {
            if (line[i] == '\'') return i + 1;
            if (line[i] == '\\' && i + 1 < to && line[i + 1] == '\'') i++;
            out.put(line[i]);
        }
        return -1;
    }

    private static int unescape(byte c) {
        return switch (c) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> c;
        };
    }

    private static int hexDigit(byte c) {
        return Character.digit(c, 16);
    }

    private static boolean isSpace(byte c) {
        return c == ' ' || (c >= 9 && c <= 13) || c == 0;
    }
}
