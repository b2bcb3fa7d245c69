package hearsay.node.machine;

import hearsay.node.port.Machine;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The real machine, based on the JVM and `/proc`. Where there is no `/proc`, it relies on the JVM
/// alone.
public final class LocalMachine implements Machine {

    private static final Path STATUS_FILE = Path.of("/proc/self/status");
    private static final Path LIMITS_FILE = Path.of("/proc/self/limits");
    private static final Path STAT_FILE = Path.of("/proc/self/stat");

    /// The time unit of `/proc/self/stat`: 1/100 s on every current Linux.
    private static final long TICK_MICROS = 10_000;

    /// Field indexes in `/proc/self/stat`, counted from the field after the program name.
    private static final int USER_TICKS_INDEX = 11;

    private static final int SYSTEM_TICKS_INDEX = 12;

    /// Lower bound for the computed heap limit, in bytes.
    private static final long MIN_HEAP_LIMIT = 128L << 20;

    /// Non-heap memory of a node process, in bytes.
    private static final long NON_HEAP_BYTES = 80L << 20;

    /// Memory that a growing heap leaves for the system and other programs, in bytes.
    private static final long SYSTEM_RESERVE_BYTES = 256L << 20;

    private final MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Sampled<Long> resident =
            new Sampled<>(LocalMachine::residentBytes, System::nanoTime);
    private final Sampled<CpuTime> processCpu =
            new Sampled<>(LocalMachine::readProcessCpuTime, System::nanoTime);
    private final Sampled<CpuTime> threadCpu =
            new Sampled<>(this::readThreadCpuTime, System::nanoTime);
    private final String multiplexing;
    private final int nodeCount;
    private final boolean reportsFileLimit;
    private @Nullable AvailableMemory availableMemory;
    private @Nullable ConcurrentGcTrigger collector;

    /// Facts that are read once, as in Redis.
    private static final class Constants {
        static final long PHYSICAL_BYTES = physicalMemoryBytes();
        static final String OPERATING_SYSTEM = describeOperatingSystem();
        static final String EXECUTABLE = ProcessHandle.current().info().command().orElse("");
    }

    /// @param multiplexing see [Machine#multiplexingApi]
    /// @param nodeCount the number of nodes in this JVM; each gets an equal share of the heap
    public LocalMachine(String multiplexing, int nodeCount) {
        this(multiplexing, nodeCount, true);
    }

    /// @param reportsFileLimit false to keep the limit of open files from lowering `maxclients`
    public LocalMachine(String multiplexing, int nodeCount, boolean reportsFileLimit) {
        this.reportsFileLimit = reportsFileLimit;
        this.multiplexing = multiplexing;
        this.nodeCount = nodeCount;
    }

    @Override
    public Memory memory() {
        var heap = memory.getHeapMemoryUsage();
        return new Memory(
                heap.getUsed(),
                heap.getCommitted(),
                Runtime.getRuntime().maxMemory() / nodeCount,
                resident.get(),
                Constants.PHYSICAL_BYTES);
    }

    /// Considers the system's available memory only once the heap has grown, because a small heap
    /// is already committed.
    @Override
    public long heapLimit() {
        var runtime = Runtime.getRuntime();
        long maxHeap = runtime.maxMemory();
        if (runtime.totalMemory() <= MIN_HEAP_LIMIT) return maxHeap / nodeCount;
        if (availableMemory == null) availableMemory = new AvailableMemory();
        long available = availableMemory.readBytes();
        if (available == Long.MAX_VALUE) return maxHeap / nodeCount;
        long heap = residentBytes() - NON_HEAP_BYTES + available - SYSTEM_RESERVE_BYTES;
        return Math.clamp(heap, Math.min(MIN_HEAP_LIMIT, maxHeap), maxHeap) / nodeCount;
    }

    /// Reads the soft limit, which the JVM has already raised from `ulimit -n` as far as it is
    /// allowed.
    @Override
    public long maxOpenFiles() {
        if (!reportsFileLimit) return 0;
        var limit = findLine(LIMITS_FILE, "Max open files");
        if (limit == null) return 0;
        var soft = limit.substring("Max open files".length()).strip().split(" +", -1)[0];
        return soft.equals("unlimited") ? 0 : Long.parseLong(soft) / nodeCount;
    }

    /// Does nothing for a fixed-size heap, which never returns memory to the system.
    @Override
    public void collectIfAbove(long bytes) {
        long target = bytes * nodeCount;
        long used = ConcurrentGcTrigger.usedHeapBytes();
        if (used <= target) return;
        if (memory.getHeapMemoryUsage().getInit() == Runtime.getRuntime().maxMemory()) return;
        if (collector == null) collector = new ConcurrentGcTrigger();
        collector.collectIfGrown(used, target);
    }

