package hearsay.node.fault;

import java.util.ArrayDeque;

/// Remembers which rules were armed when each part of a session's input arrived. A request can wait
/// in the session's buffer, as behind a blocked command, and newer rules do not apply to it.
final class InputGenerations {

    /// The generation of input that no rule can hit.
    static final long NONE = 0;

    /// The input up to a position.
    private record Part(long end, long generation) {}

    private final ArrayDeque<Part> earlierParts = new ArrayDeque<>();

    /// The position after the newest byte. Input from before this object was created ends at 0.
    private long end;

    private long newestGeneration = NONE;

    void onInput(int length, long generation) {
        if (generation != newestGeneration) earlierParts.add(new Part(end, newestGeneration));
        newestGeneration = generation;
        end += length;
    }

    /// Returns the generation of a request's last byte. Requests must come in their order.
    ///
    /// @param bytesBehind the number of bytes in the buffer after the request
    long ofRequest(int bytesBehind) {
        while (!earlierParts.isEmpty()) {
            var oldest = earlierParts.element();
            if (end - bytesBehind <= oldest.end()) return oldest.generation();
            earlierParts.remove();
        }
        return newestGeneration;
    }
}
