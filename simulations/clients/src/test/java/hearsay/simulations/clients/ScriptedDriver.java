package hearsay.simulations.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.serve.http.JsonReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A driver with a tiny client of its own for a managed primary, which is as careful or as careless
/// as its argument says. It serves many sessions.
public final class ScriptedDriver {

    enum Behaviour {
        /// Reports every failure, and then uses a new connection.
        CAREFUL,
        /// Resends after a failure of the connection, and keeps a connection that gets READONLY.
        RESENDING,
        /// Keeps the connection after a timeout, so that the late reply goes to the next call.
        /// Resolves a name only once.
        CARELESS
    }

    private static final int TIMEOUT_MILLIS = 3_000;

    private final Behaviour behaviour;
    private final int port;
    private @Nullable RespConnection connection;
    private String host = SituationGroup.HOST;
    private @Nullable Path addressFile;

    ScriptedDriver(Behaviour behaviour, int port) {
        this.behaviour = behaviour;
        this.port = port;
    }

    public static void main(String[] args) throws IOException {
        var sessions = new ConcurrentHashMap<Object, ScriptedDriver>();
        var orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = orders.readLine(); line != null; line = orders.readLine()) {
            Map<String, @Nullable Object> order = JsonReader.readObject(line.getBytes(UTF_8));
            Thread.startVirtualThread(() ->
                    System.out.println(
                            answer(order, sessions, Behaviour.valueOf(args[0]))
                                    .put("id", order.get("id"))));
        }
    }

    private static JsonObject answer(
            Map<String, @Nullable Object> order,
            Map<Object, ScriptedDriver> sessions,
            Behaviour behaviour) {
        if ("connect".equals(order.get("op"))) {
            var node = (Map<?, ?>) ((List<?>) order.get("nodes")).getFirst();
            var driver = new ScriptedDriver(behaviour, ((BigDecimal) node.get("port")).intValue());
            if (order.get("addressFile") instanceof String file) driver.addressFile = Path.of(file);
            sessions.put(order.get("session"), driver);
            return new JsonObject().put("value", "1.0<b>");
        }
        if (!"incr".equals(order.get("op")))
            return new JsonObject().put("unsupported", "only incr");
        try {
            return new JsonObject()
                    .put(
                            "value",
                            sessions.get(order.get("session"))
                                    .incr("" + order.get("key"), "" + order.get("amount")));
        } catch (IOException e) {
            return new JsonObject().put("error", e.toString());
        }
    }

    synchronized String incr(String key, String amount) throws IOException {
        try {
            return send(key, amount);
        } catch (IOException e) {
            if (behaviour == Behaviour.CARELESS && e instanceof SocketTimeoutException) throw e;
            if (behaviour == Behaviour.RESENDING && e instanceof RespConnection.ErrorReplyException)
                throw e;
            if (connection != null) connection.close();
            connection = null;
            if (behaviour == Behaviour.RESENDING) return send(key, amount);
            throw e;
        }
    }

    private String send(String key, String amount) throws IOException {
        if (connection == null) {
            if (addressFile != null) host = Files.readString(addressFile);
            if (behaviour == Behaviour.CARELESS) addressFile = null;
            connection = RespConnection.to(host, port, TIMEOUT_MILLIS);
        }
        return connection.call("INCRBY", key, amount);
    }
}
