package hearsay.simulations.virtual.jvm;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/// Prints how fast client libraries run in virtual time. It asserts nothing, and runs only when it
/// is named.
///
/// Each row gets a new JVM with default options, as a user's test does. The first seeds mostly pay
/// for class loading and JIT compilation, so they are reported separately.
class SpeedReport {

    private static final int CLIENTS = 5;
    private static final Duration DURATION = Duration.ofSeconds(120);
    private static final int FAULTS = 4;
    private static final int SEEDS = Integer.getInteger("hearsay.virtual.seeds", 40);
    private static final String DEAD_MASTER = "dead-master";

    @Test
    void print() throws IOException, InterruptedException {
        fork(DEAD_MASTER);
        for (var library : Library.values())
            for (var topology : List.of(Topology.SENTINEL, Topology.CLUSTER))
                fork(library.name(), topology.name());
    }

    private static void fork(String... args) throws IOException, InterruptedException {
        var command = ForkedJvm.command(SpeedReport.class, "-Dhearsay.virtual.seeds=" + SEEDS);
        command.addAll(List.of(args));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getInputStream().transferTo(System.out);
        if (process.waitFor() != 0) throw new IOException(List.of(args) + " failed");
    }

    /// @param args `dead-master`, or a library and a topology
    public static void main(String[] args) {
        if (args[0].equals(DEAD_MASTER)) {
            measure(
                    "Lettuce waits 60 s for a dead master",
                    _ -> {
                        Sandbox.run("DeadMaster.lettuce");
                        return 60;
                    });
            return;
        }
        var setup =
                Library.valueOf(args[0]).setups().stream()
                        .filter(candidate -> candidate.topology() == Topology.valueOf(args[1]))
                        .findFirst()
                        .orElseThrow();
        var operations = new LongAdder();
        var nanos = new LongAdder();
        measure(
                String.join(", ", args),
                seed -> {
                    var result =
                            LibraryRun.run(Sandbox.LOADER, setup, seed, CLIENTS, DURATION, FAULTS);
                    operations.add(result.succeeded() + result.failed());
                    nanos.add(result.nanos());
                    return result.nanos() / 1e9;
                });
        System.out.printf(
                "  %.0f operations per virtual second%n", 1e9 * operations.sum() / nanos.sum());
    }

    /// @param simulation runs a seed, and returns the virtual seconds that it has covered
    private static void measure(String title, IntToDoubleFunction simulation) {
        var virtual = new double[SEEDS + 1];
        var real = new double[SEEDS + 1];
        long startNanos = System.nanoTime();
        for (int seed = 1; seed <= SEEDS; seed++) {
            virtual[seed] = virtual[seed - 1] + simulation.applyAsDouble(seed);
            real[seed] = (System.nanoTime() - startNanos) / 1e9;
        }
        int half = SEEDS / 2;
        System.out.printf(
                "%s: virtual s per s: %.0f in seed 1 (%.1f s), %.0f in all %s seeds, %.0f in the last %s%n",
                title,
                virtual[1] / real[1],
                real[1],
                virtual[SEEDS] / real[SEEDS],
                SEEDS,
                (virtual[SEEDS] - virtual[half]) / (real[SEEDS] - real[half]),
                SEEDS - half);
    }
}
