package hearsay.node.persistence;

import hearsay.gossip.model.Slot;
import hearsay.node.keyspace.Value;
import hearsay.node.resp.Doubles;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses one entry according to its [Shape], across any number of input chunks. Keeps the
/// requested number of leading strings and its numbers. Parts after those strings go to the value
/// builder, or are skipped if there is none.
final class ShapeReader {

    private static final int MAX_DEPTH = 6;

    /// The longest record of numbers is a slot import with a range for every slot.
    private static final int MAX_NUMBERS = 2 * Slot.COUNT;

    /// Length bytes that denote special scores rather than decimal text.
    private static final int NAN = 253;

    private static final int INFINITY = 254;
    private static final int MAX_DECIMAL_LENGTH = 252;

    private static final Shape.Sequence EMPTY_SEQUENCE = Shape.sequence();

    /// Layouts of module data items, indexed by the opcode before each item. Opcode 0 ends the
    /// data.
    private static final Shape.Sequence[] MODULE_ITEM_LAYOUTS = {
        EMPTY_SEQUENCE,
        Shape.sequence(Shape.LENGTH),
        Shape.sequence(Shape.LENGTH),
        Shape.sequence(Shape.raw(4)),
        Shape.sequence(Shape.raw(8)),
        Shape.sequence(Shape.TEXT)
    };

    private final RdbInput in;
    private final RdbStringReader stringReader;

    /// The parser stack: at depth `d`, the next part is `nextIndex[d]` of `sequences[d]`, which has
    /// `repetitionsLeft[d]` repetitions left.
    private final Shape.Sequence[] sequences = new Shape.Sequence[MAX_DEPTH];

    private final int[] nextIndex = new int[MAX_DEPTH];
    private final long[] repetitionsLeft = new long[MAX_DEPTH];
    private int depth;

    private final byte[][] strings = new byte[2][];
    private int stringCount;
    private int stringsToKeep;
    private long[] numbers = new long[4];
    private int numberCount;
    private @Nullable ValueBuilder builder;

    private final byte[] decimalBuffer = new byte[MAX_DECIMAL_LENGTH];
    private int decimalLength = -1;
    private int decimalBytesRead;

    ShapeReader(RdbInput in) {
        this.in = in;
        this.stringReader = new RdbStringReader(in);
        Arrays.fill(sequences, EMPTY_SEQUENCE);
    }

    void start(Shape.Sequence entry, int keptStringCount) {
        start(entry, keptStringCount, null);
    }

    void start(Shape.Sequence entry, int keptStringCount, @Nullable ValueBuilder valueBuilder) {
        stringsToKeep = keptStringCount;
        builder = valueBuilder;
        stringCount = 0;
        numberCount = 0;
        depth = 0;
        push(entry, 1);
    }

    byte[] text(int index) {
        assert index < stringCount;
        return strings[index];
    }

    long number(int index) {
        return numbers[index];
    }

    List<Long> numbers() {
        return Arrays.stream(numbers, 0, numberCount).boxed().toList();
    }

    /// Returns the built value, or null if it is an empty collection.
    @Nullable Value value() {
        if (builder == null) throw new IllegalStateException("no value is being built");
        try {
            return builder.value();
        } catch (InvalidValueException e) {
            throw in.error(e.reason());
        }
    }

    /// Continues parsing. Returns false if more input is needed to complete the entry.
    boolean read() {
        try {
            return readShapes();
        } catch (InvalidValueException e) {
            throw in.error(e.reason());
        }
    }

    private boolean readShapes() {
        while (depth > 0) {
            int d = depth - 1;
            var current = sequences[d];
            if (nextIndex[d] == current.count()) {
                nextIndex[d] = 0;
                if (--repetitionsLeft[d] == 0) depth--;
            } else if (!read(current.get(nextIndex[d]))) {
                return false;
            }
        }
        return true;
    }

    private boolean read(Shape part) {
        // Fast path: most parts are strings, and need only this comparison.
        if (part == Shape.TEXT) return text();
        return switch (part) {
            case Shape.Text() -> text();
            case Shape.Length() -> number();
            case Shape.Raw(int size) -> readRaw(size);
            case Shape.Id() -> readStreamId();
            case Shape.Score() -> readScore();
            case Shape.DecimalScore() -> readDecimalScore();
            case Shape.Repeated(var repeated) -> readRepeated(repeated);
            case Shape.ModuleItems() -> readModuleItem();
        };
    }

    private boolean text() {
        boolean first = stringCount < stringsToKeep;
        if (!stringReader.read(first || builder != null)) return false;
        if (first) strings[stringCount++] = stringReader.take();
        else if (builder != null) builder.onString(stringReader.take());
        return completePart();
    }

