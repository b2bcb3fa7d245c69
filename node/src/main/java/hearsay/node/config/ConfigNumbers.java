package hearsay.node.config;

import java.util.OptionalLong;

/// Parses configuration numbers as Redis does. Redis has four ways to parse them, each with its own
/// syntax.
public final class ConfigNumbers {

    private ConfigNumbers() {}

    /// Parses a plain integer strictly: an optional minus sign and digits, with no leading zeros
    /// and no surrounding characters.
    static OptionalLong parseStrict(String text) {
        if (text.equals("0")) return OptionalLong.of(0);
        int first = text.startsWith("-") ? 1 : 0;
        if (text.length() == first || text.length() > 20 || text.charAt(first) == '0')
            return OptionalLong.empty();
        if (endOfDigits(text, first) != text.length()) return OptionalLong.empty();
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }

    /// Parses a memory size: digits and a case-insensitive unit, with `k m g` as powers of 1000 and
    /// `kb mb gb` as powers of 1024. As in Redis, the result is an unsigned 64-bit number that
    /// wraps on overflow, and missing digits mean zero.
    public static OptionalLong parseMemory(String text) {
        int end = endOfDigits(text, 0);
        if (end > 127) return OptionalLong.empty();
        long unit =
                switch (ConfigTokenizer.toLowerCase(text.substring(end))) {
                    case "", "b" -> 1L;
                    case "k" -> 1_000L;
                    case "kb" -> 1L << 10;
                    case "m" -> 1_000_000L;
                    case "mb" -> 1L << 20;
                    case "g" -> 1_000_000_000L;
                    case "gb" -> 1L << 30;
                    default -> 0L;
                };
        if (unit == 0) return OptionalLong.empty();
        return OptionalLong.of(parseUnsignedSaturating(text.substring(0, end)) * unit);
    }

    /// Parses like C's `strtoll`: leading whitespace and a sign are allowed, trailing characters
    /// are not, empty input is zero, and overflow saturates.
    static OptionalLong parseLenient(String text, int radix) {
        int pos = 0;
        while (pos < text.length()
                && (text.charAt(pos) == ' ' || (text.charAt(pos) >= 9 && text.charAt(pos) <= 13)))
            pos++;
        boolean negative = pos < text.length() && text.charAt(pos) == '-';
        if (negative || (pos < text.length() && text.charAt(pos) == '+')) pos++;
        if (pos == text.length()) return text.isEmpty() ? OptionalLong.of(0) : OptionalLong.empty();
        for (int i = pos; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c >= '0' + radix) return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(
                    Long.parseLong((negative ? "-" : "") + text.substring(pos), radix));
        } catch (NumberFormatException _) {
            return OptionalLong.of(negative ? Long.MIN_VALUE : Long.MAX_VALUE);
        }
    }

    private static long parseUnsignedSaturating(String digits) {
        if (digits.isEmpty()) return 0;
        try {
            return Long.parseUnsignedLong(digits);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    private static int endOfDigits(String text, int from) {
        int pos = from;
        while (pos < text.length() && text.charAt(pos) >= '0' && text.charAt(pos) <= '9') pos++;
        return pos;
    }
}
