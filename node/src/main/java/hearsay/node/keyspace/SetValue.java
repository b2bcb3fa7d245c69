package hearsay.node.keyspace;

import hearsay.node.encoding.Dictionary;
import hearsay.node.encoding.Dictionary.Node;
import hearsay.node.encoding.Heap;
import hearsay.node.encoding.Intset;
import hearsay.node.encoding.KeyHash;
import hearsay.node.encoding.Listpack;
import hearsay.node.resp.Decimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A set: unordered, unique strings.
///
/// A small set of integers is an intset. Any other small set of short strings is a listpack, in
/// insertion order. Everything else is a hash table. A set converts automatically from intset to
/// listpack to hash table as it outgrows `set-max-intset-entries`, `set-max-listpack-entries` or
/// `set-max-listpack-value`; an intset with too many integers converts directly to a hash table. A
/// set never converts back, but results of set operations choose their encoding from scratch.
///
/// Source: Redis 7.2, `t_set.c`.
public final class SetValue implements Value {

    /// Visits the members of a set.
    @FunctionalInterface
    public interface Visitor {

        /// Visits one member.
        ///
        /// @param bytes valid only during this call
        /// @return true to continue the iteration
        boolean visit(byte[] bytes, int offset, int length);
    }

    /// Maximum listpack size in bytes, regardless of the settings, because the header stores the
    /// length in four bytes.
    private static final long LISTPACK_MAX = 1 << 30;

    /// Maximum number of entries in an intset.
    private static final long INTSET_MAX = 1 << 30;

    /// Maximum size of an integer in a listpack, in bytes.
    private static final int MAX_INTEGER_ENTRY_BYTES = 10;

    /// An [Intset], a [Listpack], or a [Table]. A single field saves memory, because small sets are
    /// numerous.
    private Object storage;

    /// Creates a set that takes ownership of the intset.
    public SetValue(Intset numbers) {
        storage = numbers;
    }

    /// Creates a set that takes ownership of the listpack, which must not contain duplicates.
    public SetValue(Listpack members) {
        storage = members;
    }

    private SetValue(Table table) {
        storage = table;
    }

    /// Returns an empty hash-table set, presized for the given number of members.
    public static SetValue table(int members) {
        return new SetValue(new Table(members));
    }

    /// Returns an empty set in the encoding that suits its first member.
    ///
    /// @param expectedCount the maximum number of members that will be added
    public static SetValue createFor(
            byte[] bytes, int offset, int length, int expectedCount, ValueSettings limits) {
        if (expectedCount <= limits.setMaxIntsetEntries() && isInteger(bytes, offset, length)) {
            return new SetValue(new Intset());
        }
        if (expectedCount <= limits.setMaxListpackEntries()) return new SetValue(new Listpack());
        return table(expectedCount);
    }

    /// Returns the number of members.
    public int count() {
        return switch (storage) {
            case Intset numbers -> numbers.count();
            case Listpack pack -> pack.count();
            default -> table().members.size();
        };
    }

    public boolean isEmpty() {
        return count() == 0;
    }

    /// Returns the underlying intset, or null in other encodings. Only this class and the code that
    /// pops random members may modify it.
    public @Nullable Intset intset() {
        return storage instanceof Intset numbers ? numbers : null;
    }

    /// Returns the underlying listpack, or null in other encodings. The restrictions of [#intset]
    /// apply.
    public @Nullable Listpack listpack() {
        return storage instanceof Listpack pack ? pack : null;
    }

    /// Returns the underlying hash table, or null in other encodings. Callers must not modify it.
    public @Nullable Dictionary<Node> members() {
        return storage instanceof Table table ? table.members : null;
    }

    public boolean contains(byte[] bytes, int offset, int length) {
        return switch (storage) {
            case Intset numbers ->
                    isInteger(bytes, offset, length)
                            && numbers.contains(Decimal.parse(bytes, offset, length));
            case Listpack pack -> pack.find(pack.first(), bytes, offset, length, 0) >= 0;
            default -> table().members.find(bytes, offset, length) != null;
        };
    }

