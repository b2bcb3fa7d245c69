package hearsay.simulations.faults.text;

import java.util.HexFormat;

/// Makes text from a file or a server safe to print. Control characters could move the cursor of a
/// terminal, erase or recolour a verdict, or set the clipboard.
public final class ControlCharacters {

    private ControlCharacters() {}

    /// Escapes all control characters except tabs and line ends, and those that reorder a line. The
    /// escapes are those of JSON, so a JSON text keeps its meaning.
    public static String escape(String text) {
        int first = 0;
        while (first < text.length() && !needsEscape(text, first)) first++;
        if (first == text.length()) return text;

        var escaped = new StringBuilder().append(text, 0, first);
        for (int i = first; i < text.length(); i++) {
            if (needsEscape(text, i))
                escaped.append("\\u").append(HexFormat.of().toHexDigits(text.charAt(i)));
            else escaped.append(text.charAt(i));
        }
        return escaped.toString();
    }

    private static boolean needsEscape(String text, int i) {
        char c = text.charAt(i);
        if (c == '\n' || c == '\t' || text.startsWith("\r\n", i)) return false;
        boolean setsDirection = (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
        return Character.isISOControl(c) || setsDirection;
    }
}
