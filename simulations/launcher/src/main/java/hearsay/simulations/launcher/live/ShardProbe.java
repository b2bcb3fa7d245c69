package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A client of one shard that writes an increasing number ten times per second and gets the
/// previous value back.
///
/// Like any client, it stays with a master until that master returns an error, times out or
/// redirects. It therefore keeps writing to a master that has been cut off. If the next master
/// returns an older number than the last acknowledged one, the writes in between were lost. For
/// example, if `SET key 44 GET` returns 40 after a failover, the acknowledged writes 41 to 43 were
/// lost.
final class ShardProbe implements Runnable {

    private static final long INTERVAL_MILLIS = 100;

    /// The write interval while the user has requested extra load.
    private static final long HIGH_LOAD_INTERVAL_MILLIS = 5;

    private static final int REPLY_TIMEOUT_MILLIS = 1000;

    /// The key's TTL, so that a killed `watch` process leaves nothing to clean up.
    private static final String TTL_SECONDS = "3600";

    private static final int MAX_TRACKED_WRITES = 3000;
    private static final long STARTUP_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// Finds the shard's current master, as reported by the nodes.
    interface MasterLookup {
        Optional<LaunchedMember> master();
    }

    /// An acknowledged write.
    private record AckedWrite(long sequence, long nanos) {}

    private final Path directory;
    private final String key;
    private final int shardIndex;
    private final MasterLookup lookup;
    private final ClientMetrics metrics;
    private final OperationCounter operationCounter;
    private final LongSupplier nanos;
    private final Deque<AckedWrite> ackedWrites = new ArrayDeque<>();
    private @Nullable LaunchedMember master;
    private @Nullable RespConnection connection;
    private @Nullable LaunchedMember acknowledgedBy;
    private long sequence;
    private long startNanos;
    private volatile boolean isStopped;
    private volatile boolean isHighLoad;

    ShardProbe(
            Path directory,
            String key,
            int shardIndex,
            MasterLookup lookup,
            ClientMetrics metrics,
            OperationCounter operationCounter,
            LongSupplier nanos) {
        this.directory = directory;
        this.key = key;
        this.shardIndex = shardIndex;
        this.lookup = lookup;
        this.metrics = metrics;
        this.operationCounter = operationCounter;
        this.nanos = nanos;
    }

    /// Switches to writing twenty times as often, or back.
    void setHighLoad(boolean enabled) {
        isHighLoad = enabled;
    }

    void stop() {
        isStopped = true;
    }

    @Override
    public void run() {
        try {
            while (!isStopped) {
                long intervalMillis = isHighLoad ? HIGH_LOAD_INTERVAL_MILLIS : INTERVAL_MILLIS;
                long dueNanos = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(intervalMillis);
                write();
                long remainingNanos = dueNanos - nanos.getAsLong();
                if (remainingNanos > 0) TimeUnit.NANOSECONDS.sleep(remainingNanos);
            }
            if (connection != null) connection.call("DEL", key);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException _) {
            // The key expires on its own.
        } finally {
            disconnect();
        }
    }

    private void write() {
        long sentNanos = nanos.getAsLong();
        LaunchedMember target = master == null ? lookup.master().orElse(null) : master;
        if (target == null) {
            recordFailure(sentNanos);
            return;
        }
        master = target;
        try {
            RespConnection active = connection;
            if (active == null) {
                active = target.connect(directory, REPLY_TIMEOUT_MILLIS);
                connection = active;
                sentNanos = nanos.getAsLong();
            }
            sequence++;
            String previous =
                    active.call("SET", key, Long.toString(sequence), "EX", TTL_SECONDS, "GET");
            long ackedNanos = nanos.getAsLong();
            metrics.recordSuccess(shardIndex, name(target), sentNanos, ackedNanos);
            detectLostWrites(previous.isEmpty() ? 0 : Long.parseLong(previous), target);
            ackedWrites.add(new AckedWrite(sequence, ackedNanos));
            if (ackedWrites.size() > MAX_TRACKED_WRITES) ackedWrites.remove();
            operationCounter.onProbeWrite(target, isHighLoad, active);
        } catch (ErrorReplyException e) {
            // The key has left with a migration, which is no outage. MOVED follows when that is
            // finished.
            if (String.valueOf(e.getMessage()).startsWith("ASK ")) return;
            if (NodeStatus.isRefusedLogin(e)) {
                metrics.recordRefusedLogin(shardIndex);
                disconnect();
            } else recordFailure(sentNanos);
            switchMaster();
        } catch (IOException _) {
            recordFailure(sentNanos);
            disconnect();
            switchMaster();
        } catch (NumberFormatException _) {
            // Another client has overwritten the key, so its value says nothing about lost writes.
            ackedWrites.clear();
        }
    }

    /// Records a failure, except during a grace period before the first success. A node that has
    /// just started may be slow to serve its first client.
    private void recordFailure(long sentNanos) {
        long now = nanos.getAsLong();
        if (startNanos == 0) startNanos = sentNanos;
        if (acknowledgedBy != null || now - startNanos > STARTUP_GRACE_NANOS)
            metrics.recordFailure(shardIndex, sentNanos, now);
    }

    /// Detects lost writes after a change of the node or of its process. A running node keeps its
    /// own acknowledged writes, so if a number disappears without such a change, a client deleted
    /// it.
    private void detectLostWrites(long previous, LaunchedMember target) {
        LaunchedMember previousMaster = acknowledgedBy;
        boolean hasChanged = previousMaster != null && !previousMaster.equals(target);
        if (previousMaster != null && hasChanged)
            for (AckedWrite write : ackedWrites)
                if (write.sequence > previous)
                    metrics.recordLostWrite(
                            write.nanos,
                            name(previousMaster),
                            "the page's own write number %s".formatted(write.sequence));
        if (hasChanged || previous == 0) ackedWrites.clear();
        acknowledgedBy = target;
    }

    /// Switches to the current master, if one is known.
    private void switchMaster() {
        LaunchedMember next = lookup.master().orElse(null);
        if (next == null || next.equals(master)) return;
        disconnect();
        master = next;
    }

    private void disconnect() {
        if (connection != null) connection.close();
        connection = null;
    }

    private static String name(LaunchedMember member) {
        return Integer.toString(member.port());
    }
}
