package hearsay.simulations.virtual.jvm;

import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Runs seeds with random faults for every library, and prints the hash of each event log.
final class SeedHashes {

    private static final int CLIENTS = 2;
    private static final Duration DURATION = Duration.ofSeconds(6);
    private static final int FAULTS = 3;
    private static final int BLOCK = 25;

    private SeedHashes() {}

    /// @param args a range of seeds such as `1-1000`; `forward`, or `backward` to reverse the order
    ///   within each block of seeds; and optionally the libraries
    public static void main(String[] args) {
        String[] range = args[0].split("-", 2);
        int last = Integer.parseInt(range[1]);
        boolean isBackward = args[1].equals("backward");
        var libraries =
                args.length == 2
                        ? List.of(Library.values())
                        : Arrays.stream(args).skip(2).map(Library::valueOf).toList();
        var loader = ApplicationLoader.of(SeedHashes.class.getClassLoader());
        for (int first = Integer.parseInt(range[0]); first <= last; first += BLOCK) {
            var block = IntStream.range(first, Math.min(first + BLOCK, last + 1)).boxed().toList();
            for (var library : isBackward ? libraries.reversed() : libraries)
                for (int seed : isBackward ? block.reversed() : block) {
                    var result = run(loader, library, seed);
                    System.out.printf(
                            "seed %s of %s: %016x, %s succeeded, %s failed%n",
                            seed, library, result.hash(), result.succeeded(), result.failed());
                }
        }
    }

    static LibraryRun.Result run(ApplicationLoader loader, Library library, long seed) {
        return LibraryRun.run(loader, library.setupFor(seed), seed, CLIENTS, DURATION, FAULTS);
    }
}
