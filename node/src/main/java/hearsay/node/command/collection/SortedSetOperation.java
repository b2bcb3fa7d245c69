package hearsay.node.command.collection;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.encoding.Dictionary;
import hearsay.node.encoding.KeyHash;
import hearsay.node.encoding.RankedNode;
import hearsay.node.keyspace.RankedSortedSet;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.SortedSetValue;
import hearsay.node.keyspace.Value;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// ZUNION, ZINTER, ZDIFF, their STORE variants, and ZINTERCARD. Members of plain sets count as
/// having score 1.
///
/// Source: Redis documentation of ZUNIONSTORE, ZINTER and ZDIFF.
final class SortedSetOperation {

    private enum Kind {
        UNION,
        INTER,
        DIFF,
        CARDINALITY
    }

    private enum Aggregate {
        SUM,
        MIN,
        MAX;

        /// Combines two scores. The sum of opposite infinities is 0, because a score is never NaN.
        double of(double current, double otherScore) {
            return switch (this) {
                case SUM -> nanToZero(current + otherScore);
                case MIN -> otherScore < current ? otherScore : current;
                case MAX -> otherScore > current ? otherScore : current;
            };
        }
    }

    /// An input set and its weight.
    ///
    /// @param value a set or a sorted set, or null for a missing key
    private record WeightedSource(@Nullable Value value, double weight) {

        int size() {
            return switch (value) {
                case null -> 0;
                case SortedSetValue sorted -> sorted.size();
                case SetValue set -> set.count();
                default -> throw new IllegalStateException();
            };
        }

        /// Returns the member's unweighted score, or NaN if it is absent.
        double score(byte[] member) {
            return switch (value) {
                case null -> Double.NaN;
                case SortedSetValue sorted -> sorted.score(member, 0, member.length);
                case SetValue set -> set.contains(member, 0, member.length) ? 1 : Double.NaN;
                default -> throw new IllegalStateException();
            };
        }

        boolean contains(byte[] member) {
            return !Double.isNaN(score(member));
        }

        /// Visits members with their weighted scores until the visitor returns false.
        void forEach(Visitor visitor) {
            switch (value) {
                case null -> {
                    // A missing key has no members.
                }
                case SortedSetValue sorted -> {
                    if (sorted.size() == 0) return;
                    for (var cursor = sorted.cursorAt(0); cursor.isValid(); cursor.next()) {
                        double score = nanToZero(weight * cursor.score());
                        if (!visitor.visit(cursor.member(), score)) return;
                    }
                }
                case SetValue set ->
                        set.forEach((bytes, offset, length) ->
                                visitor.visit(
                                        Arrays.copyOfRange(bytes, offset, offset + length),
                                        weight));
                default -> throw new IllegalStateException();
            }
        }
    }

    @FunctionalInterface
    private interface Visitor {

        /// @return true to continue
        boolean visit(byte[] member, double score);
    }

    /// A member of a union and its aggregated score so far.
    private static final class UnionEntry extends Dictionary.Node {

        private double score;

        UnionEntry(byte[] member, int hash, double score) {
            super(member, hash);
            this.score = score;
        }
    }

    private final Call call;
    private final Kind kind;
    private final int numKeysIndex;
    private final boolean isStore;
    private WeightedSource[] sources = new WeightedSource[0];
    private Aggregate aggregate = Aggregate.SUM;
    private boolean withScores;
    private long limit;
    private int maxMemberLength;

    /// @param numKeysIndex the index of the `numkeys` argument
    private SortedSetOperation(Call call, Kind kind, int numKeysIndex) {
        this.call = call;
        this.kind = kind;
        this.numKeysIndex = numKeysIndex;
        this.isStore = numKeysIndex == 2;
    }

    static void zUnion(Call call) {
        new SortedSetOperation(call, Kind.UNION, 1).parse().replyResult();
    }

    static void zInter(Call call) {
        new SortedSetOperation(call, Kind.INTER, 1).parse().replyResult();
    }

    static void zDiff(Call call) {
        new SortedSetOperation(call, Kind.DIFF, 1).parse().replyResult();
    }

    static void zInterCard(Call call) {
        new SortedSetOperation(call, Kind.CARDINALITY, 1).parse().replyCardinality();
    }

    static void zUnionStore(Call call) {
        new SortedSetOperation(call, Kind.UNION, 2).parse().store("zunionstore");
    }

    static void zInterStore(Call call) {
        new SortedSetOperation(call, Kind.INTER, 2).parse().store("zinterstore");
    }

    static void zDiffStore(Call call) {
        new SortedSetOperation(call, Kind.DIFF, 2).parse().store("zdiffstore");
    }

    private SortedSetOperation parse() {
        long numKeys = call.integer(numKeysIndex);
        if (numKeys < 1) {
            throw new CommandError(
                    "ERR at least 1 input key is needed for '"
                            + call.command().fullName()
                            + "' command");
        }
        if (numKeys > call.argCount() - numKeysIndex - 1) throw CommandError.syntax();
        @Nullable Value[] values = new Value[(int) numKeys];
        for (int i = 0; i < values.length; i++) values[i] = value(numKeysIndex + 1 + i);
        var weights = new double[values.length];
        Arrays.fill(weights, 1);
        parseOptions(numKeysIndex + 1 + values.length, weights);
        sources = new WeightedSource[values.length];
        for (int i = 0; i < values.length; i++)
            sources[i] = new WeightedSource(values[i], weights[i]);
        // Sort by size, smallest first: an empty set may decide the whole result, and scores are
        // summed in this order.
        if (kind != Kind.DIFF) Arrays.sort(sources, Comparator.comparingInt(WeightedSource::size));
        return this;
    }

