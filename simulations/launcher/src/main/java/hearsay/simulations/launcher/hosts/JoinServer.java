package hearsay.simulations.launcher.hosts;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/// An agent's TLS server for joining machines, which have no certificate yet and may only present a
/// token.
///
/// The number of connections is limited: a connection over the limit closes the oldest one, and
/// each is closed after a minute of inactivity.
final class JoinServer implements AutoCloseable {

    /// Handles one connection on its own thread. The connection is closed afterwards.
    interface PeerHandler {
        void handle(JoinConnection connection) throws IOException;
    }

    private static final int MAX_UNAUTHENTICATED = 32;
    private static final int IDLE_TIMEOUT_MILLIS = 60_000;

    private final SSLServerSocket server;
    private final PeerHandler handler;
    private final Deque<Socket> unauthenticated = new ArrayDeque<>();

    /// @throws IOException if the port cannot be bound
    JoinServer(HostAddress address, SSLContext context, PeerHandler handler) throws IOException {
        this.handler = handler;
        server =
                (SSLServerSocket)
                        context.getServerSocketFactory()
                                .createServerSocket(
                                        address.port(),
                                        MAX_UNAUTHENTICATED,
                                        InetAddress.getByName(address.ip()));
    }

    void start() {
        Thread.ofPlatform().daemon().name("join-port").start(this::acceptLoop);
    }

    private void acceptLoop() {
        while (!server.isClosed()) {
            try {
                var socket = (SSLSocket) server.accept();
                socket.setSoTimeout(IDLE_TIMEOUT_MILLIS);
                Thread.ofPlatform().daemon().name("joiner").start(() -> handle(socket));
            } catch (IOException _) {
                backOff();
            }
        }
    }

    private void handle(SSLSocket socket) {
        trackUnauthenticated(socket);
        try (socket;
                var connection = JoinConnection.handshake(socket)) {
            handler.handle(connection);
        } catch (IOException _) {
            // The peer disconnected or did not use TLS, so no reply would reach it.
        } finally {
            leave(socket);
        }
    }

    private void trackUnauthenticated(Socket socket) {
        synchronized (unauthenticated) {
            unauthenticated.add(socket);
            if (unauthenticated.size() <= MAX_UNAUTHENTICATED) return;
            closeQuietly(unauthenticated.remove());
        }
    }

    private void leave(Socket socket) {
        synchronized (unauthenticated) {
            unauthenticated.remove(socket);
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is being discarded anyway.
        }
    }

    /// Backs off after a failed accept, which usually means that the process is temporarily out of
    /// file descriptors.
    private static void backOff() {
        try {
            Thread.sleep(100);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closeQuietly(server);
    }
}
