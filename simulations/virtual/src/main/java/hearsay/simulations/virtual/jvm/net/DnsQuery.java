package hearsay.simulations.virtual.jvm.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.InetAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// A DNS query with one question, in the format of RFC 1035, section 4.1.
///
/// @param question the question section, which a response repeats
record DnsQuery(short id, String name, short type, ByteBuffer question) {

    private static final int HEADER_BYTES = 12;
    private static final int ANSWER_BYTES = 16;
    private static final short TYPE_A = 1;
    private static final short CLASS_INTERNET = 1;

    /// The flags of a response to a recursive query.
    private static final int RESPONSE = 0x8180;

    private static final int NO_SUCH_NAME = 3;

    /// A compressed name that points to the one in the question.
    private static final short QUESTION_NAME = (short) (0xC000 | HEADER_BYTES);

    /// Consumes a datagram, and returns null if it is not such a query.
    static @Nullable DnsQuery parse(ByteBuffer datagram) {
        byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        var message = ByteBuffer.wrap(bytes);
        if (bytes.length < HEADER_BYTES || message.getShort(4) != 1) return null;
        try {
            message.position(HEADER_BYTES);
            var name = new StringJoiner(".");
            for (int length = message.get(); length != 0; length = message.get()) {
                byte[] label = new byte[length & 0xFF];
                message.get(label);
                name.add(new String(label, US_ASCII));
            }
            short type = message.getShort();
            if (message.getShort() != CLASS_INTERNET) return null;
            var question = message.slice(HEADER_BYTES, message.position() - HEADER_BYTES);
            return new DnsQuery(message.getShort(0), name.toString(), type, question);
        } catch (BufferUnderflowException _) {
            return null;
        }
    }

    /// @param address the name's IPv4 address, which is its only record; null if it does not exist
    ByteBuffer response(@Nullable InetAddress address, Duration ttl) {
        var message = ByteBuffer.allocate(HEADER_BYTES + question.remaining() + ANSWER_BYTES);
        boolean hasAnswer = address != null && type == TYPE_A;
        message.putShort(id).putShort((short) (RESPONSE | (address == null ? NO_SUCH_NAME : 0)));
        message.putShort((short) 1).putShort((short) (hasAnswer ? 1 : 0)).putInt(0);
        message.put(question.duplicate());
        if (address != null && hasAnswer) {
            message.putShort(QUESTION_NAME).putShort(TYPE_A).putShort(CLASS_INTERNET);
            message.putInt((int) Math.min(ttl.toSeconds(), Integer.MAX_VALUE));
            message.putShort((short) 4).put(address.getAddress());
        }
        return message.flip();
    }
}
