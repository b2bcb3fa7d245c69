package hearsay.simulations.faults.text;

/// Replaces the characters that wikis, mail programs and word processors substitute for ASCII:
/// non-breaking and invisible spaces, dashes, curly quotes and full-width forms.
public final class Typography {

    private static final String DOUBLE_QUOTES = "“”„‟«»";
    private static final String SINGLE_QUOTES = "‘’‚‛";
    private static final int FULL_WIDTH_OFFSET = 0xFF01 - '!';

    private Typography() {}

    public static String toAscii(String text) {
        var result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) result.append(c);
            else if (DOUBLE_QUOTES.indexOf(c) >= 0) result.append('"');
            else if (SINGLE_QUOTES.indexOf(c) >= 0) result.append('\'');
            else if (c == '…') result.append("...");
            else if (c >= 0xFF01 && c <= 0xFF5E) result.append((char) (c - FULL_WIDTH_OFFSET));
            else appendSpaceOrDash(c, result);
        }
        return result.toString();
    }

    /// Replaces typographic quotes, spaces and dashes in HOCON text. Comments and the contents of
    /// quoted strings are left unchanged.
    static String toAsciiOutsideQuotes(String text) {
        var result = new StringBuilder(text.length());
        int position = 0;
        while (position < text.length()) {
            int end = endOfLiteral(text, position);
            if (end > position) {
                result.append(text, position, end);
                position = end;
                continue;
            }
            int closingIndex = findClosingCurlyQuote(text, position);
            if (closingIndex < 0) {
                appendSpaceOrDash(text.charAt(position++), result);
            } else {
                result.append('"').append(text, position + 1, closingIndex).append('"');
                position = closingIndex + 1;
            }
        }
        return result.toString();
    }

    /// Returns the index after the comment or quoted string that starts at `start`, or `start` if
    /// none starts there.
    public static int endOfLiteral(String text, int start) {
        if (text.startsWith("\"\"\"", start)) return indexAfter(text, "\"\"\"", start + 3);
        if (text.startsWith("#", start) || text.startsWith("//", start))
            return indexAfter(text, "\n", start);
        if (text.charAt(start) != '"') return start;
        for (int i = start + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\n') return i + 1;
            if (c == '\\') i++;
        }
        return text.length();
    }

    private static int indexAfter(String text, String end, int from) {
        int index = text.indexOf(end, from);
        return index < 0 ? text.length() : index + end.length();
    }

    private static int findClosingCurlyQuote(String text, int start) {
        if (DOUBLE_QUOTES.indexOf(text.charAt(start)) < 0) return -1;
        for (int i = start + 1; i < text.length() && text.charAt(i) != '\n'; i++)
            if (DOUBLE_QUOTES.indexOf(text.charAt(i)) >= 0) return i;
        return -1;
    }

    private static void appendSpaceOrDash(char c, StringBuilder result) {
        switch (Character.getType(c)) {
            case Character.SPACE_SEPARATOR -> result.append(' ');
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> result.append('\n');
            case Character.DASH_PUNCTUATION -> result.append('-');
            case Character.FORMAT -> {} // zero-width characters and soft hyphens
            default -> result.append(c == '−' ? '-' : c);
        }
    }
}
