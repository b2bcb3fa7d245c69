package hearsay.node.replication;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// Collects a master's one-line replies from input that arrives in arbitrary pieces.
final class LineReader {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /// Consumes at most one line, and passes it on without its terminator once it is complete.
    ///
    /// @return the number of bytes consumed
    int feed(byte[] bytes, int from, int to, Consumer<String> onLine) {
        int pos = from;
        while (pos < to && bytes[pos] != '\n') pos++;
        line.write(bytes, from, pos - from);
        if (pos == to) return pos - from;
        var text = line.toString(StandardCharsets.UTF_8).stripTrailing();
        line.reset();
        onLine.accept(text);
        return pos + 1 - from;
    }
}
