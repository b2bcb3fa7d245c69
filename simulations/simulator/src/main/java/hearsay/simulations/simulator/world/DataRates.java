package hearsay.simulations.simulator.world;

/// The speed of work on declared data, in bytes of `used_memory` per second. The defaults are what
/// `hearsay check calibrate` measured for Redis 7.2 with values of 500 bytes.
///
/// @param fork copying the page tables, during which the process stalls
/// @param snapshot writing an RDB, to a file or to replicas
/// @param transfer sending an RDB to a replica
/// @param load reading an RDB into memory
/// @param free freeing a replica's old data before a load, during which the process stalls
public record DataRates(long fork, long snapshot, long transfer, long load, long free) {

    private static final long MB = 1 << 20;
    private static final long GB = 1 << 30;

    public static final DataRates DEFAULT =
            new DataRates(20 * GB, 70 * MB, 250 * MB, 170 * MB, 350 * MB);

    public DataRates {
        for (long rate : new long[] {fork, snapshot, transfer, load, free})
            if (rate < 1024)
                throw new IllegalArgumentException(
                        "a rate must be at least 1kb per second, but was %s; expected for instance 150mb"
                                .formatted(rate));
    }
}
