package hearsay.simulations.simulator.world.network;

import hearsay.node.link.DeclaredTraffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The declared traffic that leaves one machine. Its connections share the bandwidth that real
/// bytes leave over, in equal parts as under TCP. The traffic is computed as a fluid whenever a
/// sender asks, so it needs no events and no memory.
final class DeclaredFlows {

    /// Two ticks of a sender, so that a late tick does not leave the link idle.
    private static final double WINDOW_SECONDS = 0.2;

    /// A limit on bandwidth: that of the machine, or that of a path from it.
    static final class Bottleneck {
        private final LongSupplier bytesPerSecond;

        /// Real bytes that have been sent, and have not yet been deducted from the bandwidth.
        private double realBytes;

        private double spareBytes;
        private int flowCount;

        /// @param bytesPerSecond returns 0 for no limit
        Bottleneck(LongSupplier bytesPerSecond) {
            this.bytesPerSecond = bytesPerSecond;
        }

        void onRealBytes(int bytes) {
            realBytes += bytes;
        }

        double rate() {
            long rate = bytesPerSecond.getAsLong();
            return rate == 0 ? Double.POSITIVE_INFINITY : (double) rate;
        }

        /// Adds a flow to those that share the bandwidth of the past seconds.
        private void join(double seconds) {
            if (flowCount++ > 0) return;
            double capacity = rate() * seconds;
            spareBytes = Math.max(0, capacity - realBytes);
            realBytes = Math.max(0, realBytes - capacity);
        }

        private double share() {
            return spareBytes / flowCount;
        }

        private void leave(double usedBytes) {
            spareBytes -= usedBytes;
            flowCount--;
        }
    }

    private final Bottleneck machine;
    private final List<Flow> active = new ArrayList<>();
    private long lastNanos;

    DeclaredFlows(Bottleneck machine) {
        this.machine = machine;
    }

    /// Returns the declared traffic of a new connection.
    DeclaredTraffic open(
            Bottleneck path,
            BooleanSupplier isOpen,
            BooleanSupplier isBlocked,
            LongSupplier nanos) {
        return new Flow(path, isOpen, isBlocked, nanos);
    }

    private void advance(long nowNanos) {
        if (nowNanos == lastNanos) return;
        double seconds = (nowNanos - lastNanos) / 1e9;
        lastNanos = nowNanos;
        active.removeIf(flow -> !flow.isOpen.getAsBoolean());
        for (var flow : active) {
            machine.join(seconds);
            flow.path.join(seconds);
        }
        // The flows that need least come first, so that the others get what those leave over.
        active.sort(Comparator.comparingDouble(Flow::demand));
        for (var flow : active) {
            double bytes = Math.min(flow.demand(), machine.share());
            flow.unsentBytes -= bytes;
            machine.leave(bytes);
            flow.path.leave(bytes);
        }
        active.removeIf(flow -> flow.unsentBytes == 0);
    }

    private final class Flow implements DeclaredTraffic {
        private final Bottleneck path;
        private final BooleanSupplier isOpen;
        private final BooleanSupplier isBlocked;
        private final LongSupplier nanos;
        private double unsentBytes;

        Flow(
                Bottleneck path,
                BooleanSupplier isOpen,
                BooleanSupplier isBlocked,
                LongSupplier nanos) {
            this.path = path;
            this.isOpen = isOpen;
            this.isBlocked = isBlocked;
            this.nanos = nanos;
        }

        @Override
        public void send(long bytes) {
            if (bytes <= 0 || Double.isInfinite(rate())) return;
            advance(nanos.getAsLong());
            if (active.isEmpty()) machine.realBytes = 0;
            if (active.stream().noneMatch(flow -> flow.path == path)) path.realBytes = 0;
            if (unsentBytes == 0) active.add(this);
            unsentBytes += (double) bytes;
        }

        @Override
        public long unsent() {
            if (unsentBytes > 0) advance(nanos.getAsLong());
            return (long) unsentBytes;
        }

        @Override
        public long room() {
            return Math.max(0, (long) Math.ceil(rate() * WINDOW_SECONDS) - unsent());
        }

        private double rate() {
            return Math.min(machine.rate(), path.rate());
        }

        private double demand() {
            return isBlocked.getAsBoolean() ? 0 : Math.min(unsentBytes, path.share());
        }
    }
}
