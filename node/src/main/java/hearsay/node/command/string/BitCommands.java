package hearsay.node.command.string;

import static hearsay.node.dispatch.Command.command;

import hearsay.gossip.version.Difference;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.encoding.BitArray;
import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.StringValue;
import hearsay.node.resp.Decimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Bitmap commands. BITFIELD is in [BitFieldCommands] and BITOP is in [BitOpCommand].
///
/// Source: Redis documentation, "Bitmap commands".
public final class BitCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("BITCOUNT",    -2, "READONLY",      "1 RO ACCESS",                       BitCommands::bitCount),
            command("BITFIELD",    -2, "WRITE DENYOOM", "1 RW UPDATE ACCESS VARIABLE_FLAGS", BitFieldCommands::bitField),
            command("BITFIELD_RO", -2, "READONLY FAST", "1 RO ACCESS",                       BitFieldCommands::bitFieldReadOnly),
            command("BITOP",       -4, "WRITE DENYOOM", "2 OW UPDATE;3..-1 RO ACCESS",       BitOpCommand::run).keywordsSince("DIFF DIFF1 ANDOR ONE", "8.2", "-"),
            command("BITPOS",      -3, "READONLY",      "1 RO ACCESS",                       BitCommands::bitPos),
            command("GETBIT",       3, "READONLY FAST", "1 RO ACCESS",                       BitCommands::getBit),
            command("SETBIT",       4, "WRITE DENYOOM", "1 RW ACCESS UPDATE",                BitCommands::setBit));
    // spotless:on

    private static final String OFFSET_ERROR = "ERR bit offset is not an integer or out of range";
    private static final String BIT_ERROR = "ERR bit is not an integer or out of range";

    private BitCommands() {}

    private static void setBit(Call call) {
        long bit = parseOffset(call, 2, 0);
        long bitValue = call.integer(3, 0, 1, BIT_ERROR);
        var entry = call.lookupWrite(1);
        var value = Call.asString(entry);
        int oldLength = value == null ? -1 : value.length();
        entry = growToFit(call, entry, value, bit);
        var raw = (StringValue.Raw) entry.value();
        long oldBit = BitArray.get(raw.array(), raw.length(), bit, 1);
        if (oldBit != bitValue || raw.length() != oldLength) {
            BitArray.set(raw.writableArray(), bit, 1, bitValue);
            call.signalModified(entry, EventClass.STRING, "setbit");
        }
        call.reply().integer(oldBit);
    }

    private static void getBit(Call call) {
        long bit = parseOffset(call, 2, 0);
        var value = Call.asString(call.lookupRead(1));
        if (value == null) {
            call.reply().integer(0);
        } else {
            call.reply().integer(BitArray.get(backingArray(value), value.length(), bit, 1));
        }
    }

    /// @param from index of the range's start argument
    /// @param unitFirst true to report an invalid unit before an invalid end
    private static void checkRange(Call call, int from, boolean unitFirst) {
        if (call.argCount() > from + 3) throw CommandError.syntax();
        boolean hasUnit = call.argCount() == from + 3;
        for (int i = from; i < Math.min(from + 2, call.argCount()); i++) {
            if (i > from && hasUnit && unitFirst) checkUnit(call, from + 2);
            var _ = call.integer(i);
        }
        if (hasUnit) checkUnit(call, from + 2);
    }

    private static void checkUnit(Call call, int argIndex) {
        var _ = isBitUnit(call, argIndex);
    }

    private static void bitCount(Call call) {
        boolean mayOmitEnd = call.version().has(Difference.BITCOUNT_END_IS_OPTIONAL);
        boolean omitsEnd = call.argCount() == 3;
        if (call.version().has(Difference.BIT_RANGE_CHECKED_FIRST)) {
            if (omitsEnd && !mayOmitEnd) throw CommandError.syntax();
            checkRange(call, 2, mayOmitEnd);
        }
        var value = Call.asString(call.lookupRead(1));
        if (value == null) {
            call.reply().integer(0);
            return;
        }
        int count = call.argCount();
        if (count == 2) {
            call.reply()
                    .integer(BitArray.countSetBits(backingArray(value), 0, 8L * value.length()));
            return;
        }
        boolean isValidArity = omitsEnd ? mayOmitEnd : count <= 5;
        if (!isValidArity) throw CommandError.syntax();
        long start = call.integer(2);
        long end = omitsEnd ? -1 : call.integer(3);
        if (start < 0 && end < 0 && start > end) {
            call.reply().integer(0);
            return;
        }
        boolean inBits = count == 5 && isBitUnit(call, 4);
        long totalLength = inBits ? 8L * value.length() : value.length();
        long from = resolvePosition(start, totalLength);
        long to = Math.min(resolvePosition(end, totalLength), totalLength - 1) + 1;
        if (!inBits) {
            from = Math.min(from, totalLength) * 8;
            to *= 8;
        }
        call.reply().integer(BitArray.countSetBits(backingArray(value), from, to));
    }

    private static void bitPos(Call call) {
        long bit = call.integer(2);
        if (bit != 0 && bit != 1) throw new CommandError("ERR The bit argument must be 1 or 0.");
        if (call.version().has(Difference.BIT_RANGE_CHECKED_FIRST)) checkRange(call, 3, true);
        var value = Call.asString(call.lookupRead(1));
        if (value == null) {
            call.reply().integer(bit == 1 ? -1 : 0);
            return;
        }
        int count = call.argCount();
        if (count > 6) throw CommandError.syntax();
        long start = count > 3 ? call.integer(3) : 0;
        boolean inBits = count > 5 && isBitUnit(call, 5);
        long totalLength = inBits ? 8L * value.length() : value.length();
        long end = count > 4 ? call.integer(4) : totalLength - 1;
        long from = resolvePosition(start, totalLength);
        long to = Math.min(resolvePosition(end, totalLength), totalLength - 1) + 1;
        if (from >= to) {
            call.reply().integer(-1);
            return;
        }
        if (!inBits) {
            from *= 8;
            to *= 8;
        }
        long position = BitArray.find(backingArray(value), bit == 1, from, to);
        // Without an explicit end, the string counts as padded with infinitely many zeros.
        if (position < 0 && bit == 0 && count <= 4) position = to;
        call.reply().integer(position);
    }

    /// Parses a bit offset. `#7` means 7 times `fieldBits`.
    ///
    /// @param fieldBits field width in bits, or 0 if the `#` form is not allowed
    static long parseOffset(Call call, int index, int fieldBits) {
        var args = call.args();
        int pos = args.offset(index);
        int length = args.length(index);
        boolean isFieldIndex = fieldBits > 0 && length > 0 && args.buffer()[pos] == '#';
        if (isFieldIndex) {
            pos++;
            length--;
        }
        if (!Decimal.isLong(args.buffer(), pos, length)) throw new CommandError(OFFSET_ERROR);
        long offset = Decimal.parse(args.buffer(), pos, length);
        if (isFieldIndex) offset *= fieldBits;
        // Commands from the master bypass proto-max-bulk-len; only the JVM's array limit applies.
        long maxBytes = StringValue.MAX_LENGTH - 8;
        if (!call.session().isReplicated())
            maxBytes = Math.min(maxBytes, call.server().settings().network().protoMaxBulkLen());
        if (offset < 0 || offset >>> 3 >= maxBytes) throw new CommandError(OFFSET_ERROR);
        return offset;
    }

    /// Returns the entry for the key in argument 1, created or grown so that it holds a
    /// [StringValue.Raw] that contains the given bit.
    ///
    /// @param entry the key's entry, or null if there is none
    /// @param value the entry's string
    static Entry growToFit(
            Call call, @Nullable Entry entry, @Nullable StringValue value, long bit) {
        int length = (int) (bit >>> 3) + 1;
        if (value == null || value.length() < length) call.reserveHeap(length);
        else if (value.isShared()) call.reserveHeap(value.length());
        if (entry == null || value == null) return call.add(1, StringValue.raw(new byte[length]));
        var raw = value.raw();
        if (raw == value && raw.length() >= length) return entry;
        raw.grow(length);
        call.db().replace(entry, raw);
        return entry;
    }

    /// Returns the backing array, for reading only. It may be longer than the string.
    static byte[] backingArray(StringValue value) {
        return switch (value) {
            case StringValue.Int number -> number.bytes();
            case StringValue.Embedded text -> text.array();
            case StringValue.Raw raw -> raw.array();
        };
    }

    private static boolean isBitUnit(Call call, int index) {
        if (call.is(index, "BIT")) return true;
        if (call.is(index, "BYTE")) return false;
        throw CommandError.syntax();
    }

    /// Resolves a negative position relative to the end, clamped to 0.
    private static long resolvePosition(long position, long totalLength) {
        return position < 0 ? Math.max(0, totalLength + position) : position;
    }
}
