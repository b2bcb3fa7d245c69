package hearsay.simulations.dev.benchmark;

import hearsay.simulations.claims.measure.PingLatencyProbe;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Locale;

/// Requests with which a single client can keep a node busy or fill its memory.
enum GreedyRequest {
    VALUE("a value of %,d kB", 100_000),
    SCRIPT("a script that adds %,d members", 1_000_000),
    TRANSACTION("a transaction of %,d SETs", 1_000_000),
    PIPELINE("a pipeline of %,d SETs", 1_000_000),
    UNREAD_REPLIES("%,d GETs of 10 kB, read at the end", 20_000),
    CONNECTIONS("%,d connections, each with a PING", 10_000),
    SORT("SORT … STORE of %,d members", 300_000),
    UNION("SUNIONSTORE of %,d members", 300_000),
    COPY("COPY of %,d members", 300_000),
    POPULATE("DEBUG POPULATE of %,d keys", 3_000_000);

    private static final String KILOBYTE = "x".repeat(1_000);
    private static final int PIPELINE_DEPTH = 1_000;

    private final String descriptionFormat;
    private final int fullSize;

    GreedyRequest(String descriptionFormat, int fullSize) {
        this.descriptionFormat = descriptionFormat;
        this.fullSize = fullSize;
    }

    String describe(int scalePercent) {
        return String.format(Locale.ROOT, descriptionFormat, scaledSize(scalePercent));
    }

    private int scaledSize(int scalePercent) {
        return Math.max(1, fullSize / 100 * scalePercent);
    }

    /// A request that is ready to be sent.
    interface PreparedRequest {

        /// Sends the request and waits for all replies.
        ///
        /// @throws IOException if the node replies with an error or closes the connection
        void send() throws IOException;
    }

    /// Stores the data that the request needs and builds the request. Neither step is measured.
    PreparedRequest prepare(RespConnection client, int port, int scalePercent) throws IOException {
        int size = scaledSize(scalePercent);
        return switch (this) {
            case VALUE -> call(client, "SET", "value", KILOBYTE.repeat(size));
            case SCRIPT ->
                    call(
                            client,
                            "EVAL",
                            "for i = 1, ARGV[1] do redis.call('SADD', KEYS[1], 'member:' .. i) end",
                            "1",
                            "set",
                            Integer.toString(size));
            case TRANSACTION ->
                    () -> {
                        client.call("MULTI");
                        setKeys(client, size);
                        call(client, "EXEC").send();
                    };
            case PIPELINE -> () -> setKeys(client, size);
            case UNREAD_REPLIES -> {
                client.call("SET", "value", KILOBYTE.repeat(10));
                yield () -> {
                    for (int i = 0; i < size; i++) client.write("GET", "value");
                    client.skip(size);
                };
            }
            case CONNECTIONS -> () -> openConnections(port, size);
            case SORT -> call(populateSet(client, size), "SORT", "set", "ALPHA", "STORE", "sorted");
            case UNION -> call(populateSet(client, size), "SUNIONSTORE", "union", "set", "other");
            case COPY -> call(populateSet(client, size), "COPY", "set", "copy");
            case POPULATE -> call(client, "DEBUG", "POPULATE", Integer.toString(size));
        };
    }

    private static PreparedRequest call(RespConnection client, String... args) {
        return () -> {
            client.write(args);
            client.skip(1);
        };
    }

    /// Sends all SETs before reading any reply.
    private static void setKeys(RespConnection client, int count) throws IOException {
        for (int i = 0; i < count; i++) client.write("SET", "key:" + i, "value:" + i);
        client.skip(count);
    }

    private static RespConnection populateSet(RespConnection client, int memberCount)
            throws IOException {
        for (int i = 1; i <= memberCount; i++) {
            client.write("SADD", "set", "member:" + i);
            if (i % PIPELINE_DEPTH == 0) client.skip(PIPELINE_DEPTH);
        }
        client.skip(memberCount % PIPELINE_DEPTH);
        return client;
    }

    private static void openConnections(int port, int count) throws IOException {
        var sockets = new ArrayList<Socket>();
        try {
            for (int i = 0; i < count; i++) {
                var socket = new Socket("127.0.0.1", port);
                sockets.add(socket);
                socket.getOutputStream().write(PingLatencyProbe.PING);
                if (socket.getInputStream().read() != '+')
                    throw new IOException("connection " + sockets.size() + " was rejected");
                socket.getInputStream().skipNBytes("PONG\r\n".length());
            }
        } finally {
            for (var socket : sockets) socket.close();
        }
    }
}
