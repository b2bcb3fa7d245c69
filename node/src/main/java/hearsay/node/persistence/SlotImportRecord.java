package hearsay.node.persistence;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The record of a running atomic slot import in an RDB file: the job's name and its slot ranges.
///
/// Valkey's format has an opcode for it. In the others it is an auxiliary field of our own, `name
/// first last ...`, which real servers ignore.
final class SlotImportRecord {

    static final String AUX_NAME = "hearsay-slot-import";

    private static final int NAME_LENGTH = 40;

    private SlotImportRecord() {}

    static void write(MigrationSpec spec, RdbWriter out) {
        if (!out.version().usesValkeyRdb()) {
            out.writeAux(AUX_NAME, spec.name() + " " + spec.rangesText().replace('-', ' '));
            return;
        }
        out.writeByte(RdbOpcode.SLOT_IMPORT);
        out.writeString(spec.name().getBytes(StandardCharsets.ISO_8859_1));
        out.length(spec.ranges().size());
        for (var range : spec.ranges()) {
            out.length(range.first());
            out.length(range.last());
        }
    }

    /// Parses the value of the auxiliary field.
    ///
    /// @throws LoadException if it is malformed
    static MigrationSpec parse(String value) {
        if (value.length() <= NAME_LENGTH) throw malformed();
        var bounds = new ArrayList<Long>();
        for (var word : value.substring(NAME_LENGTH + 1).split(" ", -1)) {
            if (!word.matches("\\d{1,5}")) throw malformed();
            bounds.add(Long.parseLong(word));
        }
        return of(value.substring(0, NAME_LENGTH), bounds);
    }

    /// @param bounds the first and the last slot of each range
    /// @throws LoadException if they are not ranges of slots
    static MigrationSpec of(String name, List<Long> bounds) {
        if (name.length() != NAME_LENGTH || bounds.size() % 2 != 0) throw malformed();
        var ranges = new ArrayList<SlotRange>();
        for (int i = 0; i < bounds.size(); i += 2) {
            long first = bounds.get(i);
            long last = bounds.get(i + 1);
            if (!Slot.isValid(first) || !Slot.isValid(last) || first > last) throw malformed();
            ranges.add(new SlotRange((int) first, (int) last));
        }
        return new MigrationSpec(name, ranges);
    }

    private static LoadException malformed() {
        return new LoadException("it has a malformed record of a slot import");
    }
}
