package hearsay.simulations.simulator.world.binary;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ByteChannel;
import java.util.ArrayList;
import java.util.List;

/// Exchanges messages with one process, in the layout of `struct message` in preload.h.
final class MessageChannel {

    private static final int HEADER_BYTES = 32;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final MessageKind[] KINDS = MessageKind.values();

    private final ByteChannel channel;
    private final ByteBuffer input = allocate().limit(0);
    private final ByteBuffer output = allocate();

    MessageChannel(ByteChannel channel) {
        this.channel = channel;
    }

    private static ByteBuffer allocate() {
        return ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.nativeOrder());
    }

    /// Sends events, of which the last is RUN, and returns the effects. The last effect is WAIT,
    /// unless the process has exited.
    List<Message> exchange(List<Message> events) {
        var effects = new ArrayList<Message>();
        try {
            for (var event : events) write(event);
            flush();
            do effects.add(read());
            while (effects.getLast().kind() != MessageKind.WAIT);
        } catch (IOException _) {
            // The caller asks for the exit status.
        }
        return effects;
    }

    private void write(Message event) throws IOException {
        if (output.remaining() < HEADER_BYTES) flush();
        byte[] payload = event.payload();
        output.putInt(event.kind().ordinal()).putInt(event.id());
        output.putLong(event.first()).putLong(event.second()).putLong(payload.length);
        for (int offset = 0; offset < payload.length; ) {
            if (!output.hasRemaining()) flush();
            int count = Math.min(output.remaining(), payload.length - offset);
            output.put(payload, offset, count);
            offset += count;
        }
    }

    private void flush() throws IOException {
        output.flip();
        while (output.hasRemaining()) channel.write(output);
        output.clear();
    }

    private Message read() throws IOException {
        while (input.remaining() < HEADER_BYTES) fill();
        var kind = KINDS[input.getInt()];
        int id = input.getInt();
        long first = input.getLong();
        long second = input.getLong();
        var payload = new byte[Math.toIntExact(input.getLong())];
        for (int offset = 0; offset < payload.length; ) {
            if (!input.hasRemaining()) fill();
            int count = Math.min(input.remaining(), payload.length - offset);
            input.get(payload, offset, count);
            offset += count;
        }
        return new Message(kind, id, first, second, payload);
    }

    private void fill() throws IOException {
        if (channel.read(input.compact()) < 0) throw new EOFException();
        input.flip();
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