    @Override
    public boolean allocateAsync(int length, Consumer<byte[]> callback) {
        Thread.ofPlatform()
                .daemon()
                .name("allocating an array")
                .start(() -> callback.accept(allocateOrEmpty(length)));
        return true;
    }

    private static byte[] allocateOrEmpty(int length) {
        try {
            return new byte[length];
        } catch (OutOfMemoryError _) {
            return new byte[0];
        }
    }

    @Override
    public void collectGarbage() {
        memory.gc();
    }

    @Override
    public String memoryReport() {
        var report = new StringBuilder();
        for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
            var usage = pool.getUsage();
            if (usage == null) continue;
            report.append(
                    "%s: used %s committed %s max %s\n"
                            .formatted(
                                    pool.getName(),
                                    usage.getUsed(),
                                    usage.getCommitted(),
                                    usage.getMax()));
        }
        for (var buffers : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            report.append(
                    "Buffers %s: count %s used %s\n"
                            .formatted(
                                    buffers.getName(),
                                    buffers.getCount(),
                                    buffers.getMemoryUsed()));
        }
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            report.append(
                    "%s: collections %s milliseconds %s\n"
                            .formatted(
                                    collector.getName(),
                                    collector.getCollectionCount(),
                                    collector.getCollectionTime()));
        }
        return report.toString();
    }

    @Override
    public CpuTime processCpuTime() {
        return processCpu.get();
    }

    private static CpuTime readProcessCpuTime() {
        var stat = findLine(STAT_FILE, "");
        if (stat == null) {
            var system = operatingSystemBean();
            long micros = system == null ? 0 : system.getProcessCpuTime() / 1000;
            return new CpuTime(0, micros);
        }
        // The program name may contain spaces; it ends at the last parenthesis.
        var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", SYSTEM_TICKS_INDEX + 2);
        return new CpuTime(
                Long.parseLong(fields[SYSTEM_TICKS_INDEX]) * TICK_MICROS,
                Long.parseLong(fields[USER_TICKS_INDEX]) * TICK_MICROS);
    }

    @Override
    public CpuTime threadCpuTime() {
        return threadCpu.get();
    }

    private CpuTime readThreadCpuTime() {
        if (!threads.isCurrentThreadCpuTimeSupported()) return CpuTime.NONE;
        long total = threads.getCurrentThreadCpuTime() / 1000;
        long user = threads.getCurrentThreadUserTime() / 1000;
        return new CpuTime(Math.max(0, total - user), user);
    }

    @Override
    public RandomGenerator secureRandom(RandomGenerator rng) {
        return new SecureRandom();
    }

    @Override
    public long processId() {
        return ProcessHandle.current().pid();
    }

    @Override
    public String operatingSystem() {
        return Constants.OPERATING_SYSTEM;
    }

    private static String describeOperatingSystem() {
        var architecture = System.getProperty("os.arch");
        return System.getProperty("os.name")
                + " "
                + System.getProperty("os.version")
                + " "
                + (architecture.equals("amd64") ? "x86_64" : architecture);
    }

    @Override
    public int archBits() {
        return "32".equals(System.getProperty("sun.arch.data.model")) ? 32 : 64;
    }

    @Override
    public String executable() {
        return Constants.EXECUTABLE;
    }

    @Override
    public String allocator() {
        return "jvm-" + System.getProperty("java.vm.version");
    }

    @Override
    public String multiplexingApi() {
        return multiplexing;
    }

    @Override
    public void stall(long micros) {
        try {
            TimeUnit.MICROSECONDS.sleep(micros);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long residentBytes() {
        var line = findLine(STATUS_FILE, "VmRSS:");
        if (line == null) return 0;
        var kilobytes = line.substring("VmRSS:".length(), line.length() - "kB".length());
        return Long.parseLong(kilobytes.strip()) * 1024;
    }

    private static long physicalMemoryBytes() {
        var system = operatingSystemBean();
        return system == null ? 0 : system.getTotalMemorySize();
    }

    private static com.sun.management.@Nullable OperatingSystemMXBean operatingSystemBean() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof com.sun.management.OperatingSystemMXBean bean
                ? bean
                : null;
    }

    /// Returns the text from the first occurrence of `prefix` to the end of its line, or null.
    private static @Nullable String findLine(Path file, String prefix) {
        try (var in = new FileInputStream(file.toFile())) {
            var text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            int start = text.indexOf(prefix);
            int end = text.indexOf('\n', start);
            return start < 0 || end < 0 ? null : text.substring(start, end);
        } catch (IOException _) {
            return null;
        }
    }
}
