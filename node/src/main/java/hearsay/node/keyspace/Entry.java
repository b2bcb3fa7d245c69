package hearsay.node.keyspace;

import hearsay.node.encoding.Dictionary;
import hearsay.node.encoding.Heap;
import org.jspecify.annotations.Nullable;

/// A key with its value and expiry time, stored as a dictionary node.
public sealed class Entry extends Dictionary.Node permits Entry.SlotEntry {

    /// Expiry time of a key without a TTL.
    public static final long NEVER = -1;

    static final long SHALLOW_SIZE = Heap.objectSize(12 + 20 + 8);

    /// The value or, for a [short string][StringValue.Embedded], just its bytes. Most values are
    /// short strings, and a wrapper for each would be one more object for the collector to keep and
    /// move.
    private Object content;

    /// Accounted heap size of the value, in units of eight bytes; -1 once the entry has been
    /// removed from its database.
    int accountedSize = -1;

    long expireAt = NEVER;

    /// Index among the entries with a TTL; meaningless without one.
    int expiresIndex = -1;

    /// Time of the last access in seconds, wrapping around, or under an LFU policy the access
    /// frequency; see [LfuCounter]. As in Redis, after a policy change the old value is
    /// misinterpreted until the key is accessed again.
    int lruOrLfu;

    /// Number of the last snapshot that contains this entry; see [Snapshot].
    int snapshotNumber;

    Entry(byte[] key, int hash, Value value) {
        super(key, hash);
        content = toContent(value);
    }

    /// Returns the heap size in bytes of the entry and its key, excluding the value.
    public final long memory() {
        return shallowSize() + Heap.byteArraySize(key().length);
    }

    /// Returns the heap size in bytes of the entry object alone.
    long shallowSize() {
        return SHALLOW_SIZE;
    }

    /// Returns the value. For a short string, each call creates a new wrapper around the same
    /// bytes.
    public final Value value() {
        return content instanceof byte[] text ? new StringValue.Embedded(text) : (Value) content;
    }

    /// Returns the backing array of a short string, or null for any other value. It may be
    /// overwritten only with content of the same length.
    public final byte @Nullable [] embeddedBytes() {
        return content instanceof byte[] text ? text : null;
    }

    public final boolean isString() {
        return content instanceof byte[] || content instanceof StringValue;
    }

    /// Returns the heap size of the value in bytes.
    final long valueMemory() {
        return content instanceof byte[] text
                ? Heap.byteArraySize(text.length)
                : ((Value) content).memory();
    }

    final void value(Value value) {
        content = toContent(value);
    }

    private static Object toContent(Value value) {
        return value instanceof StringValue.Embedded text ? text.array() : value;
    }

    /// Returns the expiry time in Unix milliseconds, or [#NEVER].
    public final long expireAt() {
        return expireAt;
    }

    /// Returns whether the entry has been removed from its database.
    public final boolean isRemoved() {
        return accountedSize < 0;
    }

    public final boolean expires() {
        return expireAt != NEVER;
    }

    /// Returns the time of the last access. Meaningless under an LFU policy.
    public final int lastUsedSeconds() {
        return lruOrLfu;
    }

    /// An entry in cluster mode, linked to the other keys of its hash slot.
    static final class SlotEntry extends Entry {

        static final long SHALLOW_SIZE = Heap.objectSize(12 + 20 + 8 + 8);

        @Nullable SlotEntry previousInSlot;
        @Nullable SlotEntry nextInSlot;

        SlotEntry(byte[] key, int hash, Value value) {
            super(key, hash, value);
        }

        @Override
        long shallowSize() {
            return SHALLOW_SIZE;
        }
    }
}
