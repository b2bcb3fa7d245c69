package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.serve.http.ApiServer;
import hearsay.simulations.serve.http.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Does in this JVM what a short test run asks of `hearsay serve`, so that an AOT cache recorded
/// meanwhile holds the classes that it needs.
public final class ServeTraining {

    private static final int REPLY_TIMEOUT_MILLIS = 30_000;

    private final ApiServer server;

    private ServeTraining(ApiServer server) {
        this.server = server;
    }

    public static void run() throws IOException {
        var _ = new ParentWatcher(ProcessHandle.current().pid()).hasExited();
        try (var groups = new GroupRegistry();
                var server = new ApiServer(0, new Api(groups).endpoints())) {
            var training = new ServeTraining(server);
            for (String type : List.of("cluster", "single", "managed", "sentinel"))
                training.exercise(type);
        }
    }

    private void exercise(String type) throws IOException {
        // The training may get little CPU time, which must not cause a failover.
        var request = new JsonObject().put("type", type);
        if (!type.equals("single"))
            request.put(type.equals("cluster") ? "nodeTimeout" : "downAfter", "60s");
        var group = send("POST", "/groups", request);
        String path = "/groups/" + group.get("id");
        send("POST", path + "/faults", fault("drop-reply").put("command", "INCR").put("times", 1));
        int port = ((Number) Objects.requireNonNull(group.get("port"))).intValue();
        // A Sentinel knows none of the commands, not even QUIT.
        if (!type.equals("sentinel")) loseReply(port);
        send("GET", path + "/commands?command=INCR", null);
        send("GET", path + "/executions?command=SET", null);
        send("POST", path + "/call", new JsonObject().put("command", List.of("GET", "b")));
        send("POST", path + "/wait", new JsonObject().put("until", "replicated"));
        if (!type.equals("single")) send("POST", path + "/faults", fault("isolate"));
        for (String keyword : List.of("pause", "heal", "crash"))
            send("POST", path + "/faults", fault(keyword));
        send("DELETE", path, null);
    }

    private static void loseReply(int port) throws IOException {
        try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(REPLY_TIMEOUT_MILLIS);
            // The key's slot belongs to the first master of a cluster.
            client.getOutputStream().write("SET b 1\r\nINCR b\r\nQUIT\r\n".getBytes(UTF_8));
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException _) {
            // The fault may reset the connection.
        }
    }

    private static JsonObject fault(String keyword) {
        return new JsonObject().put("fault", keyword).put("target", "master of key b");
    }

    private Map<String, @Nullable Object> send(
            String method, String path, @Nullable JsonObject body) throws IOException {
        var url = URI.create(server.url() + path).toURL();
        var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Authorization", "Bearer " + server.token());
        if (body != null) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.toString().getBytes(UTF_8));
        }
        try (InputStream in = connection.getInputStream()) {
            return JsonReader.readObject(in.readAllBytes());
        }
    }
}
