package hearsay.simulations.simulator.load.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

/// Encodes numbers as values: digits, padded with dots to the requested size.
final class ValueCodec {

    private ValueCodec() {}

    static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    static String text(byte[] ascii) {
        return new String(ascii, US_ASCII);
    }

    /// @param size the size in bytes; a longer number is not truncated
    static byte[] number(long value, int size) {
        var digits = ascii(Long.toString(value));
        if (digits.length >= size) return digits;
        var padded = Arrays.copyOf(digits, size);
        Arrays.fill(padded, digits.length, size, (byte) '.');
        return padded;
    }

    /// @throws NumberFormatException if the value does not start with a number
    static long number(byte[] text) {
        boolean negative = text.length > 0 && text[0] == '-';
        int position = negative ? 1 : 0;
        long value = 0;
        for (; position < text.length && text[position] != '.'; position++) {
            int digit = text[position] - '0';
            if (digit < 0 || digit > 9) throw invalidValue(text);
            value = 10 * value + digit;
        }
        if (position == (negative ? 1 : 0)) throw invalidValue(text);
        return negative ? -value : value;
    }

    private static NumberFormatException invalidValue(byte[] text) {
        return new NumberFormatException("not one of our values: " + text(text));
    }
}
