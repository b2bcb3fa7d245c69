package hearsay.node.host;

import com.sun.management.OperatingSystemMXBean;
import hearsay.node.config.LoadedConfig;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// How large the heap of a JVM with nodes must be, and which collector goes with it. What starts
/// such a JVM asks here: the launcher's script for `hearsay node`, and `hearsay up` for each of its
/// JVMs.
///
/// Without a word a heap grows with its data, up to a share of the machine: see jvm.options.
///
/// `maxmemory` is a limit, no wish: where the machine has less, the heap is what the machine can
/// give, and the node warns that it will hold no more.
///
/// A node that is given much memory gets it at once, and a collector that hardly ever stops it:
/// Shenandoah, for less than a millisecond; not every JDK has it. It takes more memory than G1
/// while there are no data. Such a node is to work rather than to start: the compilers wait no
/// longer than usual.
public final class HeapSize {

    private static final long MEGABYTE = 1L << 20;

    /// The least that the heap of a node may grow to.
    private static final long SMALLEST = 128 * MEGABYTE;

    /// How much of the machine the heaps of all nodes may take, in per cent: as in jvm.options.
    private static final double SHARE = 75;

    private static final String SHARE_OPTION = "-XX:MaxRAMPercentage=";

    /// With more the JVM would need longer references, and could not use its AOT cache.
    private static final double LARGEST = 31L << 30;

    /// What every JVM has, beside a quarter of the data for garbage and clients: see Eviction.
    private static final long BESIDE_DATA = 48 * MEGABYTE;

    private static final long LARGE = 512 * MEGABYTE;

    private static final int FIRST_WITH_GENERATIONAL_SHENANDOAH = 25;

    /// The JVM's own, against what jvm.options says.
    private static final List<String> COMPILE_AS_USUAL =
            List.of(
                    "-XX:Tier3InvocationThreshold=200",
                    "-XX:Tier3MinInvocationThreshold=100",
                    "-XX:Tier3CompileThreshold=2000",
                    "-XX:Tier4InvocationThreshold=5000",
                    "-XX:Tier4MinInvocationThreshold=600",
                    "-XX:Tier4CompileThreshold=15000",
                    "-XX:Tier4BackEdgeThreshold=40000");

    /// Its own are 1 and 10 ms, which costs a hundredth of a core in a node that does nothing.
    private static final List<String> LOOK_SELDOM =
            List.of(
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:ShenandoahControlIntervalMin=20",
                    "-XX:ShenandoahControlIntervalMax=100");

    /// Its own is 70: it would collect for the first time when a third of the heap is in use, and
    /// so in the middle of loading data, where there is nothing to be freed. Measured with 5
    /// million keys in 2 GB: a third of the time.
    private static final String COLLECT_LATER = "-XX:ShenandoahInitFreeThreshold=40";

    private HeapSize() {}

    /// The options for nodes that share a JVM: none if the usual heap holds their `maxmemory`.
    public static List<String> options(List<LoadedConfig> nodes) {
        return options(nodes, machineMemory());
    }

    /// @param machine how much memory there is, in bytes
    static List<String> options(List<LoadedConfig> nodes, long machine) {
        double data = 0;
        for (var node : nodes) data += unsigned(node.settings().memory().maxmemory());
        double wanted = data * 5 / 4 + BESIDE_DATA;
        if (wanted < LARGE) return List.of();
        // The rest is for the JVM itself, and for all others.
        long most = Math.max(SMALLEST, machine / 4 * 3);
        if (wanted <= most) return options(megabytes((long) wanted));
        List<String> options = new ArrayList<>(options(megabytes(most)));
        // No directive says that it will be needed.
        options.removeIf(option -> option.startsWith("-Xms"));
        return options;
    }

    /// The option for JVMs that share this machine: each may grow to its part, in per cent of all
    /// memory.
    public static String shared(int jvms) {
        return shared(jvms, machineMemory());
    }

    /// The same for another machine.
    ///
    /// @param machine how much memory it has, in bytes
    public static String shared(int jvms, long machine) {
        return SHARE_OPTION + share(jvms, machine);
    }

    /// Whether [#shared] has made that option.
    public static boolean isShare(String option) {
        return option.startsWith(SHARE_OPTION);
    }

    static double share(int jvms, long machine) {
        return Math.min(SHARE / jvms, LARGEST * 100 / machine);
    }

    /// How large the heap of each of them may become, in bytes.
    public static long most(int jvms) {
        long machine = machineMemory();
        return (long) (machine / 100.0 * share(jvms, machine));
    }

    /// The options for a heap of that size.
    ///
    /// @param size as `-Xmx` takes it: `256m`, `4g`
    public static List<String> options(String size) {
        List<String> options = new ArrayList<>(List.of("-Xmx" + size));
        if (bytes(size) < LARGE) return options;
        options.add("-Xms" + size);
        options.add("-XX:+UseTransparentHugePages");
        options.addAll(COMPILE_AS_USUAL);
        if (Runtime.version().feature() >= FIRST_WITH_GENERATIONAL_SHENANDOAH && hasShenandoah()) {
            options.add("-XX:-UseG1GC");
            options.add("-XX:+UseShenandoahGC");
            options.add("-XX:ShenandoahGCMode=generational");
            options.addAll(LOOK_SELDOM);
            options.add(COLLECT_LATER);
        } else {
            options.add("-XX:MaxGCPauseMillis=10");
        }
        return options;
    }

    /// As [#options(String)], for a size that a person has written.
    ///
    /// @throws StartFailure if it is no size, or more than this machine has
    public static List<String> given(String size) throws StartFailure {
        if (!isSize(size))
            throw new StartFailure(
                    "'%s' is no size for a heap: write --heap 512m, or --heap 4g.".formatted(size));
        long machine = machineMemory();
        if (bytes(size) > machine)
            throw new StartFailure(
                    "A heap of %s is more than this machine has: choose --heap %s or less."
                            .formatted(size, megabytes(machine / 4 * 3)));
        return options(size);
    }

    /// Whether a JVM would start with a heap of that size.
    public static boolean isSize(String size) {
        return bytes(size) >= 2 * MEGABYTE;
    }

    /// 0 for what is no size.
    static long bytes(String size) {
        var text = size.toLowerCase(Locale.ROOT);
        if (!text.matches("[0-9]{1,12}[kmgt]?")) return 0;
        int digits = text.length();
        int shift =
                switch (text.charAt(digits - 1)) {
                    case 'k' -> 10;
                    case 'm' -> 20;
                    case 'g' -> 30;
                    case 't' -> 40;
                    default -> 0;
                };
        return Long.parseLong(shift == 0 ? text : text.substring(0, digits - 1)) << shift;
    }

    private static String megabytes(long bytes) {
        return bytes / MEGABYTE + "m";
    }

    /// How many bytes there are; in a container, how many it may use.
    public static long machineMemory() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                .getTotalMemorySize();
    }

    private static double unsigned(long bytes) {
        return bytes >= 0 ? bytes : 0x1p63 + (bytes & Long.MAX_VALUE);
    }

    private static boolean hasShenandoah() {
        try {
            ManagementFactory.getPlatformMXBean(com.sun.management.HotSpotDiagnosticMXBean.class)
                    .getVMOption("UseShenandoahGC");
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
