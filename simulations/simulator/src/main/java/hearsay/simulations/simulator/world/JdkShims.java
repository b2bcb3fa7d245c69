package hearsay.simulations.simulator.world;

import hearsay.client.pattern.TimeAndChance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Replacements that user code calls instead of the JDK methods of the same names. Clocks, sleeping
/// and randomness come from the simulated process that runs the code.
///
/// Outside any process, such as while a scenario is parsed, time does not advance and random values
/// are constant.
public final class JdkShims {

    private static final ScopedValue<TimeAndChance> PROCESS = ScopedValue.newInstance();

    /// Number of reads of an unchanged clock after which the code is assumed to be busy-waiting,
    /// and time is advanced.
    private static final int MAX_CLOCK_READS = 1_000;

    private static final Duration BUSY_WAIT_STEP = Duration.ofMillis(1);

    private static final class ClockReads {
        private long nanos;
        private int count;
    }

    private static final ThreadLocal<ClockReads> CLOCK_READS =
            ThreadLocal.withInitial(ClockReads::new);

    private JdkShims() {}

    /// Runs code in the context of the given process.
    public static <T> T callIn(TimeAndChance process, Supplier<T> code) {
        return ScopedValue.where(PROCESS, process).call(code::get);
    }

    static void run(TimeAndChance process, Runnable code) {
        ScopedValue.where(PROCESS, process).run(code);
    }

    public static long currentTimeMillis() {
        if (!PROCESS.isBound()) return 0;
        TimeAndChance process = PROCESS.get();
        onClockRead(process);
        return process.currentTimeMillis();
    }

    public static long nanoTime() {
        if (!PROCESS.isBound()) return 0;
        TimeAndChance process = PROCESS.get();
        onClockRead(process);
        return process.nanoTime();
    }

    private static void onClockRead(TimeAndChance process) {
        ClockReads reads = CLOCK_READS.get();
        long now = process.nanoTime();
        if (now != reads.nanos) reads.count = 0;
        reads.nanos = now;
        if (++reads.count > MAX_CLOCK_READS) process.sleep(BUSY_WAIT_STEP);
    }

    public static Instant now() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    public static void sleep(long millis) {
        sleep(Duration.ofMillis(millis));
    }

    public static void sleep(Duration time) {
        if (PROCESS.isBound() && time.isPositive()) PROCESS.get().sleep(time);
    }

    public static double random() {
        return rng().nextDouble();
    }

    public static UUID randomUUID() {
        RandomGenerator rng = rng();
        // Version 4, variant 2.
        long mostSignificant = rng.nextLong() & ~0xF000L | 0x4000L;
        long leastSignificant = rng.nextLong() & ~(3L << 62) | 2L << 62;
        return new UUID(mostSignificant, leastSignificant);
    }

    private static RandomGenerator rng() {
        return PROCESS.isBound() ? PROCESS.get().random() : new SplittableRandom(1);
    }

    public static Clock systemUTC() {
        return new ProcessClock(ZoneOffset.UTC);
    }

    /// Returns a UTC clock, because simulated machines have no time zone.
    public static Clock systemDefaultZone() {
        return systemUTC();
    }

    private static final class ProcessClock extends Clock {

        private final ZoneId zone;

        ProcessClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new ProcessClock(other);
        }

        @Override
        public Instant instant() {
            return now();
        }
    }
}
