package hearsay.simulations.faults.text;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;

/// Formats slots as CLUSTER NODES does: `0-5460 7000`.
public final class SlotText {

    private SlotText() {}

    public static String of(SlotSet slots) {
        return String.join(" ", slots.ranges().stream().map(SlotRange::toString).toList());
    }
}
