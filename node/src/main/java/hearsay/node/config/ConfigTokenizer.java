package hearsay.node.config;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a line of redis.conf into words, and quotes words so that they can be read back.
///
/// Words are byte strings: a `String` whose characters are bytes (ISO 8859-1), so that `"\xff"` is
/// one byte, as in Redis.
public final class ConfigTokenizer {

    private ConfigTokenizer() {}

    /// Splits a line into words. Returns null if a quote is unclosed or a closing quote is directly
    /// followed by a character other than whitespace.
    ///
    /// Whitespace separates words. Within double quotes, `\n \r \t \b \a \xHH` are escapes and a
    /// backslash makes any other character literal. Within single quotes only `\'` is special. `""`
    /// is an empty word.
    public static @Nullable List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        int pos = 0;
        while (true) {
            while (pos < line.length() && isBlank(line.charAt(pos))) pos++;
            if (pos == line.length()) return words;
            word.setLength(0);
            while (pos < line.length() && !isSeparator(line.charAt(pos))) {
                char c = line.charAt(pos++);
                if (c != '"' && c != '\'') {
                    word.append(c);
                    continue;
                }
                pos =
                        c == '"'
                                ? readDoubleQuoted(line, pos, word)
                                : readSingleQuoted(line, pos, word);
                if (pos < 0 || (pos < line.length() && !isBlank(line.charAt(pos)))) return null;
                break;
            }
            words.add(word.toString());
        }
    }

    /// Splits a line of text as redis-cli does in a UTF-8 terminal. Returns null like [#split].
    public static @Nullable List<byte[]> splitText(String text) {
        List<String> words = split(ByteStrings.of(text));
        return words == null ? null : words.stream().map(ByteStrings::toBytes).toList();
    }

    /// Returns the value in double quotes, escaped so that [#split] restores the same bytes.
    public static String quote(String value) {
        StringBuilder quoted = new StringBuilder(value.length() + 2).append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '\\', '"' -> quoted.append('\\').append(c);
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case '\b' -> quoted.append("\\b");
                case 7 -> quoted.append("\\a");
                default -> {
                    if (c >= ' ' && c < 127) quoted.append(c);
                    else quoted.append("\\x").append(hexDigit(c >> 4)).append(hexDigit(c));
                }
            }
        }
        return quoted.append('"').toString();
    }

    /// Strips leading and trailing spaces, tabs and line breaks.
    static String trim(String line) {
        int start = 0;
        int end = line.length();
        while (start < end && isSeparator(line.charAt(start))) start++;
        while (end > start && isSeparator(line.charAt(end - 1))) end--;
        return line.substring(start, end);
    }

    static String toLowerCase(String word) {
        StringBuilder lower = null;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c < 'A' || c > 'Z') continue;
            if (lower == null) lower = new StringBuilder(word);
            lower.setCharAt(i, (char) (c + 32));
        }
        return lower == null ? word : lower.toString();
    }

    /// Splits at each separator, keeping empty parts. Empty text gives an empty list.
    static List<String> splitOn(String text, char separator) {
        List<String> parts = new ArrayList<>();
        if (text.isEmpty()) return parts;
        int start = 0;
        for (int end = text.indexOf(separator); end >= 0; end = text.indexOf(separator, start)) {
            parts.add(text.substring(start, end));
            start = end + 1;
        }
        parts.add(text.substring(start));
        return parts;
    }

    private static int readDoubleQuoted(String line, int from, StringBuilder word) {
        int pos = from;
        while (pos < line.length()) {
            char c = line.charAt(pos++);
            if (c == '"') return pos;
            if (c != '\\' || pos == line.length()) {
                word.append(c);
                continue;
            }
            char escaped = line.charAt(pos++);
            if (escaped == 'x' && isHex(line, pos) && isHex(line, pos + 1)) {
                word.append((char) Integer.parseInt(line, pos, pos + 2, 16));
                pos += 2;
                continue;
            }
            word.append(
                    switch (escaped) {
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        case 't' -> '\t';
                        case 'b' -> '\b';
                        case 'a' -> (char) 7;
                        default -> escaped;
                    });
        }
        return -1;
    }

    private static int readSingleQuoted(String line, int from, StringBuilder word) {
        int pos = from;
        while (pos < line.length()) {
            char c = line.charAt(pos++);
            if (c == '\'') return pos;
            if (c == '\\' && pos < line.length() && line.charAt(pos) == '\'') {
                c = '\'';
                pos++;
            }
            word.append(c);
        }
        return -1;
    }

    private static boolean isSeparator(char c) {
        return c == ' ' || c == '\n' || c == '\r' || c == '\t';
    }

    private static boolean isBlank(char c) {
        return c == ' ' || (c >= 9 && c <= 13);
    }

    private static boolean isHex(String line, int pos) {
        return pos < line.length()
                && line.charAt(pos) < 128
                && Character.digit(line.charAt(pos), 16) >= 0;
    }

    private static char hexDigit(int digit) {
        return Character.forDigit(digit & 15, 16);
    }
}
