package hearsay.node.command.key;

import static hearsay.node.dispatch.Command.command;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.keyspace.Entry;
import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/// CLUSTERSCAN, which iterates over the keys of a whole cluster, slot by slot.
///
/// A cursor is `fingerprint-{tag}-position`. The tag hashes to the slot at which the scan
/// continues, so clients route the cursor like a key and MOVED leads them to the next master. The
/// position is within that slot and is valid only on the node with this fingerprint; any other node
/// starts the slot again.
///
/// Most slots are small and are returned whole. A large one is scanned through the database's
/// table, because the list of a slot's keys has no stable positions.
///
/// Source: Valkey 9.1, `clusterscanCommand`.
public final class ClusterScanCommand {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("CLUSTERSCAN", -2, "READONLY TOUCHES_ARBITRARY_KEYS", "1 NOT_KEY", ClusterScanCommand::clusterScan)
                    .withKeyFinder(ClusterScanCommand::findCursor).acl("KEYSPACE").since("-", "9.1"));
    // spotless:on

    /// A slot with up to this many keys is returned in one reply, whatever COUNT says.
    private static final int MAX_WHOLE_SLOT_KEYS = 1_000;

    private static final int FINGERPRINT_LENGTH = 6;
    private static final Pattern CURSOR = Pattern.compile("([^-]*)-([^-]*)-(\\d{1,20})");

    /// A hash tag for each slot, built at the first use.
    private static final class Tags {
        static final List<String> BY_SLOT = build();

        private static List<String> build() {
            var tags = new String[Slot.COUNT];
            for (int number = 0, missing = Slot.COUNT; missing > 0; number++) {
                var tag = Integer.toString(number, Character.MAX_RADIX);
                int slot = HashSlot.of(tag);
                if (tags[slot] != null) continue;
                tags[slot] = tag;
                missing--;
            }
            return List.of(tags);
        }
    }

    private ClusterScanCommand() {}

    /// The first cursor, 0, is answered by any node.
    private static void findCursor(Arguments request, IntConsumer visitor) {
        if (!request.equalsIgnoreCase(1, "0")) visitor.accept(1);
    }

    private static void clusterScan(Call call) {
        var membership = call.components().membership();
        if (membership == null)
            throw new CommandError("ERR This instance has cluster support disabled");
        var options = ScanOptions.parseForCluster(call, 2);
        int onlySlot = options.slot() >= 0 ? options.slot() : options.patternSlot();
        boolean canMatch = options.patternSlot() < 0 || options.patternSlot() == onlySlot;
        if (call.is(1, "0")) {
            reply(call, canMatch ? startOf(Math.max(onlySlot, 0)) : "0", List.of());
            return;
        }
        var cursor = CURSOR.matcher(call.text(1));
        if (!cursor.matches()) throw invalidCursor();
        int slot = HashSlot.of(cursor.group(2));
        long position = parsePosition(cursor.group(3));
        if (options.slot() >= 0 && slot != options.slot())
            throw new CommandError("ERR Cursor slot mismatch with SLOT argument");
        if (options.patternSlot() >= 0 && slot != options.patternSlot()) {
            boolean isAhead = canMatch && options.patternSlot() > slot;
            reply(call, isAhead ? startOf(options.patternSlot()) : "0", List.of());
            return;
        }
        var member = membership.member();
        var owner = member.ownerOf(slot);
        IntPredicate continuesAt =
                next -> onlySlot < 0 && Objects.equals(member.ownerOf(next), owner);
        boolean isOwnPosition = cursor.group(1).equals(fingerprint(call));
        scan(call, options, slot, isOwnPosition ? position : 0, continuesAt, onlySlot >= 0);
    }

    private static void scan(
            Call call,
            ScanOptions options,
            int firstSlot,
            long position,
            IntPredicate continuesAt,
            boolean isSingleSlot) {
        var db = call.db();
        var found = new ArrayList<Entry>();
        int slot = firstSlot;
        if (position != 0 || db.slotKeys().count(slot) > MAX_WHOLE_SLOT_KEYS) {
            long next =
                    options.scan(
                            position,
                            db::scan,
                            (Entry entry) -> {
                                var key = entry.key();
                                if (HashSlot.of(key, 0, key.length) == firstSlot) found.add(entry);
                            });
            if (next != 0) {
                reply(call, cursor(fingerprint(call), slot, next), select(call, options, found));
                return;
            }
            slot++;
        } else {
            do {
                db.slotKeys().forEach(slot++, MAX_WHOLE_SLOT_KEYS, found::add);
            } while (slot < Slot.COUNT
                    && found.size() < options.count()
                    && continuesAt.test(slot)
                    && db.slotKeys().count(slot) <= MAX_WHOLE_SLOT_KEYS);
        }
        boolean isDone = isSingleSlot || slot == Slot.COUNT;
        reply(call, isDone ? "0" : startOf(slot), select(call, options, found));
    }

    private static List<Entry> select(Call call, ScanOptions options, List<Entry> found) {
        var db = call.db();
        var selected = new ArrayList<Entry>();
        for (var entry : found) {
            if (entry.isRemoved() || !options.matches(entry.key())) continue;
            if (db.isExpired(entry)) db.removeExpired(entry);
            else if (options.isOfType(entry.value().type())) selected.add(entry);
        }
        return selected;
    }

    private static void reply(Call call, String cursor, List<Entry> entries) {
        var reply = call.reply();
        reply.array(2);
        reply.bulk(cursor);
        reply.array(entries.size());
        for (var entry : entries) reply.bulk(entry.key());
    }

    private static String startOf(int slot) {
        return cursor("0", slot, 0);
    }

    private static String cursor(String fingerprint, int slot, long position) {
        return fingerprint + "-{" + Tags.BY_SLOT.get(slot) + "}-" + Long.toUnsignedString(position);
    }

    private static String fingerprint(Call call) {
        return call.server().runId().substring(0, FINGERPRINT_LENGTH);
    }

    private static long parsePosition(String digits) {
        try {
            return Long.parseUnsignedLong(digits);
        } catch (NumberFormatException _) {
            throw invalidCursor();
        }
    }

    private static CommandError invalidCursor() {
        return new CommandError("ERR Invalid cursor");
    }
}
