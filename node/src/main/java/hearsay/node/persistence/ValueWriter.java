package hearsay.node.persistence;

import hearsay.node.encoding.Listpack;
import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.HashValue;
import hearsay.node.keyspace.HashValue.Field;
import hearsay.node.keyspace.ListValue;
import hearsay.node.keyspace.PackedSortedSet;
import hearsay.node.keyspace.RankedSortedSet;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.SortedSetValue;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.keyspace.StringValue;
import hearsay.node.keyspace.Value;
import hearsay.node.version.ServerVersion;
import java.util.Objects;
import java.util.function.Consumer;

/// Chooses the RDB version 10 type of a value and serializes the value.
///
/// Compact encodings are written verbatim as one string. Everything else is written element by
/// element, including listpack sets, which Redis 7.0 does not support.
final class ValueWriter {

    private ValueWriter() {}

    static RdbType rdbTypeOf(Value value, ServerVersion version) {
        return switch (value) {
            case StringValue _ -> RdbType.STRING;
            case ListValue _ -> RdbType.LIST_QUICKLIST_2;
            case SetValue set -> set.intset() != null ? RdbType.SET_INTSET : RdbType.SET;
            case PackedSortedSet _ -> RdbType.ZSET_LISTPACK;
            case RankedSortedSet _ -> RdbType.ZSET_2;
            case HashValue hash when hash.hasExpiringFields() ->
                    version.usesValkeyRdb() ? RdbType.HASH_VALKEY_TIMES : RdbType.HASH_TIMES;
            case HashValue hash -> hash.listpack() != null ? RdbType.HASH_LISTPACK : RdbType.HASH;
            case StreamValue _ -> RdbType.STREAM_LISTPACKS_2;
        };
    }

    static void write(Value value, RdbWriter out) {
        switch (value) {
            case StringValue string -> writeString(string, out);
            case ListValue list -> writeList(list, out);
            case SetValue set -> set(set, out);
            case PackedSortedSet set -> writeListpack(set.pack(), out);
            case RankedSortedSet set -> writeSortedSet(set, out);
            case HashValue hash -> writeHash(hash, out);
            case StreamValue stream -> new StreamWriter(out).write(stream);
        }
    }

    private static void writeString(StringValue value, RdbWriter out) {
        switch (value) {
            case StringValue.Int number -> out.writeInteger(number.number());
            case StringValue.Embedded text -> out.writeString(text.array());
            case StringValue.Raw text -> out.writeString(text.array(), 0, text.length());
        }
    }

    private static void writeList(ListValue list, RdbWriter out) {
        out.length(list.packCount());
        list.forEachNode((pack, isPlain) -> writeListNode(pack, isPlain, out));
    }

    static void writeListNode(Listpack pack, boolean isPlain, RdbWriter out) {
        out.length(isPlain ? ListBuilder.PLAIN : ListBuilder.PACKED);
        if (isPlain) {
            out.writeString(pack.text(pack.first()));
            return;
        }
        writeListpack(pack, out);
    }

    private static void set(SetValue set, RdbWriter out) {
        var numbers = set.intset();
        if (numbers != null) {
            out.writeString(numbers.array(), 0, numbers.size());
            return;
        }
        out.length(set.count());
        set.forEach((bytes, offset, length) -> {
            out.writeString(bytes, offset, length);
            return true;
        });
    }

    /// Writes members from the highest score down, as Redis does, so that the reader inserts each
    /// at the front.
    private static void writeSortedSet(RankedSortedSet set, RdbWriter out) {
        out.length(set.size());
        for (var cursor = set.cursorAt(set.size() - 1); cursor.isValid(); cursor.previous()) {
            writeMember(cursor, out);
        }
    }

    static void writeMember(SortedSetValue.Cursor cursor, RdbWriter out) {
        out.writeString(cursor.member());
        out.writeBinaryDouble(cursor.score());
    }

    private static void writeHash(HashValue hash, RdbWriter out) {
        var fields = hash.fields();
        if (fields == null) {
            writeListpack(Objects.requireNonNull(hash.listpack()), out);
            return;
        }
        var fieldWriter = beginFields(hash, out);
        out.length(fields.size());
        fields.forEach(fieldWriter);
    }

    /// Writes whatever precedes the field count of a large hash, and returns a writer for its
    /// fields.
    static Consumer<Field> beginFields(HashValue hash, RdbWriter out) {
        if (!hash.hasExpiringFields()) {
            return field -> {
                out.writeString(field.key());
                out.writeString(field.value());
            };
        }
        if (out.version().usesValkeyRdb()) {
            return field -> {
                out.writeString(field.key());
                out.writeString(field.value());
                out.writeLongLE(field.expireAt());
            };
        }
        // Redis stores each field's expiry as (expireAt - minExpireAt) + 1; 0 means no expiry.
        long minExpireAt = hash.earliestExpiry();
        out.writeLongLE(minExpireAt);
        return field -> {
            out.length(field.expireAt() == Entry.NEVER ? 0 : field.expireAt() - minExpireAt + 1);
            out.writeString(field.key());
            out.writeString(field.value());
        };
    }

    private static void writeListpack(Listpack pack, RdbWriter out) {
        out.writeString(pack.array(), 0, pack.size());
    }
}
