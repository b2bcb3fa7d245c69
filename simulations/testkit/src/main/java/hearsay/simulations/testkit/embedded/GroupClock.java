package hearsay.simulations.testkit.embedded;

import java.util.concurrent.locks.LockSupport;

/// The clock of a group's event log and command log. It never steps back. Thread-safe.
///
/// The command log has only milliseconds, and a test injects a fault within less than that after a
/// command. So a command counts as arriving at the end of its millisecond, and an action of the
/// test waits for the next millisecond if a command has arrived in this one.
final class GroupClock {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long offsetNanos =
            System.currentTimeMillis() * NANOS_PER_MILLI - System.nanoTime();
    private volatile long lastCommandMillis;

    /// Returns the time since 1970.
    long nanos() {
        return System.nanoTime() + offsetNanos;
    }

    /// Returns the timestamp for a command that arrives now.
    long commandMillis() {
        long millis = nanos() / NANOS_PER_MILLI;
        if (millis > lastCommandMillis) lastCommandMillis = millis;
        return millis;
    }

    static long nanosOfCommand(long millis) {
        return (millis + 1) * NANOS_PER_MILLI - 1;
    }

    /// Waits until the time is later than that of every command so far, for 1 ms at most.
    void passCommands() {
        long last = nanosOfCommand(lastCommandMillis);
        for (long now = nanos(); now <= last; now = nanos()) LockSupport.parkNanos(last - now + 1);
    }
}