    private @Nullable Value value(int keyIndex) {
        var entry = call.lookupRead(keyIndex);
        if (entry == null) return null;
        if (entry.value() instanceof SortedSetValue || entry.value() instanceof SetValue) {
            return entry.value();
        }
        throw CommandError.wrongType();
    }

    private void parseOptions(int from, double[] weights) {
        boolean supportsAggregation = kind == Kind.UNION || kind == Kind.INTER;
        for (int i = from; i < call.argCount(); i++) {
            int remaining = call.argCount() - i;
            if (supportsAggregation && remaining > weights.length && call.is(i, "WEIGHTS")) {
                for (int k = 0; k < weights.length; k++) weights[k] = weight(++i);
            } else if (supportsAggregation && remaining >= 2 && call.is(i, "AGGREGATE")) {
                aggregate = parseAggregate(++i);
            } else if (!isStore && kind != Kind.CARDINALITY && call.is(i, "WITHSCORES")) {
                withScores = true;
            } else if (kind == Kind.CARDINALITY && remaining >= 2 && call.is(i, "LIMIT")) {
                limit = call.integer(++i, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
            } else {
                throw CommandError.syntax();
            }
        }
    }

    private double weight(int argIndex) {
        double weight = FloatArguments.parse(call, argIndex);
        if (Double.isNaN(weight)) throw new CommandError("ERR weight value is not a float");
        return weight;
    }

    private Aggregate parseAggregate(int argIndex) {
        if (call.is(argIndex, "SUM")) return Aggregate.SUM;
        if (call.is(argIndex, "MIN")) return Aggregate.MIN;
        if (call.is(argIndex, "MAX")) return Aggregate.MAX;
        throw CommandError.syntax();
    }

    private void replyResult() {
        var result = compute();
        var reply = call.reply();
        SortedSets.begin(reply, result.size(), withScores);
        if (result.size() == 0) return;
        for (var cursor = result.cursorAt(0); cursor.isValid(); cursor.next()) {
            SortedSets.replyMember(reply, cursor, withScores);
        }
    }

    private void store(String event) {
        var result = compute();
        SortedSets.store(call, 1, SortedSets.compact(call, result, maxMemberLength), event);
    }

    private RankedSortedSet compute() {
        var result = new RankedSortedSet();
        switch (kind) {
            case UNION -> union(result);
            case INTER -> intersect(result);
            case DIFF, CARDINALITY -> subtract(result);
        }
        return result;
    }

    private void union(RankedSortedSet result) {
        var unionEntries = new Dictionary<UnionEntry>(KeyHash.seed());
        unionEntries.expand(sources[sources.length - 1].size());
        for (var source : sources) {
            source.forEach((member, score) -> {
                int hash = unionEntries.hash(member, 0, member.length);
                var unionEntry = unionEntries.find(member, 0, member.length, hash);
                if (unionEntry == null) {
                    call.reserveHeap(RankedNode.memory(member.length));
                    unionEntries.add(new UnionEntry(member, hash, score));
                } else {
                    unionEntry.score = aggregate.of(unionEntry.score, score);
                }
                return true;
            });
        }
        result.expand(unionEntries.size());
        if (unionEntries.size() == 0) return;
        long cursor = 0;
        do {
            cursor =
                    unionEntries.scan(
                            cursor, unionEntry -> add(result, unionEntry.key(), unionEntry.score));
        } while (cursor != 0);
    }

    private void intersect(RankedSortedSet result) {
        sources[0].forEach((member, firstScore) -> {
            double score = firstScore;
            for (int i = 1; i < sources.length; i++) {
                double otherScore = sources[i].score(member);
                if (Double.isNaN(otherScore)) return true;
                score = aggregate.of(score, otherScore * sources[i].weight());
            }
            add(result, member, score);
            return true;
        });
    }

    private void subtract(RankedSortedSet result) {
        sources[0].forEach((member, score) -> {
            for (int i = 1; i < sources.length; i++) {
                if (sources[i].contains(member)) return true;
            }
            add(result, member, score);
            return true;
        });
    }

    /// Executes ZINTERCARD, stopping at the limit.
    private void replyCardinality() {
        var cardinality = new long[1];
        sources[0].forEach((member, _) -> {
            for (int i = 1; i < sources.length; i++) {
                if (!sources[i].contains(member)) return true;
            }
            cardinality[0]++;
            return limit == 0 || cardinality[0] < limit;
        });
        call.reply().integer(cardinality[0]);
    }

    private void add(RankedSortedSet result, byte[] member, double score) {
        maxMemberLength = Math.max(maxMemberLength, member.length);
        call.reserveHeap(RankedNode.memory(member.length));
        result.add(member, score);
    }

    private static double nanToZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }
}
