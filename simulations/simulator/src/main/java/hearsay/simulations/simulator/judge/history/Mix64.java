package hearsay.simulations.simulator.judge.history;

/// Deterministic 64-bit hash functions.
public final class Mix64 {

    private Mix64() {}

    /// One step of the splitmix64 generator.
    public static long of(long number) {
        long z = number + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /// A second hash function, independent of [#hash].
    public static long secondaryHash(long number) {
        return of(number * 0xD1342543DE82EF95L + 0x2545F4914F6CDD1DL);
    }
}
