package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Pings a node every millisecond and tracks the longest wait for a reply.
public final class PingLatencyProbe implements AutoCloseable {

    public static final byte[] PING = "PING\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final long INTERVAL_NANOS = 1_000_000;

    private final Socket socket = new Socket();
    private final Thread thread;
    private volatile boolean closed;
    private long longestNanos;
    private long lastSentNanos = System.nanoTime();
    private @Nullable IOException failure;

    public PingLatencyProbe(int port) {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress("127.0.0.1", port));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot connect to port " + port + ": " + e.getMessage());
        }
        thread = Thread.ofPlatform().name("heartbeat").daemon().start(this::pingLoop);
    }

    /// Returns the longest wait since the last call, in milliseconds.
    synchronized double takeLongestMillis() {
        var error = failure;
        if (error != null) throw new CommandFailedException("PING failed: " + error.getMessage());
        double longestMillis = longestNanos / 1e6;
        longestNanos = 0;
        return longestMillis;
    }

    /// Returns the longest wait once a PING sent after this call has been answered, so that a wait
    /// in progress is included.
    public synchronized double takeLongestMillisAfterNextPong() {
        long nowNanos = System.nanoTime();
        try {
            while (failure == null && lastSentNanos - nowNanos < 0) wait();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return takeLongestMillis();
    }

    @Override
    public void close() {
        closed = true;
        try {
            socket.close();
            thread.join();
        } catch (IOException _) {
            // The socket is unusable either way.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void pingLoop() {
        try {
            var in =
                    new BufferedReader(
                            new InputStreamReader(
                                    socket.getInputStream(), StandardCharsets.US_ASCII));
            var out = socket.getOutputStream();
            while (!closed) {
                long sentNanos = System.nanoTime();
                out.write(PING);
                // Accept any reply: it is BUSY while a long script runs.
                if (in.readLine() == null) throw new EOFException("connection closed");
                onReply(sentNanos);
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        } catch (IOException e) {
            if (!closed) onFailure(e);
        }
    }

    private synchronized void onReply(long sentNanos) {
        longestNanos = Math.max(longestNanos, System.nanoTime() - sentNanos);
        lastSentNanos = sentNanos;
        notifyAll();
    }

    private synchronized void onFailure(IOException reason) {
        failure = reason;
        notifyAll();
    }
}
