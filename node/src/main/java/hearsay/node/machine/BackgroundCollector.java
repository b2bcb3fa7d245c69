package hearsay.node.machine;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Has garbage collected while the process goes on. Only where the JVM was told that an explicit
/// collection is to be such a one, as nodes' own JVMs are: in a user's it would stop everything.
///
/// G1 first finds out which regions of the heap are mostly garbage, and then empties some of them
/// each time that the young generation is full. In a node that has nothing to do it never is: so a
/// little garbage is made until the heap is as small as it can be.
final class BackgroundCollector {

    private static final String CONCURRENT = "ExplicitGCInvokesConcurrent";

    /// Less than that is not worth another look.
    private static final long GROWTH = 16L << 20;

    /// The young generation is full after some of these: see jvm.options.
    private static final int PIECE = 256 << 10;

    private static final int PIECES_AT_MOST = 1000;

    private final boolean isConcurrent = JvmOption.isOn(CONCURRENT);
    private final AtomicBoolean isUnderWay = new AtomicBoolean();

    /// The least that was used since the last collection, in bytes.
    private volatile long least;

    /// Without a reader; the JVM would not make what is never read.
    @SuppressWarnings("unused")
    private volatile byte @Nullable [] garbage;

    /// @param used by objects and garbage, in bytes
    /// @param wanted to be used at the most
    void collect(long used, long wanted) {
        if (used < least) least = used;
        if (used < least + GROWTH) return;
        if (!isConcurrent || !isUnderWay.compareAndSet(false, true)) return;
        Thread.ofPlatform().daemon().name("collecting").start(() -> run(wanted));
    }

    private void run(long wanted) {
        try {
            var memory = ManagementFactory.getMemoryMXBean();
            memory.gc();
            long before = used();
            for (int i = 0; i < PIECES_AT_MOST && used() > wanted; i++) garbage = new byte[PIECE];
            garbage = null;
            least = used();
            // Only a look at the whole heap gives memory back to the system.
            if (least < before / 2) memory.gc();
        } finally {
            isUnderWay.set(false);
        }
    }

    /// By objects and garbage, in bytes.
    static long used() {
        var runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
