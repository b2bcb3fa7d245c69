package hearsay.simulations.launcher.program;

import hearsay.client.connection.MalformedReply;
import hearsay.client.connection.Reply;
import hearsay.client.connection.ReplyParser;
import hearsay.node.config.ByteStrings;
import hearsay.node.fault.InternalLinks;
import io.netty.handler.ssl.JdkSslContext;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;

/// A blocking connection to a node, for the launcher's queries and for benchmarks that pipeline
/// commands.
///
/// Simple strings, bulk strings and integers are returned as text, and arrays as lists of text.
public final class RespConnection implements AutoCloseable {

    /// An error reply.
    public static final class ErrorReplyException extends IOException {
        private static final long serialVersionUID = 1L;

        ErrorReplyException(String message) {
            super(message);
        }
    }

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Closeable transport;
    private final InputStream in;
    private final OutputStream out;

    private RespConnection(InputStream in, OutputStream out, Closeable transport) {
        this.transport = transport;
        this.in = new BufferedInputStream(in, BUFFER_BYTES);
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    }

    /// Uses streams that lead to a server, such as those of a relay process.
    public static RespConnection over(InputStream in, OutputStream out, Closeable transport) {
        return new RespConnection(in, out, transport);
    }

    /// @param timeoutMillis for connecting and for each reply; 0 for no limit
    public static RespConnection to(String host, int port, int timeoutMillis) throws IOException {
        return to(host, port, timeoutMillis, socket -> socket);
    }

    /// Opens a TLS connection.
    public static RespConnection connectTls(
            JdkSslContext context, String host, int port, int timeoutMillis) throws IOException {
        return to(
                host,
                port,
                timeoutMillis,
                socket -> {
                    var factory = context.context().getSocketFactory();
                    var sslSocket = (SSLSocket) factory.createSocket(socket, host, port, true);
                    sslSocket.startHandshake();
                    return sslSocket;
                });
    }

    /// Wraps a newly connected socket, for example in TLS.
    private interface SocketWrapper {
        Socket wrap(Socket socket) throws IOException;
    }

    private static RespConnection to(
            String host, int port, int timeoutMillis, SocketWrapper wrapper) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            Socket wrapped = wrapper.wrap(socket);
            return over(wrapped.getInputStream(), wrapped.getOutputStream(), wrapped);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Sends a command and waits for its reply.
    ///
    /// @return the reply's text; empty for null
    /// @throws ErrorReplyException if the reply is an error
    public String call(String... args) throws IOException {
        send(args);
        return readReply();
    }

    private void send(String... args) throws IOException {
        write(args);
        out.flush();
    }

    /// Buffers a command. The buffer is sent when it is full or when replies are awaited. The reply
    /// must be [skipped][#skip].
    public void write(String... args) throws IOException {
        writeHeader('*', args.length);
        for (String arg : args) writeBulk(ByteStrings.encode(arg));
    }

    private void writeBulk(byte[] bytes) throws IOException {
        writeHeader('$', bytes.length);
        out.write(bytes);
        out.write('\r');
        out.write('\n');
    }

    /// Sends a command with binary arguments, and returns its first reply, which may be an error.
    public Reply exchange(List<byte[]> command) throws IOException {
        return exchange(command, Long.MAX_VALUE).orElseThrow();
    }

