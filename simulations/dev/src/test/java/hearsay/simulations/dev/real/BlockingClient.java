package hearsay.simulations.dev.real;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A blocking connection to one node.
final class BlockingClient implements AutoCloseable {

    private static final int REPLY_TIMEOUT_SECONDS = 20;

    private final Connection connection;

    private BlockingClient(Connection connection) {
        this.connection = connection;
    }

    static BlockingClient to(String host, int port) throws Exception {
        var future =
                Connection.open(
                        new Endpoint(host, port),
                        ConnectionSettings.DEFAULT,
                        NettyLoop.ports("talks of tests"));
        return new BlockingClient(
                future.toCompletableFuture().get(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    /// Returns the underlying connection, for requests that get no reply.
    Connection connection() {
        return connection;
    }

    /// Sends a command given as space-separated words.
    Reply call(String command) throws Exception {
        return call(command.split(" "));
    }

    Reply call(String... args) throws Exception {
        return connection
                .send(args)
                .toCompletableFuture()
                .get(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /// Returns the reply formatted as by redis-cli.
    String callForPretty(String command) throws Exception {
        return call(command).pretty();
    }

    /// Returns a status, error, number or string reply as text, without quotes.
    String callForText(String command) throws Exception {
        return call(command).text();
    }

    /// Parses the `name:value` lines of INFO or CLUSTER INFO.
    Map<String, String> callForFields(String command) throws Exception {
        var fields = new LinkedHashMap<String, String>();
        for (var line : callForText(command).lines().toList()) {
            int colon = line.indexOf(':');
            if (colon > 0) fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
        }
        return fields;
    }

    @Override
    public void close() {
        connection.close();
    }
}