    /// Converts to a hash table up front if the number of members about to be added exceeds the
    /// current encoding's limit, even if all of them are already present.
    public void prepareForInsert(int members, ValueSettings limits) {
        long maxEntries =
                switch (storage) {
                    case Intset _ -> limits.setMaxIntsetEntries();
                    case Listpack _ -> limits.setMaxListpackEntries();
                    default -> Long.MAX_VALUE;
                };
        if (members > maxEntries) toTable(members);
    }

    /// Adds a member, converting the encoding if necessary.
    ///
    /// @return true if the member was not already present
    public boolean add(byte[] bytes, int offset, int length, ValueSettings limits) {
        return switch (storage) {
            case Intset numbers -> addToIntset(numbers, bytes, offset, length, limits);
            case Listpack pack -> addToListpack(pack, bytes, offset, length, limits);
            default -> table().add(bytes, offset, length);
        };
    }

    private boolean addToIntset(
            Intset set, byte[] bytes, int offset, int length, ValueSettings limits) {
        if (isInteger(bytes, offset, length)) {
            boolean added = set.add(Decimal.parse(bytes, offset, length));
            if (set.count() > intsetMax(limits)) toTable(set.count());
            return added;
        }
        if (fitsListpack(set, length, limits)) {
            toListpack(set).append(bytes, offset, length);
            compact();
            return true;
        }
        return toTable(set.count() + 1).add(bytes, offset, length);
    }

    private boolean addToListpack(
            Listpack pack, byte[] bytes, int offset, int length, ValueSettings limits) {
        if (pack.find(pack.first(), bytes, offset, length, 0) >= 0) return false;
        boolean fits =
                pack.count() < limits.setMaxListpackEntries()
                        && length <= limits.setMaxListpackValue()
                        && (long) pack.size() + length <= LISTPACK_MAX;
        if (!fits) return toTable(pack.count() + 1).add(bytes, offset, length);
        pack.append(bytes, offset, length);
        return true;
    }

    /// Returns whether the intset's members plus a string of the given length fit in a listpack.
    private static boolean fitsListpack(Intset set, int length, ValueSettings limits) {
        int maxLength = 0;
        if (set.count() > 0) {
            maxLength = Math.max(Decimal.length(set.min()), Decimal.length(set.max()));
        }
        return set.count() < limits.setMaxListpackEntries()
                && length <= limits.setMaxListpackValue()
                && maxLength <= limits.setMaxListpackValue()
                && (long) set.count() * MAX_INTEGER_ENTRY_BYTES + length <= LISTPACK_MAX;
    }

    /// Adds a member to a [table][#table]. Takes ownership of the array.
    ///
    /// @return false if the member was already present
    public boolean addToTable(byte[] member) {
        return table().add(member);
    }

    /// Removes a member.
    ///
    /// @return true if the member was present
    public boolean remove(byte[] bytes, int offset, int length) {
        return switch (storage) {
            case Intset numbers ->
                    isInteger(bytes, offset, length)
                            && numbers.remove(Decimal.parse(bytes, offset, length));
            case Listpack pack -> remove(pack, bytes, offset, length);
            default -> table().remove(bytes, offset, length);
        };
    }

    private static boolean remove(Listpack pack, byte[] bytes, int offset, int length) {
        int position = pack.find(pack.first(), bytes, offset, length, 0);
        if (position >= 0) pack.delete(position);
        return position >= 0;
    }

    /// Removes a member from a hash-table set.
    ///
    /// @param member one of the [#members]
    public void remove(Node member) {
        table().remove(member);
    }

    /// Visits the members until the visitor returns false. The visitor must not modify this set.
    public void forEach(Visitor visitor) {
        switch (storage) {
            case Intset numbers -> forEach(numbers, visitor);
            case Listpack pack -> forEach(pack, visitor);
            default -> table().forEach(visitor);
        }
    }

    private static void forEach(Intset numbers, Visitor visitor) {
        var text = new byte[StringValue.MAX_NUMBER_LENGTH];
        for (int i = 0; i < numbers.count(); i++) {
            int length = Decimal.write(numbers.get(i), text, 0);
            if (!visitor.visit(text, 0, length)) return;
        }
    }

