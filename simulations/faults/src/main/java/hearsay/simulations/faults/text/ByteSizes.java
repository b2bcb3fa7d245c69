package hearsay.simulations.faults.text;

/// Formats numbers of bytes for people to read. Units are powers of 1024, as in `redis.conf` and
/// the JVM's options.
public final class ByteSizes {

    private static final String[] UNITS = {"B", "KB", "MB", "GB", "TB"};

    private ByteSizes() {}

    /// Uses the largest unit that fits, with one decimal below 10: `512 B`, `1.5 GB`, `16 MB`.
    public static String format(double bytes) {
        double value = bytes;
        int unit = 0;
        for (; value >= 1023.5 && unit < UNITS.length - 1; unit++) value /= 1024;
        return Durations.formatDecimal(value, unit > 0 && value < 9.95 ? 1 : 0) + " " + UNITS[unit];
    }
}
