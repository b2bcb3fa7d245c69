package hearsay.node.command.collection;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.encoding.Heap;
import hearsay.node.encoding.Intset;
import hearsay.node.encoding.Listpack;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.ValueSettings;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// Intersection (SINTER, SINTERCARD), union (SUNION) and difference (SDIFF) of sets, and their
/// STORE variants.
///
/// A missing key is an empty set. The encoding of a stored result depends on how it is built, so
/// the algorithms follow Redis'.
///
/// Source: Redis 7.2, `t_set.c`.
final class SetOperations {

    private static final Comparator<@Nullable SetValue> BY_SIZE =
            Comparator.comparingInt(SetOperations::size);

    /// Overhead of a member in a hash table, in bytes, excluding its contents.
    private static final long MEMBER_OVERHEAD =
            Heap.objectSize(12) + Heap.byteArraySize(0) + Heap.REFERENCE_BYTES;

    private SetOperations() {}

    static void sInter(Call call) {
        var sets = readSets(call, 1, call.argCount());
        int mark = call.reply().mark();
        var replyCount = new int[1];
        intersect(
                sets,
                (bytes, offset, length) -> {
                    call.reply().bulk(bytes, offset, length);
                    replyCount[0]++;
                    return true;
                });
        call.reply().finishSet(mark, replyCount[0]);
    }

    static void sInterStore(Call call) {
        var sets = readSets(call, 2, call.argCount());
        var limits = SetCommands.limits(call);
        var result = newIntersectionResult(sets);
        var allIntegers = new boolean[] {true};
        intersect(
                sets,
                (bytes, offset, length) -> {
                    allIntegers[0] &= SetValue.isInteger(bytes, offset, length);
                    return add(call, result, bytes, offset, length, limits);
                });
        if (allIntegers[0]) result.toIntset(limits);
        store(call, result, "sinterstore");
    }

    /// Creates an empty result whose initial encoding depends on the smallest set.
    private static SetValue newIntersectionResult(@Nullable SetValue[] sets) {
        var smallest = sets[0];
        for (var set : sets) {
            if (size(set) < size(smallest)) smallest = set;
        }
        return smallest != null && smallest.intset() != null
                ? new SetValue(new Intset())
                : new SetValue(new Listpack());
    }

