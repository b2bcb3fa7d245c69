package hearsay.simulations.helpers.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/// A [Wire] over TCP.
public final class SocketWire implements Wire {

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final Socket socket = new Socket();
    private final StringBuilder received = new StringBuilder();
    private volatile boolean isClosed;

    public SocketWire(String host, int port) {
        try {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
            Thread.startVirtualThread(this::read);
        } catch (IOException _) {
            isClosed = true;
        }
    }

    private void read() {
        var buffer = new byte[8192];
        try {
            for (int length; (length = socket.getInputStream().read(buffer)) >= 0; )
                append(new String(buffer, 0, length, ISO_8859_1));
        } catch (IOException _) {
            // The connection ends like one that was closed.
        }
        isClosed = true;
    }

    private synchronized void append(String text) {
        received.append(text);
    }

    @Override
    public void send(String lines) {
        try {
            socket.getOutputStream().write(lines.getBytes(ISO_8859_1));
        } catch (IOException _) {
            isClosed = true;
        }
    }

    @Override
    public synchronized String received() {
        return received.toString();
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
