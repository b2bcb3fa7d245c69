package hearsay.simulations.real;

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

/// Speaks RESP on a port of its own, and says what a test wants it to say. So a Sentinel can be
/// shown any master, replica or other Sentinel, at any moment.
final class ScriptedServer implements AutoCloseable {

    /// What is answered to a request, as it goes over the wire.
    @FunctionalInterface
    interface Script {
        String answer(List<String> request);
    }

    private final ServerSocket listener;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile Script script;

    ScriptedServer(Script script) throws IOException {
        this.script = script;
        listener =
                new ServerSocket(FreePorts.oneWithBuses(), 50, InetAddress.getByName("127.0.0.1"));
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /// From now on it answers like this.
    void script(Script next) {
        script = next;
    }

    /// All requests so far, their words separated by spaces.
    List<String> requests() {
        return List.copyOf(requests);
    }

    static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var socket = listener.accept();
                sockets.add(socket);
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var in = new BufferedInputStream(socket.getInputStream());
            while (true) {
                var request = read(in);
                requests.add(String.join(" ", request));
                socket.getOutputStream().write(script.answer(request).getBytes(ISO_8859_1));
            }
        } catch (IOException over) {
            // The other side has gone, or the test has ended this one.
        }
    }

    private static List<String> read(InputStream in) throws IOException {
        int words = Integer.parseInt(line(in).substring(1));
        var request = new ArrayList<String>();
        for (int i = 0; i < words; i++) {
            int length = Integer.parseInt(line(in).substring(1));
            request.add(new String(in.readNBytes(length), ISO_8859_1));
            in.skipNBytes(2);
        }
        return request;
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) throw new EOFException();
            line.append((char) b);
        }
        return line.toString().strip();
    }

    /// Its port refuses connections from now on, like that of a process that was killed.
    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) socket.close();
    }
}
