package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Checks what INFO reports for connections rejected over `maxclients` and for blocked clients.
final class ClientLimitMeasurement implements Measurement {

    private static final int MAX_CLIENTS = 20;
    private static final int EXCESS_CLIENTS = 5;

    @Override
    public String title() {
        return "%d clients over maxclients".formatted(EXCESS_CLIENTS);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws IOException {
        node.call("CONFIG", "SET", "maxclients", Integer.toString(MAX_CLIENTS));
        long rejectedBefore = node.infoNumber("stats", "rejected_connections");
        List<RespConnection> clients = new ArrayList<>();
        try {
            // The measuring connection counts towards the limit. A reply to PING confirms that the
            // node has accepted a client.
            for (int i = 1; i < MAX_CLIENTS; i++) {
                clients.add(node.connect());
                clients.getLast().call("PING");
            }
            for (int i = 0; i < EXCESS_CLIENTS; i++) expectRejected(node);
            var blockedClient = clients.getFirst();
            Thread.startVirtualThread(() -> blockOnList(blockedClient));
            while (node.infoNumber("clients", "blocked_clients") == 0) Thread.onSpinWait();
            readings.add(
                    "rejected_connections",
                    (double) node.infoNumber("stats", "rejected_connections") - rejectedBefore);
            readings.add("blocked_clients", (double) node.infoNumber("clients", "blocked_clients"));
        } finally {
            clients.forEach(RespConnection::close);
        }
    }

    private static void blockOnList(RespConnection client) {
        try {
            client.call("BLPOP", "orders", "0");
        } catch (IOException _) {
            // Expected: the client stays blocked until its connection is closed.
        }
    }

    private static void expectRejected(MeasuredNode node) {
        try (var client = node.connect()) {
            client.call("PING");
            throw new CommandFailedException("A client over maxclients was served.");
        } catch (IOException _) {
            // Expected: the connection is rejected.
        }
    }
}
