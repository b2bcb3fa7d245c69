package hearsay.node.resp;

import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The encodings of long replies that rarely change. The garbage collector may drop them.
public final class ReplyCache {

    /// The size of the pieces in which a reply is written. [Replies] then grows and meets its limit
    /// as it does for single fields.
    private static final int PIECE_BYTES = 1024;

    private final Map<String, SoftReference<byte[]>> encodings = new LinkedHashMap<>();

    /// Writes the reply with this name, which `writer` encodes if necessary.
    public void write(String name, Replies reply, Consumer<Replies> writer) {
        var key = name + reply.protocol();
        var reference = encodings.get(key);
        var bytes = reference == null ? null : reference.get();
        if (bytes == null) {
            var scratch = new Replies(new BufferPool());
            scratch.protocol(reply.protocol());
            writer.accept(scratch);
            bytes = Arrays.copyOf(scratch.bytes(), scratch.length());
            encodings.put(key, new SoftReference<>(bytes));
        }
        for (int offset = 0; offset < bytes.length; offset += PIECE_BYTES)
            reply.raw(bytes, offset, Math.min(PIECE_BYTES, bytes.length - offset));
    }

    public void clear() {
        encodings.clear();
    }
}
