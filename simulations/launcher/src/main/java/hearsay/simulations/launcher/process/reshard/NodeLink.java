package hearsay.simulations.launcher.process.reshard;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A blocking connection to one node, for single or pipelined requests. Thread-safe.
public final class NodeLink implements AutoCloseable {

    /// Fallback timeout in case the connection's own reply timeout fails to fire.
    private static final long FALLBACK_TIMEOUT_MINUTES = 10;

    private final String address;
    private final Connection connection;

    NodeLink(String address, Connection connection) {
        this.address = address;
        this.connection = connection;
    }

    /// @throws NodeRequestException if the reply is an error or does not arrive
    public Reply call(String... args) throws NodeRequestException, InterruptedException {
        return call(encode(args));
    }

    public Reply call(byte[]... args) throws NodeRequestException, InterruptedException {
        return requireSuccess(args, await(send(args)));
    }

    /// Sends all requests as a pipeline, then waits for the replies.
    ///
    /// @return the replies, none of which is an error
    public List<Reply> callAll(List<byte[][]> requests)
            throws NodeRequestException, InterruptedException {
        List<Reply> replies = pipeline(requests);
        for (int i = 0; i < replies.size(); i++) requireSuccess(requests.get(i), replies.get(i));
        return replies;
    }

    /// Pipelines the requests and returns all replies, including errors.
    public List<Reply> pipeline(List<byte[][]> requests)
            throws NodeRequestException, InterruptedException {
        List<CompletionStage<Reply>> stages = new ArrayList<>();
        for (byte[][] request : requests) stages.add(send(request));
        List<Reply> replies = new ArrayList<>();
        for (var stage : stages) replies.add(await(stage));
        return replies;
    }

    public CompletionStage<Reply> send(byte[]... args) {
        return connection.send(args);
    }

    /// @throws NodeRequestException if no reply arrives
    public Reply await(CompletionStage<Reply> stage)
            throws NodeRequestException, InterruptedException {
        try {
            return stage.toCompletableFuture().get(FALLBACK_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            String reason =
                    cause instanceof ConnectionFailure failure
                            ? String.valueOf(failure.getMessage())
                            : String.valueOf(cause);
            throw NodeRequestException.noReply(address, reason);
        } catch (TimeoutException _) {
            throw NodeRequestException.noReply(address, "no reply for ten minutes");
        }
    }

    Reply requireSuccess(byte[][] request, Reply reply) throws NodeRequestException {
        if (reply instanceof Reply.Failure failure) throw errorReply(request, failure.text());
        return reply;
    }

    NodeRequestException errorReply(byte[][] request, String error) {
        var command = new StringBuilder();
        for (int i = 0; i < Math.min(5, request.length); i++)
            command.append(i == 0 ? "" : " ")
                    .append(new String(request[i], StandardCharsets.UTF_8));
        return NodeRequestException.errorReply(address, command.toString(), error);
    }

    public boolean isOpen() {
        return connection.isOpen();
    }

    @Override
    public void close() {
        connection.close();
    }

    public static byte[][] encode(String... args) {
        var bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) bytes[i] = args[i].getBytes(StandardCharsets.UTF_8);
        return bytes;
    }

    /// Encodes a subcommand of CLUSTER.
    static byte[][] encodeCluster(String... args) {
        return encode(Stream.concat(Stream.of("CLUSTER"), Stream.of(args)).toArray(String[]::new));
    }
}
