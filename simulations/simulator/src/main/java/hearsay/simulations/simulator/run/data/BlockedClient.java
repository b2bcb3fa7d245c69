package hearsay.simulations.simulator.run.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.testbed.ClientConnection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A connection for one blocking command. In real time, such a command in a [Pipeline] would also
/// hold up the write that serves it.
final class BlockedClient implements ClientConnection.Listener {
    final CompletableFuture<ClientConnection> sent = new CompletableFuture<>();
    final CompletableFuture<Reply> served = new CompletableFuture<>();

    private final int port;
    private final List<String> command;

    BlockedClient(int port, List<String> command) {
        this.port = port;
        this.command = command;
    }

    @Override
    public void onOpened(ClientConnection connection) {
        connection.send(command.stream().map(word -> word.getBytes(ISO_8859_1)).toList());
        sent.complete(connection);
    }

    @Override
    public void onReply(Reply reply) {
        if (reply instanceof Reply.Failure(var text)) fail(text);
        else served.complete(reply);
        sent.resultNow().close();
    }

    @Override
    public void onClosed() {
        fail("the connection was closed");
    }

    private void fail(String reason) {
        var failure = new DataException(command, port, reason);
        sent.completeExceptionally(failure);
        served.completeExceptionally(failure);
    }
}
