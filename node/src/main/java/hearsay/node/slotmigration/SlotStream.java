package hearsay.node.slotmigration;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.version.Difference;
import hearsay.node.keyspace.Entry;
import hearsay.node.persistence.ByteSink;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Bytes;
import hearsay.node.server.Propagation;
import hearsay.node.server.Server;
import hearsay.node.storage.AofCommandSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.LinkedHashSet;

/// Writes the keys of some slots as commands, a slice at a time, followed by their later writes.
///
/// Valkey forks and buffers all writes until the child has finished. We need no fork and no buffer,
/// because a write concerns only one slot. The slots are copied in order, and a write is
///
/// - forwarded if its slot has been copied,
/// - skipped if its slot has not been started, since the copy will include it,
/// - noted if its slot is too large for one slice and is being copied: its keys are *dirty*, and
///   are sent again before the slot counts as copied.
///
/// Slices run between commands, so each key is copied with all writes up to that moment. A single
/// value is always copied in one slice.
final class SlotStream implements Propagation.Sink {

    /// About half a millisecond of work with short values.
    private static final int KEYS_PER_SLICE = 2_048;

    private static final int BYTES_PER_SLICE = 128 * 1024;
    private static final int DONE = Slot.COUNT;
    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);

    private record PendingKey(int database, Entry entry) {}

    private final Server server;
    private final SlotSet slots;
    private final CommandWriter writer;
    private final AofCommandSink keyWriter;
    private final KeyThrottle throttle;

    /// The keys that the current slot had when it was started and that have not been copied yet.
    private final ArrayDeque<PendingKey> pending = new ArrayDeque<>();

    private final LinkedHashSet<Bytes> dirty = new LinkedHashSet<>();

    /// The databases to which keys have been copied. The target may not have the others.
    private final BitSet usedDatabases = new BitSet();

    /// The slot being copied, or the next one. All smaller slots have been copied.
    private int currentSlot;

    private boolean isSlotStarted;
    private int dirtiedSinceSlice;
    private long bytesWritten;

    /// The database in which the target applies the writes to database 0; see
    /// [Difference#MIGRATION_FORGETS_DATABASE].
    private int misselectedDatabase;

    /// That bug needs a snapshot of one moment, after which all writes are forwarded.
    private final boolean isCopiedAtOnce;

    SlotStream(Server server, SlotSet slots, ByteSink out) {
        this.server = server;
        this.slots = slots;
        writer =
                new CommandWriter((bytes, from, length) -> {
                    bytesWritten += length;
                    out.write(bytes, from, length);
                });
        keyWriter = new AofCommandSink(writer, RdbWriter.Options.of(server.settings()));
        throttle = new KeyThrottle(server.nowMillis());
        currentSlot = slotFrom(0);
        // A real node keeps its data.
        if (server.environment().machine().isSimulated()
                && server.settings().server().version().has(Difference.MIGRATION_FORGETS_DATABASE))
            misselectedDatabase = lastUsedDatabase();
        isCopiedAtOnce = misselectedDatabase != 0;
    }

    private int lastUsedDatabase() {
        int last = 0;
        for (var db : server.keyspaces().all())
            for (int slot = slotFrom(0);
                    db.index() > last && slot != DONE;
                    slot = slotFrom(slot + 1)) if (db.slotKeys().count(slot) > 0) last = db.index();
        return last;
    }

    boolean isCopied() {
        return currentSlot == DONE && !(isCopiedAtOnce && isThrottled());
    }

    /// Returns whether the next key must wait for `rdb-key-save-delay`.
    boolean isThrottled() {
        return !throttle.canProceed(keySaveDelay(), server.nowMillis());
    }

    private int keySaveDelay() {
        return server.settings().replication().keySaveDelay();
    }

    /// Copies some more keys.
    void writeSlice() {
        long byteLimit = bytesWritten + BYTES_PER_SLICE;
        // Sending twice as many dirty keys as clients have added makes the slot converge.
        int overdue = 2 * dirtiedSinceSlice;
        dirtiedSinceSlice = 0;
        for (int keys = 0; currentSlot != DONE && (isCopiedAtOnce || !isThrottled()); keys++) {
            boolean hasBudget =
                    isCopiedAtOnce || (keys < KEYS_PER_SLICE && bytesWritten < byteLimit);
            if (!isSlotStarted) {
                if (!hasBudget) return;
                startSlot();
            } else if (!pending.isEmpty()) {
                if (!hasBudget) return;
                copy(pending.remove());
                throttle.recordKeys(1, keySaveDelay());
            } else if (!dirty.isEmpty()) {
                if (!hasBudget && overdue-- <= 0) return;
                resend(dirty.removeFirst().array());
            } else {
                isSlotStarted = false;
                currentSlot = slotFrom(currentSlot + 1);
            }
        }
    }

    private void startSlot() {
        isSlotStarted = true;
        for (var db : server.keyspaces().all()) {
            db.slotKeys()
                    .forEach(
                            currentSlot,
                            Integer.MAX_VALUE,
                            entry -> pending.add(new PendingKey(db.index(), entry)));
        }
    }

    private void copy(PendingKey key) {
        if (key.entry.isRemoved()) return;
        usedDatabases.set(key.database);
        keyWriter.accept(key.database, key.entry);
    }

    /// Replaces a key in all databases, because MOVE and COPY change it in one that they do not run
    /// in.
    private void resend(byte[] key) {
        for (var db : server.keyspaces().all()) {
            if (usedDatabases.get(db.index())) writer.write(db.index(), Arguments.of(DEL, key));
            var entry = db.find(key);
            if (entry != null) copy(new PendingKey(db.index(), entry));
        }
    }

    private int slotFrom(int first) {
        int slot = first == DONE ? -1 : slots.next(first);
        return slot < 0 ? DONE : slot;
    }

    /// Handles a write. One without keys, such as MULTI, is not needed: clients see the slots on
    /// the target only when they are complete.
    @Override
    public void append(int database, Arguments command) {
        var firstKey = new int[1];
        server.runner()
                .forEachKey(command, index -> firstKey[0] = firstKey[0] == 0 ? index : firstKey[0]);
        int key = firstKey[0];
        if (key == 0) return;
        int slot = HashSlot.of(command.buffer(), command.offset(key), command.length(key));
        if (!slots.contains(slot)) return;
        if (slot < currentSlot) {
            // Valkey sends its first SELECT for a write to another database.
            if (database != 0) misselectedDatabase = 0;
            writer.write(database == 0 ? misselectedDatabase : database, command);
        } else if (slot == currentSlot && isSlotStarted) {
            server.runner()
                    .forEachKey(
                            command,
                            index -> {
                                if (dirty.add(new Bytes(command.bytes(index)))) dirtiedSinceSlice++;
                            });
        }
    }
}
