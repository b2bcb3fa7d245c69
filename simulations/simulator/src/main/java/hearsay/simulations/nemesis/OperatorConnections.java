package hearsay.simulations.nemesis;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.node.link.Links;
import hearsay.simulations.workload.SimulatedEventLoop;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The simulated operator's connections, one per node and opened on first use.
final class OperatorConnections {

    static final int TIMEOUT_MILLIS = 2_000;

    private final Ports ports;
    private final Consumer<String> onFailure;
    private final Map<Host, Connection> connections = new LinkedHashMap<>();

    /// @param links opens connections from the operator's machine
    /// @param onFailure receives the reason if a command gets an error or no reply
    OperatorConnections(World world, Links links, Consumer<String> onFailure) {
        ports = new Ports(links, new SimulatedEventLoop(world.eventQueue()));
        this.onFailure = onFailure;
    }

    void close() {
        connections.values().forEach(Connection::close);
    }

    /// Sends a command and passes the reply to `onSuccess` if it succeeded.
    void send(Host host, Consumer<Reply> onSuccess, String... args) {
        var connection = connections.get(host);
        if (connection == null || !connection.isOpen()) {
            connect(host, onSuccess, args);
            return;
        }
        var unused =
                connection
                        .send(args)
                        .whenComplete((reply, failure) -> onReply(host, reply, failure, onSuccess));
    }

    private void connect(Host host, Consumer<Reply> onSuccess, String... args) {
        var settings =
                ConnectionSettings.DEFAULT
                        .withProtocol(2)
                        .withTimeouts(TIMEOUT_MILLIS, TIMEOUT_MILLIS);
        var connecting = Connection.open(Endpoint.of(host.address()), settings, ports);
        var unused =
                connecting.whenComplete((opened, failure) -> {
                    if (opened == null) {
                        onFailure.accept(
                                host + ": " + Objects.requireNonNull(failure).getMessage());
                        return;
                    }
                    connections.put(host, opened);
                    send(host, onSuccess, args);
                });
    }

    private void onReply(
            Host host,
            @Nullable Reply reply,
            @Nullable Throwable failure,
            Consumer<Reply> onSuccess) {
        if (reply == null) {
            // Close the connection so that a late reply is not matched to a later command.
            var failedConnection = connections.remove(host);
            if (failedConnection != null) failedConnection.close();
            onFailure.accept(host + ": " + Objects.requireNonNull(failure).getMessage());
        } else if (reply instanceof Reply.Failure error) {
            onFailure.accept(host + ": " + error.text());
        } else {
            onSuccess.accept(reply);
        }
    }
}
