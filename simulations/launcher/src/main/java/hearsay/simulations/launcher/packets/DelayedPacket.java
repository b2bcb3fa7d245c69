package hearsay.simulations.launcher.packets;

import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/// A delayed packet that awaits delivery.
///
/// @param arrivalNanos delivery time, on the clock of [System#nanoTime]
/// @param sequence sequence number, in sending order
record DelayedPacket(byte[] bytes, TunDevice to, long arrivalNanos, long sequence)
        implements Delayed {

    @Override
    public long getDelay(TimeUnit unit) {
        return unit.convert(arrivalNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed delayed) {
        var other = (DelayedPacket) delayed;
        int byTime = Long.compare(arrivalNanos - other.arrivalNanos, 0);
        return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
}
