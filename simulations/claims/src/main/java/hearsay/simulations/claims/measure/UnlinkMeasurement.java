package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures the latency of DEL and UNLINK on the same large set.
final class UnlinkMeasurement implements Measurement {

    private static final int ROUNDS = 3;

    private final int memberCount;

    UnlinkMeasurement(int scalePercent) {
        memberCount = 200_000 + 8_000 * scalePercent; // a small set is freed too quickly to measure
    }

    @Override
    public String title() {
        return "a set of %,d members is removed".formatted(memberCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        node.populate(memberCount, i -> List.of("SADD", "set", "member:" + i));
        double delMillis = Double.POSITIVE_INFINITY;
        double unlinkMillis = Double.POSITIVE_INFINITY;
        // Take the minimum, because other activity on the machine only adds time.
        for (int i = 0; i < ROUNDS; i++) {
            delMillis = Math.min(delMillis, timeRemoval(node, "DEL"));
            unlinkMillis = Math.min(unlinkMillis, timeRemoval(node, "UNLINK"));
        }
        readings.add("ms for DEL", delMillis);
        readings.add("ms for UNLINK", unlinkMillis);
        readings.add("times as long", delMillis / unlinkMillis);
    }

    /// Copies the set and returns the milliseconds that the command takes to remove the copy.
    private static double timeRemoval(MeasuredNode node, String command) {
        node.call("COPY", "set", "copy");
        return Stopwatch.timeMillis(() -> node.call(command, "copy"));
    }
}
