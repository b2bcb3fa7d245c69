package hearsay.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.client.connection.Endpoint;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A scripted server that can reply with valid RESP, with garbage, or not at all.
public final class FakeServer implements AutoCloseable {

    /// Script result that closes the connection instead of replying.
    public static final String CLOSE = "<close>";

    public static final String SILENCE = "";

    /// Produces the raw bytes of the response to a request, which may contain several replies.
    @FunctionalInterface
    public interface Script {
        String respond(List<String> request);
    }

    private final ServerSocket listener;
    private final Thread acceptor;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile Script script;

    /// Starts the server. HELLO succeeds unless the script's answer starts with `hello:`, followed
    /// by the reply to send.
    public FakeServer(Script script) {
        this.script = script;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        acceptor = Thread.ofVirtual().start(this::acceptLoop);
    }

    public Endpoint endpoint() {
        return new Endpoint("127.0.0.1", listener.getLocalPort());
    }

    public void setScript(Script next) {
        script = next;
    }

    /// Returns all requests so far except HELLO, with their arguments joined by spaces.
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /// Returns the number of connections accepted so far.
    public int connectionCount() {
        return sockets.size();
    }

    @Override
    public void close() {
        try {
            listener.close();
            // The socket keeps listening until no thread is blocked in accept.
            acceptor.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        closeConnections();
    }

    /// Joins raw RESP lines, such as `-MOVED …`, terminating each with CRLF.
    public static String resp(String... lines) {
        return String.join("\r\n", lines) + "\r\n";
    }

    /// Returns a CLUSTER SLOTS reply in which `master` serves all slots.
    public static String singleMasterSlotsReply(Endpoint master) {
        return resp(
                "*1",
                "*3",
                ":0",
                ":16383",
                "*3",
                "$" + master.host().length(),
                master.host(),
                ":" + master.port(),
                "$2",
                "id");
    }

    /// Returns a CLUSTER SLOTS reply made of ranges from [#slotRange].
    public static String slotsReply(String... shards) {
        return "*" + shards.length + "\r\n" + String.join("", shards);
    }

    /// Returns one range of a CLUSTER SLOTS reply: the master, then its replicas.
    public static String slotRange(int first, int last, Endpoint... nodes) {
        var text = new StringBuilder(resp("*" + (2 + nodes.length), ":" + first, ":" + last));
        for (var node : nodes)
            text.append(
                    resp(
                            "*3",
                            "$" + node.host().length(),
                            node.host(),
                            ":" + node.port(),
                            "$2",
                            "id"));
        return text.toString();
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
            var in = new java.io.BufferedInputStream(socket.getInputStream());
            while (true) {
                var request = readRequest(in);
                boolean isHello = request.getFirst().equals("HELLO");
                if (!isHello) requests.add(String.join(" ", request));
                var response = isHello ? helloReply(request) : script.respond(request);
                if (response.equals(CLOSE)) return;
                socket.getOutputStream().write(response.getBytes(ISO_8859_1));
            }
        } catch (IOException _) {
            // The client disconnected, or the test closed the server.
        }
    }

    private String helloReply(List<String> request) {
        var response = script.respond(request);
        return response.startsWith("hello:") ? response.substring("hello:".length()) : "%0\r\n";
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
        return line.substring(0, line.length() - 1);
    }

    private void closeConnections() {
        for (var socket : sockets) closeQuietly(socket);
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is already closed.
        }
    }
}
