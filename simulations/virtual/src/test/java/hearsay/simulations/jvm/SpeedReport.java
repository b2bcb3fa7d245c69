package hearsay.simulations.jvm;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/// Prints how fast client libraries run in virtual time. It asserts nothing, and runs only when it
/// is named.
class SpeedReport {

    private static final int CLIENTS = 5;
    private static final Duration DURATION = Duration.ofSeconds(120);
    private static final int FAULTS = 4;
    private static final int RUNS = Integer.getInteger("hearsay.virtual.runs", 3);

    public static void main(String[] args) {
        new SpeedReport().print();
    }

    @Test
    void print() {
        for (int run = 1; run <= RUNS; run++)
            measure(
                    "Lettuce waits for a dead master, run " + run,
                    () -> {
                        Sandbox.run("DeadMaster.lettuce");
                        return 60;
                    });
        for (var topology : List.of(Topology.SENTINEL, Topology.CLUSTER)) {
            for (var library : Library.values()) {
                var setup =
                        library.setups().stream()
                                .filter(candidate -> candidate.topology() == topology)
                                .findFirst()
                                .orElseThrow();
                for (int seed = 1; seed <= RUNS; seed++) measureLoad(library, setup, seed);
            }
        }
    }

    private static void measureLoad(Library library, Library.Setup setup, int seed) {
        measure(
                "%s, %s, seed %s".formatted(library, setup.topology(), seed),
                () -> {
                    var result =
                            LibraryRun.run(Sandbox.LOADER, setup, seed, CLIENTS, DURATION, FAULTS);
                    double seconds = result.nanos() / 1e9;
                    System.out.printf(
                            "%.0f operations per virtual second. ",
                            (result.succeeded() + result.failed()) / seconds);
                    return seconds;
                });
    }

    /// @param simulation returns the virtual seconds that it has covered
    private static void measure(String title, DoubleSupplier simulation) {
        long startNanos = System.nanoTime();
        long startCpuNanos = cpuNanos();
        double virtualSeconds = simulation.getAsDouble();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        System.out.printf(
                "%s: %.0f virtual s in %.2f s (%.2f s of CPU time), %.0f virtual s per s%n",
                title,
                virtualSeconds,
                seconds,
                (cpuNanos() - startCpuNanos) / 1e9,
                virtualSeconds / seconds);
    }

    private static long cpuNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }
}
