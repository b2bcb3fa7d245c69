package hearsay.simulations.claims.plain;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;

/// A connection to a server's Unix socket. Replies must be strings, integers or errors.
final class ControlSocket implements AutoCloseable {

    private final SocketChannel channel;
    private final Duration timeout;
    private final ByteBuffer received = ByteBuffer.allocate(1 << 14).limit(0);

    /// @param timeout the longest wait for a single read or write
    ControlSocket(Path socket, Duration timeout) throws IOException {
        this.timeout = timeout;
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        channel.configureBlocking(false);
    }

    /// Returns the reply. An error starts with `-`.
    String call(String... command) throws IOException {
        var request = new StringBuilder();
        append(request, command);
        write(request);
        return read();
    }

    static void append(StringBuilder request, String... command) {
        request.append('*').append(command.length).append("\r\n");
        for (String word : command)
            request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }

    void write(CharSequence requests) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(requests.toString().getBytes(ISO_8859_1));
        while (bytes.hasRemaining()) if (channel.write(bytes) == 0) await(SelectionKey.OP_WRITE);
    }

    String read() throws IOException {
        var line = new StringBuilder();
        for (char c = next(); c != '\n'; c = next()) line.append(c);
        String header = line.toString().strip();
        if (header.startsWith("-")) return header;
        if (!header.startsWith("$")) return header.substring(1);
        int length = Integer.parseInt(header.substring(1));
        var text = new StringBuilder();
        while (length >= 0 && text.length() < length + 2) text.append(next());
        return text.substring(0, Math.max(0, length));
    }

    private char next() throws IOException {
        while (!received.hasRemaining()) {
            int count = channel.read(received.clear());
            received.flip();
            if (count < 0) throw new EOFException("the server closed the connection");
            if (count == 0) await(SelectionKey.OP_READ);
        }
        return (char) Byte.toUnsignedInt(received.get());
    }

    private void await(int operation) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, operation);
            if (selector.select(timeout.toMillis()) == 0)
                throw new SocketTimeoutException("the server does not answer");
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