    private static void forEach(Listpack pack, Visitor visitor) {
        var text = new byte[64];
        for (int position = pack.first(); position >= 0; position = pack.next(position)) {
            int length = pack.length(position);
            if (length > text.length) text = new byte[length];
            pack.copyTo(position, text, 0);
            if (!visitor.visit(text, 0, length)) return;
        }
    }

    /// Converts to an intset unless there are too many members. All members must be integers.
    public void toIntset(ValueSettings limits) {
        if (storage instanceof Intset || count() > intsetMax(limits)) return;
        var converted = new Intset();
        forEach((bytes, offset, length) -> {
            converted.add(Decimal.parse(bytes, offset, length));
            return true;
        });
        converted.compact();
        storage = converted;
    }

    /// Returns whether a member is an integer that an intset can hold.
    public static boolean isInteger(byte[] bytes, int offset, int length) {
        return length <= StringValue.MAX_NUMBER_LENGTH && Decimal.isLong(bytes, offset, length);
    }

    /// Releases spare capacity after a bulk insertion.
    public void compact() {
        if (storage instanceof Intset numbers) numbers.compact();
        if (storage instanceof Listpack pack) pack.compact();
    }

    @Override
    public String type() {
        return "set";
    }

    @Override
    public String encoding() {
        return switch (storage) {
            case Intset _ -> "intset";
            case Listpack _ -> "listpack";
            default -> "hashtable";
        };
    }

    @Override
    public long memory() {
        long contentBytes =
                switch (storage) {
                    case Intset numbers -> numbers.memory();
                    case Listpack pack -> pack.memory();
                    default -> table().memory();
                };
        return Heap.objectSize(4) + contentBytes;
    }

    @Override
    public SetValue copy() {
        if (storage instanceof Intset numbers) return new SetValue(numbers.copy());
        if (storage instanceof Listpack pack) return new SetValue(pack.copy());
        var copy = table(count());
        table().members.forEach(node -> copy.addToTable(node.key()));
        return copy;
    }

    private static long intsetMax(ValueSettings limits) {
        return Math.min(limits.setMaxIntsetEntries(), INTSET_MAX);
    }

    private Table table() {
        return (Table) storage;
    }

    private Listpack toListpack(Intset set) {
        var converted = new Listpack();
        for (int i = 0; i < set.count(); i++) converted.append(set.get(i));
        storage = converted;
        return converted;
    }

    private Table toTable(int capacity) {
        var converted = new Table(Math.max(capacity, count()));
        forEach((bytes, offset, length) -> converted.add(bytes, offset, length));
        storage = converted;
        return converted;
    }

    private static final class Table {

        final Dictionary<Node> members = new Dictionary<>(KeyHash.seed());

        /// Heap used by the members, in bytes.
        private long contentBytes;

        Table(int capacity) {
            members.expand(capacity);
        }

        boolean add(byte[] bytes, int offset, int length) {
            int hash = members.hash(bytes, offset, length);
            if (members.find(bytes, offset, length, hash) != null) return false;
            insert(new Node(Arrays.copyOfRange(bytes, offset, offset + length), hash));
            return true;
        }

        boolean add(byte[] member) {
            int hash = members.hash(member, 0, member.length);
            if (members.find(member, 0, member.length, hash) != null) return false;
            insert(new Node(member, hash));
            return true;
        }

        private void insert(Node node) {
            members.add(node);
            contentBytes += memory(node);
        }

        boolean remove(byte[] bytes, int offset, int length) {
            var node = members.find(bytes, offset, length);
            if (node == null) return false;
            remove(node);
            return true;
        }

        void remove(Node node) {
            members.remove(node);
            contentBytes -= memory(node);
        }

        void forEach(Visitor visitor) {
            members.anyMatch(node -> !visitor.visit(node.key(), 0, node.key().length));
        }

        private static long memory(Node node) {
            return Heap.objectSize(12) + Heap.byteArraySize(node.key().length);
        }

        long memory() {
            return Heap.objectSize(12) + members.memory() + contentBytes;
        }
    }
}
