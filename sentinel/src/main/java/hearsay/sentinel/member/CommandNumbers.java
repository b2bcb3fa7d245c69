package hearsay.sentinel.member;

import org.jspecify.annotations.Nullable;

/// Parses integers in commands as Redis does: no sign except `-`, no leading zeros, no spaces.
final class CommandNumbers {

    private CommandNumbers() {}

    /// Returns the number, or null if the text is invalid or out of range.
    static @Nullable Long parse(String text) {
        if (!text.matches("0|-?[1-9][0-9]{0,18}")) return null;
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException _) {
            return null;
        }
    }

    static @Nullable Long parsePositive(String text) {
        Long value = parse(text);
        return value == null || value <= 0 ? null : value;
    }
}
