package hearsay.simulations.jvm;

import hearsay.simulations.jvm.rewrite.ApplicationLoader;
import java.time.Duration;

/// Runs a range of seeds with random faults, and prints the hash of each event log.
final class SeedHashes {

    private static final int CLIENTS = 2;
    private static final Duration DURATION = Duration.ofSeconds(6);
    private static final int FAULTS = 3;

    private SeedHashes() {}

    /// @param args the library, and the first and last seed, which may be in descending order
    public static void main(String[] args) {
        var library = Library.valueOf(args[0]);
        long first = Long.parseLong(args[1]);
        long last = Long.parseLong(args[2]);
        var loader = ApplicationLoader.of(SeedHashes.class.getClassLoader());
        for (long i = 0; i <= Math.abs(last - first); i++) {
            long seed = first <= last ? first + i : first - i;
            var result = run(loader, library, seed);
            if (Boolean.getBoolean("hearsay.printLog")) result.log().forEach(System.out::println);
            System.out.printf(
                    "seed %s: %016x, %s succeeded, %s failed%n",
                    seed, result.hash(), result.succeeded(), result.failed());
        }
    }

    static LibraryRun.Result run(ApplicationLoader loader, Library library, long seed) {
        return LibraryRun.run(loader, library.setupFor(seed), seed, CLIENTS, DURATION, FAULTS);
    }
}
