package hearsay.simulations.serve.http;

import hearsay.simulations.console.web.LoopbackServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Accepts HTTP/1.1 connections on the loopback interface, each on a virtual thread.
///
/// The JDK's server is not used, because it answers some requests itself, with HTML: also one with
/// `?key={user}:*` or `?command=CLIENT|LIST`, as people type them for curl.
final class HttpListener implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 4_000;
    private static final int BACKLOG = 511;
    private static final int IDLE_TIMEOUT_MILLIS = 30_000;
    private static final long ACCEPT_RETRY_MILLIS = 50;
    private static final int MAX_DISCARDED_BYTES = 64 << 20;

    interface Handler {
        void handle(Exchange exchange) throws IOException;
    }

    private final ServerSocketChannel server;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

    /// @param port 0 for any free port
    HttpListener(int port) throws IOException {
        server = ServerSocketChannel.open();
        try {
            LoopbackServer.bind(
                    port,
                    () ->
                            server.bind(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                                    BACKLOG));
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    int port() {
        return server.socket().getLocalPort();
    }

    void start(Handler handler) {
        // The JDK opens its pollers when a virtual thread first waits for a socket, and never tries
        // again. This thread waits at once, before clients can have used up the file descriptors.
        Thread.ofVirtual().name("hearsay-api").start(() -> acceptAll(handler));
    }

    private void acceptAll(Handler handler) {
        while (server.isOpen()) {
            try {
                SocketChannel connection = server.accept();
                connections.add(connection);
                Thread.startVirtualThread(() -> serve(connection, handler));
            } catch (IOException _) {
                // Without a free file descriptor, the client waits in the backlog.
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ACCEPT_RETRY_MILLIS));
            }
        }
    }

    private void serve(SocketChannel connection, Handler handler) {
        try (Socket socket = connection.socket();
                var http = new HttpConnection(socket)) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(IDLE_TIMEOUT_MILLIS);
            try {
                boolean isOpen = server.isOpen();
                while (isOpen) isOpen = serveRequest(http, handler);
            } catch (ApiException e) {
                Exchange.unreadable(http).send(e.toResponse());
                // Closing with unread input would reset the connection, and could lose the
                // response.
                socket.shutdownOutput();
                socket.getInputStream().skipNBytes(MAX_DISCARDED_BYTES);
            }
        } catch (IOException _) {
            // The client has gone, or has been idle for too long.
        } finally {
            connections.remove(connection);
        }
    }

    /// Returns whether the connection can carry another request.
    private boolean serveRequest(HttpConnection http, Handler handler) throws IOException {
        Exchange exchange = http.read();
        if (exchange == null) return false;
        if (connections.size() > MAX_CONNECTIONS)
            throw ApiException.conflict(
                    "The server holds at most %s connections. Close some."
                            .formatted(MAX_CONNECTIONS));
        handler.handle(exchange);
        return exchange.keepsAlive() && exchange.hasResponded();
    }

    @Override
    public void close() {
        try {
            server.close();
            for (var connection : connections) connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
