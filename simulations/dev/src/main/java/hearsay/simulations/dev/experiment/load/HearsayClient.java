package hearsay.simulations.dev.experiment.load;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RetryPolicy;
import hearsay.simulations.console.CommandFailedException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;

/// Hearsay's own cluster client, with replies as text.
public final class HearsayClient implements AutoCloseable {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final int REPLY_TIMEOUT_MILLIS = 30_000;

    private final ClusterClient client;

    private HearsayClient(ClusterClient client) {
        this.client = client;
    }

    public static HearsayClient to(List<Endpoint> seeds) throws InterruptedException {
        var rng = RandomGenerator.of("L64X128MixRandom");
        var settings =
                ConnectionSettings.DEFAULT.withTimeouts(
                        CONNECT_TIMEOUT_MILLIS, REPLY_TIMEOUT_MILLIS);
        try {
            return new HearsayClient(
                    ClusterClient.open(seeds, settings, RetryPolicy.DEFAULT, rng)
                            .toCompletableFuture()
                            .get());
        } catch (ExecutionException e) {
            throw new CommandFailedException("Cannot connect to the cluster: " + e.getCause());
        }
    }

    /// @param args a command whose first argument is its key
    /// @return the reply, or an empty string for nil; completes exceptionally on an error reply
    public CompletionStage<String> call(String... args) {
        return client.send(args).thenApply(HearsayClient::toText);
    }

    private static String toText(Reply reply) {
        if (reply instanceof Reply.Failure failure) throw new IllegalStateException(failure.text());
        return reply instanceof Reply.Nil ? "" : reply.text();
    }

    @Override
    public void close() {
        client.close();
    }
}