    private boolean number() {
        if (!bufferLength(in)) return false;
        emitNumber(length(in));
        return completePart();
    }

    private boolean readRaw(int size) {
        if (!in.fillToken(size)) return false;
        long value = Endian.getLongLE(in.token(), 0);
        in.releaseToken();
        emitNumber(size < 8 ? value & ((1L << (8 * size)) - 1) : value);
        return completePart();
    }

    private boolean readStreamId() {
        if (!in.fillToken(16)) return false;
        long millis = Endian.getLongBE(in.token(), 0);
        long sequence = Endian.getLongBE(in.token(), 8);
        in.releaseToken();
        if (builder != null) builder.onStreamId(millis, sequence);
        return completePart();
    }

    private boolean readScore() {
        if (!in.fillToken(8)) return false;
        double score = Double.longBitsToDouble(Endian.getLongLE(in.token(), 0));
        in.releaseToken();
        if (builder != null) builder.onScore(score);
        return completePart();
    }

    private boolean readDecimalScore() {
        if (decimalLength < 0) {
            if (!in.fillToken(1)) return false;
            decimalLength = in.token()[0] & 0xff;
            decimalBytesRead = 0;
            in.releaseToken();
        }
        int expectedBytes = decimalLength >= NAN ? 0 : decimalLength;
        int copyLength = Math.min(expectedBytes - decimalBytesRead, in.available());
        in.copy(decimalBuffer, decimalBytesRead, copyLength);
        decimalBytesRead += copyLength;
        if (decimalBytesRead < expectedBytes) return false;
        double score = parseDecimalScore();
        decimalLength = -1;
        if (builder != null) builder.onScore(score);
        return completePart();
    }

    private double parseDecimalScore() {
        if (decimalLength == NAN) return Double.NaN;
        if (decimalLength > NAN) {
            boolean positive = decimalLength == INFINITY;
            return positive ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        }
        return Doubles.parse(decimalBuffer, 0, decimalBytesRead);
    }

    private boolean readRepeated(Shape.Sequence repeated) {
        if (!bufferLength(in)) return false;
        long count = length(in);
        if (count < 0) throw in.error("Invalid count " + Long.toUnsignedString(count));
        if (builder != null) builder.onCount(count);
        completePart();
        if (count > 0) push(repeated, count);
        return true;
    }

    private boolean readModuleItem() {
        if (!bufferLength(in)) return false;
        long opcode = length(in);
        if (opcode == 0) return completePart();
        if (opcode < 0 || opcode >= MODULE_ITEM_LAYOUTS.length) {
            throw in.error("Unknown kind of module data " + Long.toUnsignedString(opcode));
        }
        push(MODULE_ITEM_LAYOUTS[(int) opcode], 1);
        return true;
    }

    private boolean completePart() {
        nextIndex[depth - 1]++;
        return true;
    }

    private void push(Shape.Sequence sequence, long repetitions) {
        sequences[depth] = sequence;
        nextIndex[depth] = 0;
        repetitionsLeft[depth] = repetitions;
        depth++;
    }

    private void emitNumber(long number) {
        if (builder != null) builder.onNumber(number);
        else if (numberCount < MAX_NUMBERS) keep(number);
    }

    private void keep(long number) {
        if (numberCount == numbers.length) numbers = Arrays.copyOf(numbers, 2 * numberCount);
        numbers[numberCount++] = number;
    }

    /// Buffers a length, whose first byte may instead denote a special encoding.
    static boolean bufferLength(RdbInput in) {
        if (!in.fillToken(1)) return false;
        int first = in.token()[0] & 0xff;
        int size =
                switch (first >> 6) {
                    case 1 -> 2;
                    case 2 ->
                            first == RdbOpcode.LENGTH_32 ? 5 : first == RdbOpcode.LENGTH_64 ? 9 : 1;
                    default -> 1;
                };
        return in.fillToken(size);
    }

    /// Decodes the buffered length and releases its token.
    static long length(RdbInput in) {
        byte[] token = in.token();
        int first = token[0] & 0xff;
        long length;
        if (first < 0x40) length = first;
        else if (first < 0x80) length = (first & 0x3fL) << 8 | (token[1] & 0xff);
        else if (first == RdbOpcode.LENGTH_32) length = Endian.getIntBE(token, 1) & 0xffffffffL;
        else if (first == RdbOpcode.LENGTH_64) length = Endian.getLongBE(token, 1);
        else throw in.error("Unknown length encoding " + first);
        in.releaseToken();
        return length;
    }
}
