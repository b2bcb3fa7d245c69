package hearsay.node.server;

import hearsay.node.config.Settings;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Disconnects the clients that use the most memory when all clients together exceed
/// `maxmemory-clients`. Many clients can exhaust memory even if each stays within its own limits.
///
/// Replicas, our master, and clients that have sent CLIENT NO-EVICT are exempt. Without the setting
/// the limit is half the JVM heap, which is also how much the network buffers may use off-heap.
///
/// Source: Redis documentation of clients, "Client eviction".
public final class ClientEviction {

    /// Lower bound of the limit. Below it, no client could stay connected to correct the setting.
    private static final long MIN_LIMIT_BYTES = 128 * 1024;

    private final Settings settings;
    private final Sessions sessions;
    private final MemoryUsage memory;
    private final ClientListFormatter formatter;
    private final Log log;
    private final long heapLimit;
    private long evictedCount;

    ClientEviction(
            Settings settings,
            Sessions sessions,
            MemoryUsage memory,
            ClientListFormatter formatter,
            Environment environment) {
        this.settings = settings;
        this.sessions = sessions;
        this.memory = memory;
        this.formatter = formatter;
        log = environment.log();
        long heap = environment.machine().memory().limit();
        heapLimit = heap == Long.MAX_VALUE ? heap : heap / 2;
    }

    /// Evicts clients until their total memory is within the limit. Called in every event loop
    /// turn: before requests run, since requests can be large too, and after replies are sent.
    public void evict(Consumer<Session> close) {
        for (var client = nextVictim(); client != null; client = nextVictim()) close.accept(client);
    }

    private @Nullable Session nextVictim() {
        if (memory.clientBytes() <= MIN_LIMIT_BYTES || memory.clientBytes() <= limit()) return null;
        var largest = findLargestClient();
        if (largest == null) return null;
        log.notice("Evicting client: " + formatter.of(largest));
        evictedCount++;
        return largest;
    }

    private long limit() {
        long limit = settings.memory().clientsLimitBytes();
        return limit == 0 ? heapLimit : Math.min(heapLimit, Math.max(MIN_LIMIT_BYTES, limit));
    }

    private @Nullable Session findLargestClient() {
        Session largest = null;
        for (var session : sessions.all()) {
            if (session.isReplica() || session.isReplicated() || session.isNoEvict()) continue;
            if (session.kind() == Session.Kind.SLOT_EXPORT) continue;
            if (largest == null || session.accountedMemory > largest.accountedMemory)
                largest = session;
        }
        return largest;
    }

    /// Returns the number of evicted clients.
    public long evictedCount() {
        return evictedCount;
    }

    /// Resets the counter for CONFIG RESETSTAT.
    public void resetStatistics() {
        evictedCount = 0;
    }
}
