package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;

/// Pipelines commands and checks their replies only for errors.
final class CommandPipeline implements AutoCloseable {

    private final RespConnection connection;
    private final int depth;
    private int pendingReplies;

    /// @param depth number of commands to send before waiting for replies
    CommandPipeline(int port, int depth) {
        this.depth = depth;
        try {
            connection = RespConnection.to("127.0.0.1", port, 0);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot connect to port " + port + ": " + e.getMessage());
        }
    }

    void send(String... args) {
        try {
            connection.write(args);
        } catch (IOException e) {
            throw connectionLost(e);
        }
        if (++pendingReplies >= depth) drain();
    }

    /// Sends the commands for the indexes from 0 to `count` - 1, and waits for their replies.
    void sendAll(int count, IntFunction<List<?>> command) {
        for (int i = 0; i < count; i++)
            send(command.apply(i).stream().map(Object::toString).toArray(String[]::new));
        drain();
    }

    /// Waits for the replies to all commands sent.
    void drain() {
        int count = pendingReplies;
        pendingReplies = 0;
        try {
            connection.skip(count);
        } catch (ErrorReplyException error) {
            throw new CommandFailedException(
                    "The node replied with an error: " + error.getMessage());
        } catch (IOException e) {
            throw connectionLost(e);
        }
    }

    /// Sends a command alone and waits for its reply.
    void call(String... args) {
        send(args);
        drain();
    }

    @Override
    public void close() {
        connection.close();
    }

    private static CommandFailedException connectionLost(IOException e) {
        return new CommandFailedException("The connection was lost: " + e.getMessage());
    }
}
