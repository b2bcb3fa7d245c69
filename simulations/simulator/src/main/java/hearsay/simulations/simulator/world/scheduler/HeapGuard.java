package hearsay.simulations.simulator.world.scheduler;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;

/// Ends a simulation with an [OutOfMemoryError] as soon as the heap is exhausted. It never changes
/// the history of a run that goes on.
///
/// The JVM's own error is not enough, for two reasons:
///
/// - It comes late. A collector that frees a little each time can thrash for many minutes, during
///   which the JVM hardly handles signals.
/// - It can get lost. A node answers it with an error reply and a future stores it, so the run
///   would go on with a history that depends on the size of the heap.
///
/// A JVM clears all soft references before it throws that error. The guard therefore keeps a
/// reserve behind one, which both shows a lost error and leaves the room to shut down.
public final class HeapGuard {

    /// The number of events or operations between two checks. A check usually reads two references.
    public static final int POLL_INTERVAL = 64;

    private static final int RESERVE_BYTES = 2 << 20;

    /// The collector thrashes if it takes this share of a window while the old generation is full.
    private static final double THRASHING_SHARE = 0.85;

    /// The lower share that suffices if the whole heap is full. A run that grows slowly would take
    /// minutes to reach the higher one.
    private static final double HOPELESS_SHARE = 0.5;

    private static final long WINDOW_MILLIS = 3_000;
    private static final double FULL_SHARE = 0.9;

    /// Below this use of the heap no old generation is full, and JMX need not be loaded.
    private static final double UNSUSPICIOUS_SHARE = 0.4;

    private static final long NO_WINDOW = -1;

    /// Each collection clears this reference.
    private static volatile WeakReference<Object> canary = new WeakReference<>(new Object());

    // Guarded by the class.
    private static SoftReference<byte[]> sharedReserve = new SoftReference<>(null);
    private static long windowStartMillis = NO_WINDOW;
    private static long collectionMillisAtStart;

    private final SoftReference<byte[]> reserve = acquireReserve();

    private static synchronized SoftReference<byte[]> acquireReserve() {
        if (sharedReserve.get() == null)
            sharedReserve = new SoftReference<>(new byte[RESERVE_BYTES]);
        return sharedReserve;
    }

    /// Returns whether any thread has exhausted the heap since this guard was created.
    public boolean isExhausted() {
        // Unlike refersTo, get marks the reference as used, so that it is not cleared for its age.
        return reserve.get() == null;
    }

    void check() {
        if (isExhausted()) throw new OutOfMemoryError("Java heap space");
        requireNoThrashing();
    }

    /// @throws OutOfMemoryError if the collector leaves hardly any time for other work
    public static void requireNoThrashing() {
        if (canary.get() == null) onCollection();
    }

    private static synchronized void onCollection() {
        canary = new WeakReference<>(new Object());
        var _ = sharedReserve.get();
        if (!isOldGenerationFull()) {
            windowStartMillis = NO_WINDOW;
            return;
        }
        long nowMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        long elapsedMillis = nowMillis - windowStartMillis;
        boolean hasWindow = windowStartMillis != NO_WINDOW;
        if (hasWindow && elapsedMillis < WINDOW_MILLIS) return;

        long collectionMillis = totalCollectionMillis();
        double maxShare =
                usedBytes() > FULL_SHARE * Runtime.getRuntime().maxMemory()
                        ? HOPELESS_SHARE
                        : THRASHING_SHARE;
        if (hasWindow && collectionMillis - collectionMillisAtStart > maxShare * elapsedMillis) {
            windowStartMillis = NO_WINDOW;
            // This ends the simulations of the other threads too.
            sharedReserve.clear();
            throw new OutOfMemoryError("GC overhead limit exceeded");
        }
        windowStartMillis = nowMillis;
        collectionMillisAtStart = collectionMillis;
    }

    private static boolean isOldGenerationFull() {
        long usedBytes = usedBytes();
        if (usedBytes < UNSUSPICIOUS_SHARE * Runtime.getRuntime().maxMemory()) return false;
        // Once the old generation is full, the young one holds live objects too.
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            // Only the pools of long-lived objects support a threshold.
            if (pool.getType() != MemoryType.HEAP || !pool.isUsageThresholdSupported()) continue;
            MemoryUsage usage = pool.getUsage();
            if (usage.getMax() > 0 && usedBytes > FULL_SHARE * usage.getMax()) return true;
        }
        return false;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static long totalCollectionMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }
}
