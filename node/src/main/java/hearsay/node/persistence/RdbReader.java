package hearsay.node.persistence;

import hearsay.node.keyspace.ValueSettings;
import hearsay.node.version.ServerVersion;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// An incremental parser for every RDB version the node supports. Accepts chunks of any size and
/// reports to an [RdbSink]. An RDB file consists of the magic string, records that each start with
/// an opcode, the EOF opcode and a checksum.
///
/// [#feed] consumes what it can and returns immediately. It never blocks or rescans input, so
/// parsing time is linear in the size of a value. It consumes nothing after the checksum, because
/// the rest belongs to whatever follows, such as the command stream after a snapshot. Memory is
/// allocated as a value's bytes arrive, not from its declared length.
///
/// Every value is fully validated, as with `sanitize-dump-payload yes` in Redis, and is converted
/// to the encoding that the settings require.
///
/// After an [RdbException] or an exception from the sink, every further call rethrows that
/// exception.
public final class RdbReader {

    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;

    private static final Shape.Sequence NUMBER = Shape.sequence(Shape.LENGTH);
    private static final Shape.Sequence TWO_NUMBERS = Shape.sequence(Shape.LENGTH, Shape.LENGTH);
    private static final Shape.Sequence ONE_STRING = Shape.sequence(Shape.TEXT);
    private static final Shape.Sequence TWO_STRINGS = Shape.sequence(Shape.TEXT, Shape.TEXT);
    private static final Shape.Sequence BYTE = Shape.sequence(Shape.raw(1));
    private static final Shape.Sequence SECONDS = Shape.sequence(Shape.raw(4));
    private static final Shape.Sequence MILLIS = Shape.sequence(Shape.raw(8));
    private static final Shape.Sequence MODULE_AUX =
            Shape.sequence(Shape.LENGTH, Shape.LENGTH, Shape.LENGTH, Shape.MODULE_ITEMS);

    private static final Shape.Sequence THREE_NUMBERS =
            Shape.sequence(Shape.LENGTH, Shape.LENGTH, Shape.LENGTH);
    private static final Shape.Sequence SLOT_IMPORT =
            Shape.sequence(Shape.TEXT, Shape.repeated(Shape.LENGTH, Shape.LENGTH));

    private enum Phase {
        MAGIC,
        OPCODE,
        RECORD,
        CHECKSUM,
        FINISHED
    }

    private final RdbSink sink;
    private final ValueSettings settings;
    private final boolean verifyChecksum;
    private final RdbInput in = new RdbInput();
    private final ShapeReader shapeReader = new ShapeReader(in);
    private Phase phase = Phase.MAGIC;
    private int version;
    private int opcode;
    private boolean isKey;
    private RdbType keyType = RdbType.STRING;
    private KeyAttributes attributes = KeyAttributes.NONE;
    private @Nullable RuntimeException failure;

    /// @param settings the limits of the compact encodings
    public RdbReader(RdbSink sink, ValueSettings settings) {
        this(sink, settings, true);
    }

    /// @param verifyChecksum true to verify the checksum
    public RdbReader(RdbSink sink, ValueSettings settings, boolean verifyChecksum) {
        this.sink = sink;
        this.settings = settings;
        this.verifyChecksum = verifyChecksum;
    }

