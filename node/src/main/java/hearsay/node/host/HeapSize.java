package hearsay.node.host;

import com.sun.management.OperatingSystemMXBean;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.SizeSyntax;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/// Chooses the heap size and garbage collector for a JVM that hosts nodes. Used by the launcher
/// script for `hearsay node`, and by `hearsay up` for each of its JVMs.
///
/// By default the heap grows with the data, up to a share of the machine's memory: see jvm.options.
///
/// `maxmemory` is a limit, not a requirement. If the machine has less, the heap is as large as the
/// machine allows, and the node warns that it cannot hold more.
///
/// A node with a large heap gets it all at startup, and uses Shenandoah, which pauses for less than
/// a millisecond, if the JDK has it. Shenandoah takes more memory than G1 while there is no data.
/// Such a node is tuned for throughput rather than startup, so it uses the JVM's default
/// compilation thresholds.
public final class HeapSize {

    private static final long MEGABYTE = 1L << 20;

    /// Lower bound of a node's maximum heap size.
    private static final long MIN_HEAP_BYTES = 128 * MEGABYTE;

    /// Percentage of the machine's memory that the heaps of all nodes may use, as in jvm.options.
    private static final double MAX_RAM_PERCENT = 75;

    private static final String RAM_PERCENT_OPTION = "-XX:MaxRAMPercentage=";

    /// Maximum heap size. A larger heap would disable compressed references and thus the AOT cache.
    private static final double MAX_HEAP_BYTES = 31L << 30;

    /// Fixed overhead of every JVM, on top of a quarter of the data size for garbage and clients:
    /// see Eviction.
    private static final long JVM_OVERHEAD_BYTES = 48 * MEGABYTE;

    private static final long LARGE_HEAP_BYTES = 512 * MEGABYTE;

    /// The JVM's default compilation thresholds, overriding those in jvm.options.
    private static final List<String> DEFAULT_COMPILE_THRESHOLDS =
            List.of(
                    "-XX:Tier3InvocationThreshold=200",
                    "-XX:Tier3MinInvocationThreshold=100",
                    "-XX:Tier3CompileThreshold=2000",
                    "-XX:Tier4InvocationThreshold=5000",
                    "-XX:Tier4MinInvocationThreshold=600",
                    "-XX:Tier4CompileThreshold=15000",
                    "-XX:Tier4BackEdgeThreshold=40000");

    /// Shenandoah's default control intervals of 1 and 10 ms cost 1% of a core in an idle node.
    private static final List<String> LONG_CONTROL_INTERVALS =
            List.of(
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:ShenandoahControlIntervalMin=20",
                    "-XX:ShenandoahControlIntervalMax=100");

    /// Delays Shenandoah's first collection. With the default of 70, it first collects when a third
    /// of the heap is used, typically while loading data, when there is nothing to free. With 5
    /// million keys in a 2 GB heap, that cost a third of the time.
    private static final String DELAY_FIRST_COLLECTION = "-XX:ShenandoahInitFreeThreshold=40";

    private HeapSize() {}

    /// Returns the options for nodes that share a JVM; none if the default heap fits their
    /// `maxmemory`.
    public static List<String> options(List<LoadedConfig> nodes) {
        return options(nodes, machineMemoryBytes());
    }

    /// @param machineBytes the machine's memory in bytes
    static List<String> options(List<LoadedConfig> nodes, long machineBytes) {
        double dataBytes = 0;
        for (var node : nodes) dataBytes += unsignedToDouble(node.settings().memory().maxmemory());
        double requiredBytes = dataBytes * 5 / 4 + JVM_OVERHEAD_BYTES;
        if (requiredBytes < LARGE_HEAP_BYTES) return List.of();
        // Leave a quarter for the JVM itself and for other processes.
        long limitBytes = Math.max(MIN_HEAP_BYTES, machineBytes / 4 * 3);
        if (requiredBytes <= limitBytes) return options(formatMegabytes((long) requiredBytes));
        List<String> options = new ArrayList<>(options(formatMegabytes(limitBytes)));
        // Do not commit the heap up front: nothing indicates that all of it will be needed.
        options.removeIf(option -> option.startsWith("-Xms"));
        return options;
    }

