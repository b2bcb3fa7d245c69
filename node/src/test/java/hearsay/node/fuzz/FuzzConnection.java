package hearsay.node.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/// A connection to a real server that sends requests in batches and reads replies one by one.
final class FuzzConnection implements AutoCloseable {

    static final String NO_REPLY = "(nothing within ten seconds)";
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final ByteArrayOutputStream reply = new ByteArrayOutputStream();
    private boolean timedOut;

    FuzzConnection(int port) {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
            out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends one request and returns its reply.
    String call(String... args) {
        write(args);
        flush();
        return read();
    }

    void write(String... args) {
        try {
            out.write(encode(args));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the next reply, or [#NO_REPLY] on a timeout and for all later calls.
    String read() {
        if (timedOut) return NO_REPLY;
        reply.reset();
        try {
            copyReply();
        } catch (SocketTimeoutException _) {
            timedOut = true;
            return NO_REPLY;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return reply.toString(ISO_8859_1);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Encodes a request as a RESP array.
    static byte[] encode(String... args) {
        var request = new StringBuilder("*").append(args.length).append("\r\n");
        for (var arg : args) {
            request.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        }
        return request.toString().getBytes(ISO_8859_1);
    }

    private void copyReply() throws IOException {
        int marker = copyByte();
        long number = copyLine();
        switch (marker) {
            case '$', '=' -> {
                for (long i = number < 0 ? 0 : number + 2; i > 0; i--) copyByte();
            }
            case '*', '~', '>' -> {
                for (long i = 0; i < number; i++) copyReply();
            }
            case '%' -> {
                for (long i = 0; i < 2 * number; i++) copyReply();
            }
            default -> {
                // The reply is a single line.
            }
        }
    }

    /// Copies the rest of the line and returns its numeric value, if it has one.
    private long copyLine() throws IOException {
        long number = 0;
        boolean negative = false;
        for (int b = copyByte(); b != '\n'; b = copyByte()) {
            if (b == '-') negative = true;
            if (b >= '0' && b <= '9') number = number * 10 + b - '0';
        }
        return negative ? -number : number;
    }

    private int copyByte() throws IOException {
        int b = in.read();
        if (b < 0) throw new EOFException("redis-server closed the connection");
        reply.write(b);
        return b;
    }
}