    /// Parses a chunk and returns the number of bytes consumed: all of them, unless the RDB ends
    /// within the chunk.
    public int feed(byte[] bytes, int from, int length) {
        if (failure != null) throw failure;
        in.setChunk(bytes, from, length);
        try {
            while (phase != Phase.FINISHED && step()) {}
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
        return in.finishChunk(from);
    }

    /// Returns whether the RDB has been read completely and, if verification is enabled, its
    /// checksum is correct.
    public boolean isFinished() {
        return phase == Phase.FINISHED;
    }

    /// Signals the end of input. Throws if the RDB is incomplete.
    public void endOfInput() {
        if (failure != null) throw failure;
        if (isFinished()) return;
        var truncated = new RdbException("Unexpected EOF reading RDB file", in.offset());
        failure = truncated;
        throw truncated;
    }

    /// Returns the number of bytes read so far.
    public long offset() {
        return in.offset();
    }

    /// Performs one parsing step. Returns false if more input is needed.
    private boolean step() {
        return switch (phase) {
            case MAGIC -> readMagic();
            case OPCODE -> readOpcode();
            case RECORD -> readRecord();
            case CHECKSUM -> readChecksum();
            case FINISHED -> false;
        };
    }

    private boolean readMagic() {
        if (!in.fillToken(9)) return false;
        var magic = new String(in.token(), 0, 9, StandardCharsets.ISO_8859_1);
        if (!magic.startsWith("REDIS") && !magic.startsWith("VALKEY")) {
            throw in.error("Wrong signature trying to load DB from file");
        }
        var digits = magic.substring(magic.startsWith("REDIS") ? 5 : 6);
        if (!digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw in.error("Wrong signature trying to load DB from file");
        }
        version = Integer.parseInt(digits);
        if (magic.startsWith("VALKEY") && !settings.version().usesValkeyRdb()) {
            throw in.error("Wrong signature trying to load DB from file")
                    .withCompatibleVersions(ServerVersion.versionsThatRead(version));
        }
        if (version < 1 || !settings.version().canReadRdb(version)) {
            throw in.error("Can't handle RDB format version " + version)
                    .withCompatibleVersions(ServerVersion.versionsThatRead(version));
        }
        in.releaseToken();
        phase = Phase.OPCODE;
        return true;
    }

    private boolean readOpcode() {
        if (!in.fillToken(1)) return false;
        opcode = in.token()[0] & 0xff;
        if (opcode == RdbOpcode.EOF) {
            in.releaseToken();
            in.finishChecksum();
            phase = version >= FIRST_VERSION_WITH_CHECKSUM ? Phase.CHECKSUM : Phase.FINISHED;
            return true;
        }
        var shape = resolveShape();
        in.releaseToken();
        if (isKey) shapeReader.start(shape, 1, ValueBuilders.of(keyType, settings));
        else shapeReader.start(shape, 2);
        phase = Phase.RECORD;
        return true;
    }

    private Shape.Sequence resolveShape() {
        isKey = false;
        if (opcode == RdbOpcode.SLOT_IMPORT && settings.version().usesValkeyRdb())
            return SLOT_IMPORT;
        return switch (opcode) {
            case RdbOpcode.FUNCTION2 -> ONE_STRING;
            case RdbOpcode.SLOT_INFO -> THREE_NUMBERS;
            case RdbOpcode.MODULE_AUX -> MODULE_AUX;
            case RdbOpcode.IDLE, RdbOpcode.SELECTDB -> NUMBER;
            case RdbOpcode.FREQ -> BYTE;
            case RdbOpcode.AUX -> TWO_STRINGS;
            case RdbOpcode.RESIZEDB -> TWO_NUMBERS;
            case RdbOpcode.EXPIRETIME_MS -> MILLIS;
            case RdbOpcode.EXPIRETIME -> SECONDS;
            case RdbOpcode.FUNCTION_PRE_GA ->
                    throw in.error("Pre-release function format not supported.");
            default -> {
                var type = RdbType.of(opcode, settings.version());
                if (type == null) throw in.error("Unknown RDB type or opcode " + opcode);
                if (type == RdbType.MODULE_2) {
                    throw in.error("The RDB file contains module data I can't load");
                }
                keyType = type;
                isKey = true;
                yield RdbLayout.forKeyAndValue(type);
            }
        };
    }

    private boolean readRecord() {
        if (!shapeReader.read()) return false;
        phase = Phase.OPCODE;
        emitRecord();
        return true;
    }

    private void emitRecord() {
        switch (opcode) {
            case RdbOpcode.FUNCTION2 -> sink.onFunction(shapeReader.text(0));
            case RdbOpcode.SLOT_INFO -> {}
            case RdbOpcode.SLOT_IMPORT ->
                    sink.onSlotImport(
                            SlotImportRecord.of(
                                    decodeLatin1(shapeReader.text(0)), shapeReader.numbers()));
            case RdbOpcode.MODULE_AUX -> sink.onModuleAux(shapeReader.number(0));
            case RdbOpcode.IDLE -> setIdleSeconds(shapeReader.number(0));
            case RdbOpcode.FREQ -> setFrequency((int) shapeReader.number(0) & 0xff);
            case RdbOpcode.AUX ->
                    sink.onAux(
                            decodeLatin1(shapeReader.text(0)), decodeLatin1(shapeReader.text(1)));
            case RdbOpcode.SELECTDB -> sink.onSelectDb(checkedDatabase(shapeReader.number(0)));
            case RdbOpcode.RESIZEDB -> sink.onResizeDb(checkedCount(0), checkedCount(1));
            case RdbOpcode.EXPIRETIME_MS -> setExpireAt(shapeReader.number(0));
            case RdbOpcode.EXPIRETIME -> setExpireAt((int) shapeReader.number(0) * 1000L);
            default -> emitKey();
        }
    }

    private void emitKey() {
        var keyAttributes = attributes;
        attributes = KeyAttributes.NONE;
        var value = shapeReader.value();
        if (value == null) sink.onEmptyKey(shapeReader.text(0), keyType);
        else sink.value(shapeReader.text(0), value, keyAttributes);
    }

    private long checkedCount(int index) {
        long count = shapeReader.number(index);
        if (count < 0) throw in.error("Invalid count " + Long.toUnsignedString(count));
        return count;
    }

    private int checkedDatabase(long db) {
        if (db < 0 || db > Integer.MAX_VALUE) {
            throw in.error("Invalid database number " + Long.toUnsignedString(db));
        }
        return (int) db;
    }

    private void setExpireAt(long millis) {
        attributes = new KeyAttributes(millis, attributes.idleSeconds(), attributes.frequency());
    }

    /// Sets the idle time. As in Redis, a value that overflows a signed number counts as unknown.
    private void setIdleSeconds(long seconds) {
        long idle = Math.max(seconds, KeyAttributes.ABSENT);
        attributes = new KeyAttributes(attributes.expireAtMillis(), idle, attributes.frequency());
    }

    private void setFrequency(int counter) {
        attributes =
                new KeyAttributes(attributes.expireAtMillis(), attributes.idleSeconds(), counter);
    }

    private boolean readChecksum() {
        if (!in.fillToken(8)) return false;
        long storedChecksum = Endian.getLongLE(in.token(), 0);
        if (verifyChecksum && storedChecksum != 0 && storedChecksum != in.checksum()) {
            throw in.error(
                    "Wrong RDB checksum expected: (%x) but got (%x): RDB CRC error"
                            .formatted(in.checksum(), storedChecksum));
        }
        in.releaseToken();
        phase = Phase.FINISHED;
        return true;
    }

    private static String decodeLatin1(byte[] text) {
        return new String(text, StandardCharsets.ISO_8859_1);
    }
}
