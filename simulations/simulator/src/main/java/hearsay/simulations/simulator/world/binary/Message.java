package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

/// An event or an effect. Its [MessageKind] gives the meaning of the fields.
@SuppressWarnings("ArrayRecordComponent") // never compared
record Message(MessageKind kind, int id, long first, long second, byte[] payload) {

    static final byte[] NO_PAYLOAD = {};

    private static final int PORT_BITS = 16;

    static Message of(MessageKind kind, int id, long first) {
        return new Message(kind, id, first, 0, NO_PAYLOAD);
    }

    static Message received(int id, byte[] bytes) {
        return new Message(MessageKind.RECEIVED, id, 0, 0, bytes);
    }

    /// Packs an `ip:port` into a field.
    static long address(String text) {
        long packed = 0;
        String[] parts = text.split("[.:]", -1);
        for (int i = 0; i < 4; i++) packed = packed << Byte.SIZE | Integer.parseInt(parts[i]);
        return packed << PORT_BITS | Integer.parseInt(parts[4]);
    }

    static String ipOf(long address) {
        long ip = address >> PORT_BITS;
        return (ip >> 24) + "." + (ip >> 16 & 0xff) + "." + (ip >> 8 & 0xff) + "." + (ip & 0xff);
    }

    static int portOf(long address) {
        return (int) address & 0xffff;
    }

    String text() {
        return new String(payload, UTF_8);
    }
}
