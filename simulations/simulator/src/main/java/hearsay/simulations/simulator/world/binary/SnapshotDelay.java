package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/// Makes a real server's snapshot take the time of its size. Computing takes no virtual time, so
/// the child waits for that long before its first turn.
///
/// On a real machine, a replica would receive data all the while. It gets the protocol's newlines
/// instead, so that `repl-timeout` does not expire.
final class SnapshotDelay {

    private static final long STEP_NANOS = 100_000_000;
    private static final byte[] FULL_RESYNC = "+FULLRESYNC ".getBytes(US_ASCII);
    private static final byte[] END_OFFSET = "$ENDOFF:".getBytes(US_ASCII);

    private final EventQueue eventQueue;
    private final SocketTable sockets;
    private final BooleanSupplier isPaused;

    /// The sockets on which a snapshot has been announced, and nothing has been sent since.
    private final Set<Integer> waitingSockets = new TreeSet<>();

    private int generation;

    SnapshotDelay(EventQueue eventQueue, SocketTable sockets, BooleanSupplier isPaused) {
        this.eventQueue = eventQueue;
        this.sockets = sockets;
        this.isPaused = isPaused;
    }

    void onSent(int socketId, byte[] bytes) {
        if (startsWith(bytes, FULL_RESYNC) || startsWith(bytes, END_OFFSET))
            waitingSockets.add(socketId);
        else if (!waitingSockets.isEmpty()) waitingSockets.remove(socketId);
    }

    /// Runs `onEnd` when the server has run for this long.
    void begin(long nanos, Runnable onEnd) {
        step(generation, nanos, onEnd);
    }

    void cancel() {
        generation++;
        waitingSockets.clear();
    }

    private void step(int begunGeneration, long remainingNanos, Runnable onEnd) {
        if (begunGeneration != generation) return;
        if (remainingNanos == 0) {
            cancel();
            onEnd.run();
            return;
        }
        long workedNanos = isPaused.getAsBoolean() ? 0 : Math.min(remainingNanos, STEP_NANOS);
        if (workedNanos > 0) sendKeepAlives();
        var _ =
                eventQueue.after(
                        workedNanos == 0 ? STEP_NANOS : workedNanos,
                        () -> step(begunGeneration, remainingNanos - workedNanos, onEnd));
    }

    private void sendKeepAlives() {
        for (int id : waitingSockets) {
            sockets.find(id)
                    .ifPresent(connection -> {
                        connection.write(new byte[] {'\n'});
                        connection.flush();
                    });
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length
                && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }
}
