package hearsay.simulations.dev.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.host.FreePorts;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A RESP server whose replies are scripted by the test. It can act as any master, replica or peer
/// Sentinel for the Sentinel under test.
final class ScriptedServer implements AutoCloseable {

    /// Returns the raw RESP reply to a request.
    @FunctionalInterface
    interface Script {
        String reply(List<String> request);
    }

    private final ServerSocket listener;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile Script script;

    ScriptedServer(Script script) throws IOException {
        this.script = script;
        listener =
                new ServerSocket(
                        FreePorts.reserveWithBuses(), 50, InetAddress.getByName("127.0.0.1"));
        Thread.ofVirtual().start(this::acceptLoop);
    }

    int port() {
        return listener.getLocalPort();
    }

    /// Replaces the script.
    void setScript(Script next) {
        script = next;
    }

    /// Returns all requests so far, with their arguments joined by spaces.
    List<String> requests() {
        return List.copyOf(requests);
    }

    static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private void acceptLoop() {
        while (!listener.isClosed()) {
            try {
                var socket = listener.accept();
                sockets.add(socket);
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException _) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var in = new BufferedInputStream(socket.getInputStream());
            while (true) {
                var request = readRequest(in);
                requests.add(String.join(" ", request));
                socket.getOutputStream().write(script.reply(request).getBytes(ISO_8859_1));
            }
        } catch (IOException _) {
            // The peer disconnected, or the test closed this server.
        }
    }

    private static List<String> readRequest(InputStream in) throws IOException {
        int argCount = Integer.parseInt(readLine(in).substring(1));
        var request = new ArrayList<String>();
        for (int i = 0; i < argCount; i++) {
            int length = Integer.parseInt(readLine(in).substring(1));
            request.add(new String(in.readNBytes(length), ISO_8859_1));
            in.skipNBytes(2);
        }
        return request;
    }

    private static String readLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) throw new EOFException();
            line.append((char) b);
        }
        return line.toString().strip();
    }

    /// Closes all connections and refuses new ones, like a killed process.
    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) socket.close();
    }
}
