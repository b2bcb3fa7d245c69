package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Instant;
import java.time.InstantSource;

/// The wall clock of one machine. It may differ from those of other machines, because it can jump
/// and drift.
///
/// Timers and [#nanos] do not jump: they use the machine's monotonic clock.
public final class VirtualClock implements InstantSource {

    /// The start time of every world, 2026-01-01, in epoch milliseconds.
    public static final long START_MILLIS = 1_767_225_600_000L;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventQueue eventQueue;
    private long offsetNanos;
    private double drift;
    private long driftSinceNanos;
    private Runnable changeListener = () -> {};

    VirtualClock(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
    }

    /// Sets the clock forward, or back if negative.
    public void jump(long nanos) {
        offsetNanos += nanos;
        changeListener.run();
    }

    /// @param listener called whenever the clock jumps or changes its rate
    void onChange(Runnable listener) {
        changeListener = listener;
    }

    /// Sets the drift from now on, in seconds gained per second; negative to lose time.
    public void drift(double secondsPerSecond) {
        offsetNanos += driftedNanos();
        driftSinceNanos = eventQueue.nanos();
        drift = secondsPerSecond;
        changeListener.run();
    }

    /// Returns the drift in seconds gained per second.
    public double drift() {
        return drift;
    }

    /// Returns how far the clock is ahead of the true time.
    public long skewNanos() {
        return offsetNanos + driftedNanos();
    }

    private long driftedNanos() {
        return drift == 0 ? 0 : (long) (drift * (eventQueue.nanos() - driftSinceNanos));
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long millis() {
        return START_MILLIS + (eventQueue.nanos() + skewNanos()) / NANOS_PER_MILLI;
    }

    /// Returns the wall time in nanoseconds since the Unix epoch.
    long wallNanos() {
        return START_MILLIS * NANOS_PER_MILLI + eventQueue.nanos() + skewNanos();
    }

    /// Returns the monotonic time.
    long nanos() {
        return eventQueue.nanos();
    }
}