    static void sInterCard(Call call) {
        long numKeys = call.integer(1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (numKeys > call.argCount() - 2) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        }
        int end = 2 + (int) numKeys;
        long limit = 0;
        for (int i = end; i < call.argCount(); i += 2) {
            if (!call.is(i, "LIMIT") || i + 1 == call.argCount()) throw CommandError.syntax();
            limit = call.integer(i + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        long maxCount = limit == 0 ? Long.MAX_VALUE : limit;
        var cardinality = new long[1];
        intersect(readSets(call, 2, end), (_, _, _) -> ++cardinality[0] < maxCount);
        call.reply().integer(cardinality[0]);
    }

    /// Visits the intersection by iterating over the smallest set and probing the others.
    private static void intersect(@Nullable SetValue[] sets, SetValue.Visitor visitor) {
        Arrays.sort(sets, BY_SIZE);
        var smallest = sets[0];
        if (smallest == null) return;
        smallest.forEach((bytes, offset, length) -> {
            for (var other : sets) {
                if (other == null || other == smallest) continue;
                if (!other.contains(bytes, offset, length)) return true;
            }
            return visitor.visit(bytes, offset, length);
        });
    }

    static void sUnion(Call call) {
        replyMembers(call, union(call, readSets(call, 1, call.argCount())));
    }

    static void sUnionStore(Call call) {
        store(call, union(call, readSets(call, 2, call.argCount())), "sunionstore");
    }

    private static SetValue union(Call call, @Nullable SetValue[] sets) {
        var result = new SetValue(new Intset());
        for (var set : sets) addAll(call, set, result);
        return result;
    }

    static void sDiff(Call call) {
        replyMembers(call, difference(call, readSets(call, 1, call.argCount())));
    }

    static void sDiffStore(Call call) {
        store(call, difference(call, readSets(call, 2, call.argCount())), "sdiffstore");
    }

    /// Computes the difference by the cheaper of two methods: looking up each member of the first
    /// set in the others, or removing their members from a copy of it.
    private static SetValue difference(Call call, @Nullable SetValue[] sets) {
        var first = sets[0];
        var result = new SetValue(new Intset());
        if (first == null || isFirstSetRepeated(sets)) return result;
        long lookupCost = 0;
        long removalCost = 0;
        for (var set : sets) {
            if (set == null) continue;
            lookupCost += first.count();
            removalCost += set.count();
        }
        if (lookupCost / 2 <= removalCost) {
            addMembersNotInOthers(call, first, sets, result);
        } else {
            addAll(call, first, result);
            for (int i = 1; i < sets.length && !result.isEmpty(); i++) removeAll(sets[i], result);
        }
        return result;
    }

    private static boolean isFirstSetRepeated(@Nullable SetValue[] sets) {
        for (int i = 1; i < sets.length; i++) {
            if (sets[i] == sets[0]) return true;
        }
        return false;
    }

    /// Adds the members of `first` that no other set has. Larger sets are probed first, because
    /// they are more likely to contain a member.
    private static void addMembersNotInOthers(
            Call call, SetValue first, @Nullable SetValue[] sets, SetValue result) {
        Arrays.sort(sets, 1, sets.length, BY_SIZE.reversed());
        var limits = SetCommands.limits(call);
        first.forEach((bytes, offset, length) -> {
            for (int i = 1; i < sets.length; i++) {
                var other = sets[i];
                if (other != null && other.contains(bytes, offset, length)) return true;
            }
            return add(call, result, bytes, offset, length, limits);
        });
    }

    private static void addAll(Call call, @Nullable SetValue set, SetValue result) {
        if (set == null) return;
        var limits = SetCommands.limits(call);
        set.forEach((bytes, offset, length) -> add(call, result, bytes, offset, length, limits));
    }

    /// Adds a member to the result. Always returns true, so that the iteration continues.
    private static boolean add(
            Call call,
            SetValue result,
            byte[] bytes,
            int offset,
            int length,
            ValueSettings limits) {
        if (result.add(bytes, offset, length, limits)) call.reserveHeap(MEMBER_OVERHEAD + length);
        return true;
    }

    private static void removeAll(@Nullable SetValue set, SetValue result) {
        if (set == null) return;
        set.forEach((bytes, offset, length) -> {
            result.remove(bytes, offset, length);
            return true;
        });
    }

    /// Returns the sets named by the arguments from `from` to `to` (exclusive), with null for
    /// missing keys.
    ///
    /// @throws CommandError if a key holds another type
    private static @Nullable SetValue[] readSets(Call call, int from, int to) {
        @Nullable SetValue[] sets = new SetValue[to - from];
        for (int i = from; i < to; i++) sets[i - from] = Call.set(call.lookupRead(i));
        return sets;
    }

    private static int size(@Nullable SetValue set) {
        return set == null ? 0 : set.count();
    }

    private static void replyMembers(Call call, SetValue result) {
        call.reply().set(result.count());
        SetCommands.replyAll(call, result);
    }

    /// Stores the result under the key in argument 1, or deletes that key if the result is empty.
    private static void store(Call call, SetValue result, String event) {
        call.reply().integer(result.count());
        if (result.isEmpty()) {
            var oldEntry = call.lookupIncludingExpired(1);
            if (oldEntry != null) call.delete(oldEntry);
            return;
        }
        result.compact();
        var entry = call.lookupWrite(1);
        if (entry == null) {
            entry = call.add(1, result);
        } else {
            call.db().persist(entry);
            call.db().replace(entry, result);
        }
        call.signalModified(entry, EventClass.SET, event);
    }
}
