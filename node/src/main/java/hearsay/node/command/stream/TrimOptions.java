package hearsay.node.command.stream;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.resp.Decimal;
import hearsay.node.stream.StreamDeletePolicy;
import hearsay.node.stream.StreamId;
import hearsay.node.stream.TrimStrategy;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The trimming options of XADD and XTRIM, and the position of XADD's ID argument.
///
/// Source: Redis documentation of XADD and XTRIM.
final class TrimOptions {

    private static final byte[] EXACT_OPERATOR = "=".getBytes(StandardCharsets.US_ASCII);

    /// Default limit on the stream nodes an approximate trim removes, so that it does not stall
    /// clients.
    private static final int DEFAULT_NODE_LIMIT = 100;

    private static final long FALLBACK_LIMIT = 10_000;
    private static final long MAX_LIMIT = 1_000_000;

    /// Index of the ID argument, or one past the last argument.
    int idIndex;

    /// The ID given to XADD, or null for `*`.
    @Nullable StreamId id;

    boolean noMakeStream;
    @Nullable TrimStrategy strategy;

    /// The KEEPREF, DELREF or ACKED option, if given.
    private Optional<StreamDeletePolicy> deletePolicy = Optional.empty();

    /// ID of the last entry considered for removal.
    private StreamId lastVisitedId = StreamId.MIN;

    private final Call call;
    private int thresholdIndex;
    private boolean approximate;
    private long maxLength;
    private @Nullable StreamId minId;
    private boolean hasLimit;
    private long limit;

    private TrimOptions(Call call) {
        this.call = call;
    }

    static TrimOptions parseXadd(Call call) {
        var options = new TrimOptions(call);
        options.parse(true);
        return options;
    }

    static TrimOptions parseXtrim(Call call) {
        var options = new TrimOptions(call);
        options.parse(false);
        return options;
    }

    private void parse(boolean isXadd) {
        int count = call.argCount();
        int i = 2;
        for (; i < count; i++) {
            boolean hasValue = i + 1 < count;
            if (isXadd && call.is(i, "*")) {
                break;
            } else if (call.is(i, "MAXLEN") && hasValue) {
                i = parseThreshold(i + 1);
                maxLength = call.integer(i);
                if (maxLength < 0) throw new CommandError("ERR The MAXLEN argument must be >= 0.");
            } else if (call.is(i, "MINID") && hasValue) {
                i = parseThreshold(i + 1);
                minId = StreamIds.parseStrict(call, i);
            } else if (call.is(i, "LIMIT") && hasValue) {
                limit = call.integer(++i);
                if (limit < 0) throw new CommandError("ERR The LIMIT argument must be >= 0.");
                hasLimit = true;
            } else if (isXadd && call.is(i, "NOMKSTREAM")) {
                noMakeStream = true;
            } else if (deletePolicy.isEmpty() && isDeletePolicy(i)) {
                deletePolicy = Optional.ofNullable(StreamDeletePolicy.fromArgument(call.args(), i));
            } else if (isXadd) {
                id = StreamIds.parseForAdd(call, i);
                break;
            } else {
                throw CommandError.syntax();
            }
        }
        idIndex = i;
        resolveLimit(isXadd);
        if (thresholdIndex == 0) return;
        strategy =
                minId == null
                        ? new TrimStrategy.MaxLen(maxLength, approximate, limit)
                        : new TrimStrategy.MinId(minId, approximate, limit);
    }

    private boolean isDeletePolicy(int i) {
        return call.isSupportedKeyword(i, "KEEPREF")
                || call.isSupportedKeyword(i, "DELREF")
                || call.isSupportedKeyword(i, "ACKED");
    }

    /// Trims the stream.
    ///
    /// @return the number of entries removed
    long run(StreamValue stream) {
        if (strategy == null) return 0;
        return switch (deletePolicy.orElse(StreamDeletePolicy.KEEPREF)) {
            case KEEPREF -> stream.entries().trim(strategy);
            case DELREF ->
                    stream.entries()
                            .trim(
                                    strategy,
                                    id -> {
                                        lastVisitedId = id;
                                        var _ = stream.removeFromPendingLists(id);
                                        return true;
                                    });
            case ACKED ->
                    stream.entries()
                            .trim(
                                    strategy,
                                    id -> {
                                        lastVisitedId = id;
                                        return !stream.isReferenced(id);
                                    });
        };
    }

    /// Skips an optional `~` or `=` and returns the index of the threshold argument.
    private int parseThreshold(int from) {
        if (thresholdIndex > 0) {
            throw new CommandError(
                    "ERR syntax error, MAXLEN and MINID options at the same time are not"
                            + " compatible");
        }
        thresholdIndex = from;
        if (from + 1 < call.argCount()) {
            approximate = call.is(from, "~");
            if (approximate || call.is(from, "=")) thresholdIndex++;
        }
        return thresholdIndex;
    }

    private void resolveLimit(boolean isXadd) {
        if (limit != 0 && thresholdIndex == 0) {
            throw new CommandError(
                    "ERR syntax error, LIMIT cannot be used without specifying a trimming"
                            + " strategy");
        }
        if (!isXadd && thresholdIndex == 0) {
            throw new CommandError(
                    "ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        if (call.session().isReplicated()) {
            limit = 0;
        } else if (hasLimit && !approximate) {
            throw new CommandError(
                    "ERR syntax error, LIMIT cannot be used without the special ~ option");
        } else if (!hasLimit && approximate) {
            long maxNodeEntries = call.server().settings().values().streamNodeMaxEntries();
            limit = maxNodeEntries > MAX_LIMIT ? MAX_LIMIT : DEFAULT_NODE_LIMIT * maxNodeEntries;
            if (limit <= 0) limit = FALLBACK_LIMIT;
            limit = Math.min(limit, MAX_LIMIT);
        }
    }

    /// Rewrites an approximate trim as an exact one for propagation. Replicas must remove the same
    /// entries even if their stream node boundaries differ.
    void rewriteAsExact(byte[][] args, StreamValue stream) {
        if (!approximate) return;
        args[thresholdIndex - 1] = EXACT_OPERATOR;
        args[thresholdIndex] =
                minId == null ? Decimal.bytes(stream.length()) : propagatedMinId(stream).toBytes();
    }

    /// Returns the MINID threshold to propagate, which spans only the entries that this trim
    /// visited. With [StreamDeletePolicy#ACKED], entries before it may remain.
    private StreamId propagatedMinId(StreamValue stream) {
        boolean trimsPerEntry =
                deletePolicy.orElse(StreamDeletePolicy.KEEPREF) != StreamDeletePolicy.KEEPREF;
        return trimsPerEntry ? lastVisitedId.next() : stream.entries().firstStoredId();
    }

    boolean isApproximate() {
        return approximate;
    }
}
