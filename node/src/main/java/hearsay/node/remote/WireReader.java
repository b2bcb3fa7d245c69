package hearsay.node.remote;

import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Reads the output of [WireWriter] as untrusted input. Any input yields either an in-range value
/// or [MalformedException], and never causes a larger allocation than its size justifies.
final class WireReader {

    /// Thrown for bytes that are not in our wire format.
    static final class MalformedException extends Exception {
        MalformedException(String reason) {
            super(reason, null, false, false);
        }
    }

    private final ByteBuffer buffer;

    WireReader(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    int remaining() {
        return buffer.remaining();
    }

    void expectEnd() throws MalformedException {
        if (buffer.hasRemaining()) throw new MalformedException(remaining() + " trailing bytes");
    }

    int readByte() throws MalformedException {
        try {
            return buffer.get() & 0xFF;
        } catch (BufferUnderflowException _) {
            throw new MalformedException("truncated message");
        }
    }

    long readVarint() throws MalformedException {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int octet = readByte();
            if (shift == 63 && octet > 1) break;
            value |= (octet & 0x7FL) << shift;
            if (octet < 0x80) return value;
        }
        throw new MalformedException("a number exceeds 64 bits");
    }

    int readVarint(int max) throws MalformedException {
        long value = readVarint();
        if (value < 0 || value > max)
            throw new MalformedException(value + " exceeds the maximum of " + max);
        return (int) value;
    }

    /// Reads a Unix time in seconds: unsigned 32 bits, as on Redis' own bus.
    long readSeconds() throws MalformedException {
        long value = readVarint();
        if (value >>> Integer.SIZE != 0) throw new MalformedException("invalid Unix time " + value);
        return value;
    }

    long readFixedLong() throws MalformedException {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 8) value |= (long) readByte() << shift;
        return value;
    }

    boolean readBoolean() throws MalformedException {
        int octet = readByte();
        if (octet > 1) throw new MalformedException("invalid boolean " + octet);
        return octet == 1;
    }

    byte[] readBytes(int length) throws MalformedException {
        if (length > remaining()) throw new MalformedException("truncated message");
        var bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    byte[] readSizedBytes() throws MalformedException {
        return readBytes(readVarint(remaining()));
    }

    String readString() throws MalformedException {
        try {
            CharBuffer text =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(readSizedBytes()));
            return text.toString();
        } catch (CharacterCodingException _) {
            throw new MalformedException("invalid UTF-8");
        }
    }

    Payload readPayload() throws MalformedException {
        return new Payload(readSizedBytes());
    }

    /// Reads the count of items that follow, each of which takes at least `minItemBytes` bytes.
    int readCount(int minItemBytes) throws MalformedException {
        return readVarint(remaining() / minItemBytes);
    }

    NodeId readNodeId() throws MalformedException {
        NodeId id = readNullableNodeId();
        if (id == null) throw new MalformedException("missing node ID");
        return id;
    }

    @Nullable NodeId readNullableNodeId() throws MalformedException {
        return switch (readByte()) {
            case WireWriter.NO_ID -> null;
            case WireWriter.HEX_ID -> new NodeId(toHex(readBytes(NodeId.LENGTH / 2)));
            case WireWriter.TEXT_ID -> {
                var text = new String(readBytes(NodeId.LENGTH), StandardCharsets.US_ASCII);
                if (!NodeId.isValid(text)) throw new MalformedException("invalid node ID");
                yield new NodeId(text);
            }
            default -> throw new MalformedException("unknown node ID encoding");
        };
    }

    SlotSet readSlots() throws MalformedException {
        return switch (readByte()) {
            case WireWriter.NO_SLOTS -> SlotSet.EMPTY;
            case WireWriter.SLOT_RANGES -> readSlotRanges();
            case WireWriter.SLOT_BITMAP -> SlotSet.fromBytes(readBytes(SlotSet.BYTES), 0);
            default -> throw new MalformedException("unknown slot encoding");
        };
    }

    private SlotSet readSlotRanges() throws MalformedException {
        var slots = new SlotSet.Builder();
        int count = readCount(2);
        for (int i = 0; i < count; i++) {
            int first = readVarint(Slot.COUNT - 1);
            int last = readVarint(Slot.COUNT - 1);
            if (first > last)
                throw new MalformedException("invalid slot range from " + first + " to " + last);
            for (int slot = first; slot <= last; slot++) slots.add(slot);
        }
        return slots.build();
    }

    private static String toHex(byte[] bytes) {
        var text = new char[bytes.length * 2];
        for (int i = 0; i < bytes.length; i++) {
            text[2 * i] = Character.forDigit(bytes[i] >> 4 & 15, 16);
            text[2 * i + 1] = Character.forDigit(bytes[i] & 15, 16);
        }
        return new String(text);
    }
}
