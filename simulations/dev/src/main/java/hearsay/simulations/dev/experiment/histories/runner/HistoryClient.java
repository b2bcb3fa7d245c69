package hearsay.simulations.dev.experiment.histories.runner;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A client that sends a command now and reads the reply later, whatever its type.
public final class HistoryClient implements AutoCloseable {

    /// Result of a read that timed out with no reply.
    public static final String NO_REPLY = "(nothing)";

    public static final String CLOSED = "(closed)";

    /// Timeout for the rest of a reply once its first byte has arrived.
    private static final int READ_TIMEOUT_MILLIS = 2_000;

    /// A blocking byte stream to a server, in real or virtual time.
    public interface Transport {
        void write(byte[] bytes) throws IOException;

        /// Returns the next byte, or -1 at the end of the stream.
        ///
        /// @throws SocketTimeoutException if none arrives in time
        int read(int timeoutMillis) throws IOException;

        void close() throws IOException;
    }

    private record SocketTransport(Socket socket, InputStream in) implements Transport {

        static SocketTransport connect(int port) throws IOException {
            var socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            return new SocketTransport(socket, new BufferedInputStream(socket.getInputStream()));
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            socket.getOutputStream().write(bytes);
        }

        @Override
        public int read(int timeoutMillis) throws IOException {
            socket.setSoTimeout(timeoutMillis);
            return in.read();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private final Transport transport;

    /// @param port a port on the loopback address
    public HistoryClient(int port) throws IOException {
        this(SocketTransport.connect(port));
    }

    public HistoryClient(Transport transport) {
        this.transport = transport;
    }

    /// Sends an inline command, whose arguments must not contain spaces.
    ///
    /// @return true if the write to the connection succeeded
    public boolean send(String command) {
        try {
            transport.write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the next reply, formatted on one line.
    public String receive(int timeoutMillis) {
        try {
            int type = transport.read(timeoutMillis);
            return type < 0 ? CLOSED : readReply(type);
        } catch (SocketTimeoutException _) {
            return NO_REPLY;
        } catch (EOFException | SocketException _) {
            return CLOSED;
        } catch (IOException e) {
            return "(" + e.getMessage() + ")";
        }
    }

    private String readReply(int type) throws IOException {
        String rest = readLine();
        return switch (type) {
            case '-' -> "(error) " + rest;
            case '$' -> readBulk(Integer.parseInt(rest));
            case '*' -> readArray(Integer.parseInt(rest));
            default -> rest;
        };
    }

    private String readBulk(int length) throws IOException {
        if (length < 0) return "(nil)";
        var bytes = new byte[length];
        for (int i = 0; i < length; i++) bytes[i] = (byte) readByte();
        readLine();
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private String readArray(int length) throws IOException {
        if (length < 0) return "(nil)";
        List<String> items = new ArrayList<>();
        for (int i = 0; i < length; i++) items.add(readReply(readByte()));
        return items.toString();
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int b = readByte(); b != '\n'; b = readByte()) if (b != '\r') line.append((char) b);
        return line.toString();
    }

    private int readByte() throws IOException {
        int b = transport.read(READ_TIMEOUT_MILLIS);
        if (b < 0) throw new EOFException();
        return b;
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException _) {
            // The socket is unusable either way.
        }
    }
}
