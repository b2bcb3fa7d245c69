package hearsay.gossip.member;

import hearsay.gossip.model.Slot;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.OpenSlots;
import java.util.regex.Pattern;

/// The open slots as Valkey puts them into the snapshot of a full sync: `9<ID,` for an import from
/// that node, and `9>ID,` for a migration to it.
final class OpenSlotsText {

    private static final Pattern ENTRY = Pattern.compile("(\\d{1,5})([<>])([0-9a-f]{40})");

    private OpenSlotsText() {}

    static String format(OpenSlots open) {
        if (!open.hasAny()) return "";
        var text = new StringBuilder();
        open.importing().forEach((slot, from) -> text.append(slot + "<" + from.id().hex() + ","));
        open.migrating().forEach((slot, to) -> text.append(slot + ">" + to.id().hex() + ","));
        return text.toString();
    }

    /// Opens the listed slots, and leaves all others as they are. Skips an entry that is invalid or
    /// names an unknown node; Valkey would reject the former, and add a node for the latter.
    static void apply(String text, ClusterView view) {
        for (var part : text.split(",", -1)) {
            var entry = ENTRY.matcher(part);
            if (!entry.matches()) continue;
            int slot = Integer.parseInt(entry.group(1));
            var peer = view.node(entry.group(3));
            if (slot >= Slot.COUNT || peer == null) continue;
            if (entry.group(2).equals("<")) view.openSlots.importFrom(slot, peer);
            else view.openSlots.migrateTo(slot, peer);
        }
    }
}
