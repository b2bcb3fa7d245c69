package hearsay.simulations.simulator.run.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A connection to one node that sends commands in rounds. The handler of a reply may add commands
/// to the next round. Words are byte strings, with one character for each byte.
final class Pipeline {
    private record Request(List<String> words, Consumer<Reply> onReply) {}

    private final Operator.Session session;
    private final int port;
    private final List<Request> queued = new ArrayList<>();
    private boolean isConnected;

    Pipeline(ScenarioTestbed testbed, int port) {
        session = testbed.openForViews();
        this.port = port;
    }

    static String bytesOf(Reply reply) {
        return reply instanceof Reply.Bulk bulk
                ? new String(bulk.bytes(), ISO_8859_1)
                : reply.orThrow().text();
    }

    /// @param onReply throws an `IllegalStateException` to reject the reply
    void add(List<String> words, Consumer<Reply> onReply) {
        queued.add(new Request(words, onReply));
    }

    /// Sends rounds until no command is left. The result fails with a [DataException].
    CompletableFuture<Void> flush() {
        if (queued.isEmpty()) return CompletableFuture.allOf();
        // A session would open a connection for each command that it gets while it connects.
        List<Request> taken = queued.subList(0, isConnected ? queued.size() : 1);
        List<Request> round = List.copyOf(taken);
        taken.clear();
        isConnected = true;
        List<CompletableFuture<Reply>> replies = round.stream().map(this::send).toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> {
                    for (int i = 0; i < round.size(); i++)
                        handle(round.get(i), replies.get(i).resultNow());
                    return flush();
                });
    }

    void close() {
        session.close();
    }

    private CompletableFuture<Reply> send(Request request) {
        var reply = new CompletableFuture<Reply>();
        session.send(
                port,
                request.words.stream().map(word -> word.getBytes(ISO_8859_1)).toList(),
                reply::complete,
                reason ->
                        reply.completeExceptionally(
                                new DataException(request.words, port, reason)));
        return reply;
    }

    private void handle(Request request, Reply reply) {
        try {
            request.onReply.accept(reply);
        } catch (IllegalStateException e) {
            throw new DataException(request.words, port, String.valueOf(e.getMessage()));
        }
    }
}
