package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Collects slots. The cost of a range does not depend on its size.
final class SlotRanges {

    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    private final BitSet slots = new BitSet();

    /// Whether the text is `42` or `0-5460`, with valid slots in ascending order.
    static boolean isRange(String text) {
        Matcher range = RANGE.matcher(text);
        return range.matches() && first(range) <= last(range) && last(range) < Slot.COUNT;
    }

    /// @return false if the text is not a range
    boolean add(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches() || !isRange(text)) return false;
        slots.set(first(range), last(range) + 1);
        return true;
    }

    private static int first(Matcher range) {
        return Integer.parseInt(range.group(1));
    }

    private static int last(Matcher range) {
        return range.group(2) == null ? first(range) : Integer.parseInt(range.group(2));
    }

    SlotSet toSet() {
        return slots.isEmpty()
                ? SlotSet.EMPTY
                : SlotSet.fromBytes(Arrays.copyOf(slots.toByteArray(), SlotSet.BYTES), 0);
    }
}