    /// Returns the option that limits each of `jvmCount` JVMs to its percentage of this machine's
    /// memory.
    public static String ramPercentOption(int jvmCount) {
        return ramPercentOption(jvmCount, machineMemoryBytes());
    }

    /// Returns the option that limits each of `jvmCount` JVMs to its percentage of a given
    /// machine's memory.
    ///
    /// @param machineBytes the machine's memory in bytes
    public static String ramPercentOption(int jvmCount, long machineBytes) {
        return RAM_PERCENT_OPTION + ramPercent(jvmCount, machineBytes);
    }

    /// Returns whether the option was created by [#ramPercentOption].
    public static boolean isRamPercentOption(String option) {
        return option.startsWith(RAM_PERCENT_OPTION);
    }

    static double ramPercent(int jvmCount, long machineBytes) {
        return Math.min(MAX_RAM_PERCENT / jvmCount, MAX_HEAP_BYTES * 100 / machineBytes);
    }

    /// Returns the maximum heap size in bytes of each of `jvmCount` JVMs that share this machine.
    public static long maxHeapBytes(int jvmCount) {
        long machineBytes = machineMemoryBytes();
        return (long) (machineBytes / 100.0 * ramPercent(jvmCount, machineBytes));
    }

    /// Returns the options for a heap of the given size.
    ///
    /// @param size a size such as `256m` or `1.5gb`
    public static List<String> options(String size) {
        String jvmSize =
                size.matches("(?i)[0-9]+[kmgt]?") ? size : formatMegabytes(parseBytes(size));
        List<String> options = new ArrayList<>(List.of("-Xmx" + jvmSize));
        if (parseBytes(size) < LARGE_HEAP_BYTES) return options;
        options.add("-Xms" + jvmSize);
        options.add("-XX:+UseTransparentHugePages");
        options.addAll(DEFAULT_COMPILE_THRESHOLDS);
        if (hasShenandoah()) {
            options.add("-XX:-UseG1GC");
            options.add("-XX:+UseShenandoahGC");
            options.add("-XX:ShenandoahGCMode=generational");
            options.addAll(LONG_CONTROL_INTERVALS);
            options.add(DELAY_FIRST_COLLECTION);
        } else {
            options.add("-XX:MaxGCPauseMillis=10");
        }
        return options;
    }

    /// Like [#options(String)], but validates a size given by the user.
    ///
    /// @throws StartupException if the size is malformed or exceeds this machine's memory
    public static List<String> validatedOptions(String size) throws StartupException {
        if (!isValidSize(size))
            throw new StartupException(
                    "'%s' is not a valid heap size: use a value such as --heap 512m or --heap 4g."
                            .formatted(size));
        long machineBytes = machineMemoryBytes();
        if (parseBytes(size) > machineBytes)
            throw new StartupException(
                    "A heap of %s exceeds this machine's memory: use --heap %s or less."
                            .formatted(size, formatMegabytes(machineBytes / 4 * 3)));
        return options(size);
    }

    /// Returns whether a JVM would start with a heap of this size.
    public static boolean isValidSize(String size) {
        return parseBytes(size) >= 2 * MEGABYTE;
    }

    /// Parses a size to bytes. Returns 0 if it is malformed.
    static long parseBytes(String size) {
        return SizeSyntax.BINARY.parse(size).orElse(0);
    }

    private static String formatMegabytes(long bytes) {
        return bytes / MEGABYTE + "m";
    }

    /// Returns the machine's memory in bytes or, in a container, its memory limit.
    public static long machineMemoryBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                .getTotalMemorySize();
    }

    private static double unsignedToDouble(long bytes) {
        return bytes >= 0 ? bytes : 0x1p63 + (bytes & Long.MAX_VALUE);
    }

    private static boolean hasShenandoah() {
        try {
            ManagementFactory.getPlatformMXBean(com.sun.management.HotSpotDiagnosticMXBean.class)
                    .getVMOption("UseShenandoahGC");
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
