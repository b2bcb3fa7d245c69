package hearsay.simulations.dev.experiment.pods;

import java.util.List;
import java.util.SplittableRandom;

/// The conditions of one full sync under writes. Sizes are in bytes, and rates are per second.
///
/// @param writtenKeys the number of keys that receive the writes, scattered among all keys
/// @param writeRate the number of SETs per second
/// @param link the bandwidth from the master to the replica
/// @param buffer the hard limit of the replica's output buffer
/// @param memory the master's memory limit
record SyncSetting(
        String version,
        int keys,
        int valueSize,
        int writtenKeys,
        int writeRate,
        long link,
        long buffer,
        long memory) {

    static final long MB = 1 << 20;

    private static final List<String> VERSIONS = List.of("redis-7.2", "valkey-9.1");

    /// Draws both limits around rough estimates of the need, so that every outcome is common. The
    /// estimates do not use the simulator's model.
    static SyncSetting draw(SplittableRandom random) {
        String version = VERSIONS.get(random.nextInt(VERSIONS.size()));
        double size = random.nextDouble(60, 100) * MB;
        int valueSize = (int) logUniform(random, 64, 32_768);
        int keys = (int) (size / (1.1 * valueSize + 70));
        int writtenKeys = (int) (keys * logUniform(random, 0.005, 1));
        double link = logUniform(random, 2, 10) * MB;
        double writesPerLinkByte = logUniform(random, 0.05, 0.7);
        double buffer = writesPerLinkByte * keys * valueSize * logUniform(random, 0.35, 3);
        return new SyncSetting(
                version,
                keys,
                valueSize,
                writtenKeys,
                (int) Math.ceil(writesPerLinkByte * link / (valueSize + 40)),
                (long) link,
                (long) Math.max(2 * MB, buffer),
                (long) (size * logUniform(random, 1.2, 2.4)));
    }

    /// Returns the size of the uncompressed RDB, in which a key and the lengths take 13 bytes.
    long snapshotBytes() {
        return keys * (valueSize + 13L);
    }

    double transferSeconds() {
        return (double) snapshotBytes() / link;
    }

    static double logUniform(SplittableRandom random, double min, double max) {
        return min * Math.pow(max / min, random.nextDouble());
    }
}
