package hearsay.simulations.serve.http;

import com.sun.net.httpserver.HttpHandler;
import hearsay.simulations.console.web.LoopbackServer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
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

    void start(HttpHandler handler) {
        // The JDK opens its pollers when a virtual thread first waits for a socket, and never tries
        // again. This thread waits at once, before clients can have used up the file descriptors.
        Thread.ofVirtual().name("hearsay-api").start(() -> acceptAll(handler));
    }

    private void acceptAll(HttpHandler handler) {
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

    private void serve(SocketChannel connection, HttpHandler handler) {
        try (Socket socket = connection.socket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(IDLE_TIMEOUT_MILLIS);
            var in = new BufferedInputStream(socket.getInputStream());
            var out = new BufferedOutputStream(socket.getOutputStream());
            var reader = new HttpRequestReader(in, out);
            boolean isOpen = server.isOpen();
            while (isOpen && reader.awaitRequest()) isOpen = exchange(socket, reader, out, handler);
        } catch (IOException _) {
            // The client has gone, or has been idle for too long.
        } finally {
            connections.remove(connection);
        }
    }

    /// Serves one request, and returns whether the connection can carry another.
    private boolean exchange(
            Socket socket, HttpRequestReader reader, OutputStream out, HttpHandler handler)
            throws IOException {
        HttpRequestReader.Message request;
        try {
            request = reader.read();
            if (connections.size() > MAX_CONNECTIONS)
                throw ApiException.conflict(
                        "The server holds at most %s connections. Close some."
                                .formatted(MAX_CONNECTIONS));
        } catch (ApiException e) {
            e.toResponse()
                    .send(new SocketExchange(socket, HttpRequestReader.Message.unreadable(), out));
            // Closing with unread input would reset the connection, and could lose the response.
            socket.shutdownOutput();
            reader.discardInput();
            return false;
        }
        var exchange = new SocketExchange(socket, request, out);
        handler.handle(exchange);
        return request.keepsAlive() && exchange.getResponseCode() != -1;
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
