package hearsay.node.persistence;

import hearsay.node.encoding.Lzf;
import hearsay.node.resp.Decimal;
import java.util.Arrays;

/// Reads successive strings in any encoding, across any number of input chunks, or skips them
/// without allocating.
final class RdbStringReader {

    /// Maximum string length, limited by the size of a JVM array.
    private static final int MAX_LENGTH = Integer.MAX_VALUE - 16;

    private static final int MAX_PREALLOCATION = 1 << 16;
    private static final int NOT_COMPRESSED = -1;
    private static final byte[] EMPTY = {};

    private enum Phase {
        PREFIX,
        INTEGER,
        COMPRESSED_LENGTH,
        UNCOMPRESSED_LENGTH,
        BODY
    }

    private final RdbInput in;
    private Phase phase = Phase.PREFIX;
    private int integerSize;
    private long bodyLength;
    private long bodyBytesRead;
    private long uncompressedLength;
    private byte[] body = EMPTY;

    RdbStringReader(RdbInput in) {
        this.in = in;
    }

    /// Continues reading. Returns false if more input is needed. `keep` must not change within one
    /// string.
    boolean read(boolean keep) {
        var shortString = keep && phase == Phase.PREFIX ? in.tryReadShortString() : null;
        if (shortString != null) {
            body = shortString;
            return true;
        }
        while (true) {
            boolean progressed =
                    switch (phase) {
                        case PREFIX -> readPrefix(keep);
                        case INTEGER -> readInteger();
                        case COMPRESSED_LENGTH -> readCompressedLength();
                        case UNCOMPRESSED_LENGTH -> readUncompressedLength(keep);
                        case BODY -> readBody(keep);
                    };
            if (!progressed) return false;
            if (phase == Phase.PREFIX) return true;
        }
    }

    /// Returns the string that was just read and kept.
    byte[] take() {
        var taken = body;
        body = EMPTY;
        return taken;
    }

    private boolean readPrefix(boolean keep) {
        if (!ShapeReader.bufferLength(in)) return false;
        int firstByte = in.token()[0] & 0xff;
        if (firstByte < RdbOpcode.INT8) {
            uncompressedLength = NOT_COMPRESSED;
            startBody(ShapeReader.length(in), keep);
            return true;
        }
        phase =
                switch (firstByte) {
                    case RdbOpcode.INT8, RdbOpcode.INT16, RdbOpcode.INT32 -> Phase.INTEGER;
                    case RdbOpcode.LZF -> Phase.COMPRESSED_LENGTH;
                    default ->
                            throw in.error(
                                    "Unknown RDB string encoding type " + (firstByte & 0x3f));
                };
        integerSize = 1 << (firstByte & 3);
        in.releaseToken();
        return true;
    }

    private boolean readInteger() {
        if (!in.fillToken(integerSize)) return false;
        byte[] token = in.token();
        int value = token[integerSize - 1];
        for (int i = integerSize - 2; i >= 0; i--) value = value << 8 | (token[i] & 0xff);
        in.releaseToken();
        body = Decimal.bytes(value);
        phase = Phase.PREFIX;
        return true;
    }

    private boolean readCompressedLength() {
        if (!ShapeReader.bufferLength(in)) return false;
        bodyLength = ShapeReader.length(in);
        phase = Phase.UNCOMPRESSED_LENGTH;
        return true;
    }

    private boolean readUncompressedLength(boolean keep) {
        if (!ShapeReader.bufferLength(in)) return false;
        uncompressedLength = ShapeReader.length(in);
        checkLength(uncompressedLength);
        checkLength(bodyLength);
        startBody(bodyLength, keep);
        return true;
    }

    private void startBody(long length, boolean keep) {
        checkLength(length);
        bodyLength = length;
        bodyBytesRead = 0;
        body = keep ? new byte[(int) Math.min(length, MAX_PREALLOCATION)] : EMPTY;
        phase = Phase.BODY;
    }

    private void checkLength(long length) {
        if (length < 0 || length > MAX_LENGTH) {
            throw in.error("Invalid string length " + Long.toUnsignedString(length));
        }
    }

    private boolean readBody(boolean keep) {
        int taken = (int) Math.min(bodyLength - bodyBytesRead, in.available());
        if (keep) {
            ensureCapacity(taken);
            in.copy(body, (int) bodyBytesRead, taken);
        } else {
            in.skip(taken);
        }
        bodyBytesRead += taken;
        if (bodyBytesRead < bodyLength) return false;
        if (keep && uncompressedLength != NOT_COMPRESSED) decompress();
        phase = Phase.PREFIX;
        return true;
    }

    private void ensureCapacity(int additional) {
        long needed = bodyBytesRead + additional;
        if (needed <= body.length) return;
        body = Arrays.copyOf(body, (int) Math.min(bodyLength, Math.max(needed, body.length * 2L)));
    }

    private void decompress() {
        boolean lengthMatches =
                Lzf.decompressedLength(body, 0, (int) bodyLength) == uncompressedLength;
        var decompressed = allocate(lengthMatches ? (int) uncompressedLength : 0);
        if (!lengthMatches || !Lzf.decompress(body, 0, (int) bodyLength, decompressed)) {
            throw in.error("Invalid LZF compressed string");
        }
        body = decompressed;
    }

    /// Allocates the decompression buffer. A few valid bytes can expand enormously, so running out
    /// of memory is reported as an input error and the node survives.
    private byte[] allocate(int length) {
        try {
            return new byte[length];
        } catch (OutOfMemoryError _) {
            throw in.error("Not enough memory for a string of " + length + " bytes");
        }
    }
}