    /// Returns empty if the reply has more than `maxBytes`. The connection must then be closed.
    public Optional<Reply> exchange(List<byte[]> command, long maxBytes) throws IOException {
        tell(command);
        var parser = new ReplyParser();
        var replies = new ArrayList<Reply>();
        var buffer = new byte[1024];
        for (long total = 0; replies.isEmpty(); ) {
            if (total >= maxBytes) return Optional.empty();
            int count = in.read(buffer);
            total += count;
            if (count < 0) throw new EOFException("connection closed");
            try {
                parser.feed(buffer, 0, count, replies::add);
            } catch (MalformedReply e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return Optional.of(replies.getFirst());
    }

    /// Sends a command without waiting for a reply.
    public void tell(List<byte[]> command) throws IOException {
        writeHeader('*', command.size());
        for (byte[] arg : command) writeBulk(arg);
        out.flush();
    }

    /// Passes on all replies until the connection is closed. Another thread may [#tell] meanwhile.
    public void listen(Consumer<Reply> listener) throws IOException {
        if (transport instanceof Socket socket) socket.setSoTimeout(0);
        var parser = new ReplyParser();
        var buffer = new byte[BUFFER_BYTES];
        try {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer))
                parser.feed(buffer, 0, count, listener::accept);
        } catch (MalformedReply e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Buffers the marker that exempts a new connection from client faults. It has no reply.
    public void markInternal() throws IOException {
        out.write(InternalLinks.marker());
    }

    private void writeHeader(char marker, int number) throws IOException {
        out.write(marker);
        out.write(Integer.toString(number).getBytes(StandardCharsets.US_ASCII));
        out.write('\r');
        out.write('\n');
    }

    /// Reads and discards this many replies of any type, checking only for errors.
    ///
    /// @throws ErrorReplyException if one of them is an error
    public void skip(int replyCount) throws IOException {
        out.flush();
        for (int remaining = replyCount; remaining > 0; remaining--) skipReply();
    }

    private void skipReply() throws IOException {
        int marker = in.read();
        String rest = readLine();
        switch (marker) {
            case '-' -> throw new ErrorReplyException(rest);
            case '$', '=' -> {
                int length = Integer.parseInt(rest);
                if (length >= 0) in.skipNBytes(length + 2L);
            }
            case '*', '~', '>' -> {
                for (int remaining = Integer.parseInt(rest); remaining > 0; remaining--)
                    skipReply();
            }
            case '%' -> {
                for (int remaining = 2 * Integer.parseInt(rest); remaining > 0; remaining--)
                    skipReply();
            }
            default -> {
                // Other types consist of a single line.
            }
        }
    }

    /// Sends a command that returns an array. Nested arrays are flattened.
    ///
    /// @return empty for null
    public List<String> callForList(String... args) throws IOException {
        send(args);
        return readItems();
    }

    /// Sends a command with a reply of any type, and returns its strings.
    public List<String> callFlattened(String... args) throws IOException {
        send(args);
        in.mark(1);
        boolean isArray = in.read() == '*';
        in.reset();
        return isArray ? readItems() : List.of(readReply());
    }

    /// Sends a command that returns an array of string arrays.
    public List<List<String>> callForRows(String... args) throws IOException {
        send(args);
        List<List<String>> rows = new ArrayList<>();
        for (int remaining = readArrayLength(); remaining > 0; remaining--) rows.add(readItems());
        return rows;
    }

    private List<String> readItems() throws IOException {
        List<String> items = new ArrayList<>();
        for (int remaining = readArrayLength(); remaining > 0; remaining--) {
            in.mark(1);
            boolean isNested = in.read() == '*';
            in.reset();
            if (isNested) items.addAll(readItems());
            else items.add(readReply());
        }
        return items;
    }

    private int readArrayLength() throws IOException {
        String header = readLine();
        if (header.startsWith("-")) throw new ErrorReplyException(header.substring(1));
        if (!header.startsWith("*")) throw new IOException("not an array: " + header);
        return Integer.parseInt(header.substring(1));
    }

    /// Sends a command such as INFO or CLUSTER INFO and parses its `name:value` lines.
    public Map<String, String> callForFields(String... args) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String line : call(args).lines().toList()) {
            int colon = line.indexOf(':');
            if (colon > 0) fields.put(line.substring(0, colon), line.substring(colon + 1));
        }
        return fields;
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException _) {
            // The socket is unusable either way.
        }
    }

    private String readReply() throws IOException {
        String line = readLine();
        if (line.isEmpty()) throw new IOException("an empty line instead of a reply");
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+', ':' -> rest;
            case '-' -> throw new ErrorReplyException(rest);
            case '$' -> readBulk(Integer.parseInt(rest));
            default -> throw new IOException("unsupported reply: " + line);
        };
    }

    private String readBulk(int length) throws IOException {
        if (length < 0) return "";
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) throw new EOFException("connection closed");
        readLine();
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) throw new EOFException("connection closed");
            if (b != '\r') line.append((char) b);
        }
        return line.toString();
    }
}
