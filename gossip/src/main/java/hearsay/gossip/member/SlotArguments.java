package hearsay.gossip.member;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Parses the slot arguments of CLUSTER ADDSLOTS, ADDSLOTSRANGE and similar commands.
public final class SlotArguments {

    private SlotArguments() {}

    public static int parseSlot(String text) {
        try {
            long slot = Long.parseLong(text);
            if (Slot.isValid(slot)) return (int) slot;
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new ClusterCommandException("Invalid or out of range slot");
    }

    /// Parses single slots: `1 2 3`.
    public static List<SlotRange> parseSlots(List<String> args) {
        var ranges = new ArrayList<SlotRange>();
        for (String text : args) {
            int slot = parseSlot(text);
            ranges.add(new SlotRange(slot, slot));
        }
        return ranges;
    }

    /// Parses pairs of first and last slot: `0 5460 10923 16383`. The caller must reject an odd
    /// count with an arity error. Pairs are parsed lazily, so that the first error in argument
    /// order is reported, whether it is an invalid number or a busy slot.
    public static Iterable<SlotRange> parseRanges(List<String> args) {
        return () ->
                IntStream.range(0, args.size() / 2)
                        .mapToObj(pair -> parseRange(args.get(2 * pair), args.get(2 * pair + 1)))
                        .iterator();
    }

    private static SlotRange parseRange(String firstText, String lastText) {
        int first = parseSlot(firstText);
        int last = parseSlot(lastText);
        if (first > last) {
            throw new ClusterCommandException(
                    "start slot number %s is greater than end slot number %s"
                            .formatted(first, last));
        }
        return new SlotRange(first, last);
    }
}
