package hearsay.simulations.review.pods;

import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/// A client inside the pod network. The JVM is outside, so each connection goes through an `nc`.
final class PodClient {

    /// A script can listen on a server's port, and reply without end.
    private static final int MAX_REPLY_BYTES = 4 << 20;

    private final Sandbox sandbox;
    private final Map<String, Queue<Connection>> idle = new ConcurrentHashMap<>();

    PodClient(Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    /// @param passwords tried in turn if the server asks for one
    Reply call(
            String address,
            int port,
            Collection<String> passwords,
            Duration timeout,
            String... command) {
        Queue<Connection> pool =
                idle.computeIfAbsent(address + ":" + port, _ -> new ConcurrentLinkedQueue<>());
        Connection connection = pool.poll();
        while (connection != null && !connection.relay.isAlive()) connection = pool.poll();
        try {
            if (connection == null) connection = new Connection(address, port);
            Reply reply = connection.call(timeout, command);
            if (reply.failed() && reply.text().startsWith("NOAUTH"))
                for (String password : passwords)
                    if (!connection.call(timeout, "AUTH", password).failed()) {
                        reply = connection.call(timeout, command);
                        break;
                    }
            pool.add(connection);
            return reply;
        } catch (IOException | UncheckedIOException | NumberFormatException _) {
            if (connection != null) SandboxProcess.kill(connection.relay);
            return Reply.NONE;
        }
    }

    /// Closes the idle connections to a pod that is gone.
    void forget(String address) {
        idle.forEach((endpoint, pool) -> {
            if (!endpoint.startsWith(address + ":")) return;
            for (Connection each = pool.poll(); each != null; each = pool.poll())
                SandboxProcess.kill(each.relay);
        });
    }

    private final class Connection {

        private final Process relay;
        private final RespConnection resp;
        private long receivedBytes;

        Connection(String address, int port) {
            relay =
                    SandboxProcess.spawn(
                            sandbox.inside(List.of("busybox", "nc", address, "" + port)));
            var bounded =
                    new FilterInputStream(relay.getInputStream()) {
                        @Override
                        public int read(byte[] bytes, int offset, int length) throws IOException {
                            if (receivedBytes > MAX_REPLY_BYTES)
                                throw new IOException("the reply is too long");
                            int count = in.read(bytes, offset, length);
                            receivedBytes += count;
                            return count;
                        }
                    };
            resp = RespConnection.over(bounded, relay.getOutputStream(), relay::destroy);
        }

        Reply call(Duration timeout, String... command) throws IOException {
            receivedBytes = 0;
            var answered = new CompletableFuture<Boolean>();
            var _ =
                    answered.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                            .thenAccept(inTime -> {
                                if (!inTime)
                                    Thread.startVirtualThread(() -> SandboxProcess.kill(relay));
                            });
            try {
                return new Reply(false, String.join("\n", resp.callFlattened(command)));
            } catch (ErrorReplyException e) {
                return new Reply(true, String.valueOf(e.getMessage()));
            } finally {
                answered.complete(true);
            }
        }
    }
}
